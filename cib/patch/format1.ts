import { CibError } from '../result/error.js';
import { Element, type Node } from '../xml/element.js';
import { type VersionTriple, versionOf } from './patchset.js';
import type { Edits } from './undo-log.js';

/**
 * Patchset format 1, which Pacemaker wrote before 1.1.12 and read until 2.1. `diff-removed` and `diff-added` each hold
 * a pruned copy of the document. An element with this marker is removed or added whole; any other carries attribute
 * changes, or is an ancestor of a change. The format has no positions, so added nodes are appended.
 */
const MARKER = '__crm_diff_marker__';

/** Whether an element is a format 1 patchset, in which the `format` attribute is optional. */
export function isFormat1(diff: Element): boolean {
  const parts = diff.child('diff-removed') ?? diff.child('diff-added');
  return diff.name === 'diff' && parts !== undefined && (diff.get('format') ?? '1') === '1';
}

/** Each version field is read from the section's document, else from the section, else from `current`. */
export function readVersions1(
  diff: Element,
  current: VersionTriple,
): { readonly source: VersionTriple; readonly target: VersionTriple } {
  const [source, target] = ['diff-removed', 'diff-added'].map((name) => {
    const section = diff.child(name);
    const general = section ? versionOf(section, current) : current;
    const document = section?.child('cib');
    return document ? versionOf(document, general) : general;
  }) as [VersionTriple, VersionTriple];
  return { source, target };
}

/**
 * @throws CibError `ENOTUNIQ` if a section has several documents, `diff_failed` if an element that
 * attributes are to be added to is missing, `bad_xml_patch` if the root is not that of the patchset
 */
export function applyFormat1(root: Element, diff: Element, edits: Edits): void {
  const removed = onlyDocument(diff, 'diff-removed');
  const added = onlyDocument(diff, 'diff-added');
  for (const document of [removed, added]) {
    if (document && !matches(root, document)) {
      throw new CibError('bad_xml_patch', `the patchset is for '${document.name}', not '${root.name}'`);
    }
    if (document?.get(MARKER) === 'removed:top')
      throw new CibError('bad_xml_patch', 'a patchset cannot delete the root');
  }
  if (removed) subtract(root, removed, edits);
  if (added) add(root, added, edits);
}

function onlyDocument(diff: Element, section: string): Element | undefined {
  const documents = [...(diff.child(section)?.elements() ?? [])];
  if (documents.length > 1) throw new CibError('ENOTUNIQ', `${section} has ${documents.length} documents`);
  return documents[0];
}

/** An upper bound on the comparisons needed to match a patch element's attributes and children. */
const comparisons = (target: Element, { flat, children }: Element): number =>
  (1 + flat.length / 4) * target.flat.length + children.length * (target.children.length + children.length);

function subtract(target: Element, removed: Element, edits: Edits): void {
  edits.chargeVisits?.(comparisons(target, removed));
  const isRemoved = (name: string): boolean => name !== 'id' && removed.has(name);
  const kept = [...target.attributes()].filter(([name]) => !isRemoved(name)).flat();
  if (kept.length < target.flat.length) edits.setAttributes(target, kept);
  for (const child of removed.children) {
    const index = target.children.findIndex((existing) => matches(existing, child));
    if (index < 0) continue;
    const existing = target.children[index] as Node;
    const whole = child.kind !== 'element' || child.get(MARKER) === 'removed:top';
    if (whole) edits.removeAt(target, index);
    else if (existing.kind === 'element') subtract(existing, child, edits);
  }
}

function add(target: Element, added: Element, edits: Edits): void {
  edits.chargeVisits?.(comparisons(target, added));
  const addedAttributes = [...added.attributes()].filter(([name]) => name !== MARKER);
  const kept = [...target.attributes()].filter(([name]) => !added.has(name));
  if (addedAttributes.length > 0) edits.setAttributes(target, [...kept, ...addedAttributes].flat());
  for (const child of added.children) {
    const existing = target.children.find((node) => matches(node, child));
    if (existing) {
      if (existing.kind === 'element') add(existing, child as Element, edits);
    } else if (child.kind !== 'element' || child.get(MARKER) === 'added:top') {
      edits.insertAt(target, target.children.length, withoutMarkers(child));
    } else {
      throw new CibError('diff_failed', `${child.name} (${child.id ?? 'without id'}) not found in ${target.name}`);
    }
  }
}

function matches(existing: Node, other: Node): boolean {
  if (existing.kind === 'element' && other.kind === 'element') {
    return existing.name === other.name && (other.id === undefined || existing.id === other.id);
  }
  return existing.kind === 'comment' && other.kind === 'comment' && existing.text === other.text;
}

function withoutMarkers(node: Node): Node {
  const copy = node.clone();
  if (copy instanceof Element) for (const element of copy.walk()) element.unset(MARKER);
  return copy;
}
