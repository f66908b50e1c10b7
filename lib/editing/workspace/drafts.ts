/** Turns the statements of a text into one draft for each object. */

import { CONTAINERS, MEMBERS } from '../../../cib/document/elements.js';
import { canonicalValue } from '../../../cib/merge/equivalence.js';
import { addTo } from '../../../cib/order/lists.js';
import { CibError, type SourceLocation } from '../../../cib/result/error.js';
import { Element, equal, type Node } from '../../../cib/xml/element.js';
import { isOptions } from '../objects/competing-sets.js';
import {
  type ConfiguredObject,
  commentsOf,
  type DraftObject,
  idOf,
  namespaceOf,
  normalized,
  type PlacedDraft,
  REFERENCE,
} from '../objects/configured.js';
import { kindOf, NODE, type ObjectKind } from '../objects/kinds.js';
import type { Configuration } from './configuration.js';
import type { Remark } from './remove.js';

/** A key that is unique within a configuration. */
export const keyOf = ({ kind, id }: Pick<ConfiguredObject, 'kind' | 'id'>): string => `${namespaceOf(kind)}: ${id}`;

/** The object that a draft is a new version of. */
export const existingOf = (
  configuration: Configuration,
  { kind, element }: DraftObject,
): ConfiguredObject | undefined => configuration.findAs(kind, idOf(kind, element));

export const placeOf = ({ line, file }: PlacedDraft): SourceLocation => ({ line, ...(file !== undefined && { file }) });

/** Receives the error of a statement. Unless it throws, the other statements are still entered. */
export type Refuse = (error: CibError, draft: PlacedDraft) => void;

interface Source {
  readonly configuration: Configuration;
  /** The text was just printed from this configuration, so whatever differs from it was edited. */
  readonly isFresh: boolean;
  readonly remark: Remark;
  readonly refuse: Refuse;
}

/**
 * Statements on the same option set are merged, and the members inside an XML container become drafts of their own.
 * A second statement on any other object is refused.
 */
export function draftsByKey(source: Source, written: readonly PlacedDraft[]): Map<string, PlacedDraft> {
  const { configuration, refuse } = source;
  const drafts = new Map<string, PlacedDraft>();
  const values = new Map<string, StatedValue>();
  const additions = new Map<string, Element[]>();
  const nodeIds = statedNodeIds(written);
  for (const draft of written) {
    const { kind, element } = draft;
    // A node may be given by its name alone.
    const nodeId =
      kind === NODE && (existingOf(configuration, draft)?.id ?? element.id ?? nodeIds.get(nameOf(element)));
    const key = keyOf({ kind, id: nodeId || idOf(kind, element) });
    const earlier = drafts.get(key);
    if (earlier && !canMerge(earlier, draft)) {
      refuse(duplicate(`Duplicate ${key}`, draft, earlier), draft);
      continue;
    }
    if (isOptions(kind)) refuseContradictions(values, key, draft, refuse);
    if (earlier) addTo(additions, key, element);
    else drafts.set(key, markIfUnchanged(configuration, draft));
  }
  for (const [key, later] of additions) drafts.set(key, mergeOptionSets(drafts.get(key) as PlacedDraft, later));
  for (const draft of [...drafts.values()]) separateMembers(source, draft, drafts);
  return drafts;
}

/** Node names are case-insensitive. */
const nameOf = (node: Element): string => node.get('uname')?.toLowerCase() ?? '';

/** The ids that the statements give to nodes, by name. */
const statedNodeIds = (written: readonly PlacedDraft[]): Map<string, string> =>
  new Map(written.flatMap(({ kind, element }) => (kind === NODE && element.id ? [[nameOf(element), element.id]] : [])));

const duplicate = (problem: string, draft: PlacedDraft, { file, line }: PlacedDraft, word?: string): CibError =>
  new CibError('EEXIST', file === undefined ? problem : `${problem}, also defined at ${file}:${line}`, {
    ...placeOf(draft),
    ...(word && { word }),
  });

interface StatedValue {
  readonly value: string | undefined;
  readonly draft: PlacedDraft;
}

/** Files have no order, so two of them must not give an option different values. */
function refuseContradictions(values: Map<string, StatedValue>, set: string, draft: PlacedDraft, refuse: Refuse): void {
  for (const pair of draft.element.elements().filter((each) => each.has('name'))) {
    const key = `${set} ${pair.get('name')}`;
    const value = canonicalValue(pair, 'value');
    const earlier = values.get(key);
    if (earlier && earlier.draft.file !== draft.file && earlier.value !== value)
      refuse(duplicate(`${pair.get('name')} has two values`, draft, earlier.draft, pair.get('name')), draft);
    values.set(key, { value, draft });
  }
}

function canMerge(first: DraftObject, second: DraftObject): boolean {
  const a = first.element.child('rule');
  const b = second.element.child('rule');
  const hasSameRule = a && b ? equal(a, b) : a === b;
  return (
    isOptions(first.kind) &&
    first.kind === second.kind &&
    hasSameRule &&
    first.element.get('score') === second.element.get('score')
  );
}

/** As at the prompt, the later value of an option replaces the earlier one. */
function mergeOptionSets(first: PlacedDraft, later: readonly Element[]): PlacedDraft {
  const children = new Map<unknown, Node>();
  for (const child of [first.element, ...later].flatMap((set) => set.children)) {
    const key = child.kind === 'element' && `${child.name} ${child.get('name') ?? child.get('id-ref')}`;
    children.set(key || child, child);
  }
  return {
    ...first,
    element: new Element(first.element.name, first.element.flat, [...children.values()]),
    isUnchanged: false,
  };
}

/** `show` prints an XML container's member twice. Its own statement wins, unless only the XML was edited. */
function separateMembers(source: Source, { element, line, file }: PlacedDraft, drafts: Map<string, PlacedDraft>): void {
  const { configuration, isFresh, remark } = source;
  if (!CONTAINERS.has(element.name)) return;
  for (const [at, child] of element.children.entries()) {
    if (child.kind !== 'element' || !MEMBERS.has(child.name) || !child.id) continue;
    const kind = kindOf(child) as ObjectKind;
    const id = child.id;
    const reference = new Element(REFERENCE, { id });
    element.children[at] = reference;
    reference.parent = element;
    child.parent = null;
    const member = markIfUnchanged(configuration, { kind, element: child, line, file });
    const own = drafts.get(keyOf({ kind, id }));
    separateMembers(source, member, drafts);
    if (!own || (isFresh && own.isUnchanged && !member.isUnchanged)) drafts.set(keyOf({ kind, id }), member);
    else if (!(member.isUnchanged && (isFresh || own.isUnchanged)) && settingsOf(own.element) !== settingsOf(child)) {
      remark(`${id} differs from its copy in the XML of ${element.id}; using its own statement on line ${own.line}`);
    }
  }
}

/** The attributes of a resource and the ids of its members, whatever their form. */
function settingsOf(element: Element): string {
  const own = element
    .attributeNames()
    .flatMap((name) => (name === 'id' ? [] : `${name}=${canonicalValue(element, name)}`));
  const members = element.elements().filter(({ name }) => name === REFERENCE || MEMBERS.has(name));
  const parts = element.elements().filter(({ name }) => name !== REFERENCE && !MEMBERS.has(name));
  return [...own.sort(), ...parts.map(settingsOf), ...members.map(({ id }) => id)].join('\0');
}

function markIfUnchanged(configuration: Configuration, draft: PlacedDraft): PlacedDraft {
  // The text of an XML container also differs if only a member does.
  const hasMembers = draft.element.elements().some(({ name }) => MEMBERS.has(name));
  const isUndecided = draft.isUnchanged === undefined || (hasMembers && !draft.isUnchanged);
  const existing = isUndecided && existingOf(configuration, draft);
  return existing ? { ...draft, isUnchanged: isSameXml(normalized(existing.element), draft.element) } : draft;
}

/** Printing moves comments, and changes their white space. Members have drafts of their own, so only their ids count. */
function isSameXml(a: Element, b: Element): boolean {
  if (equal(a, b)) return true;
  const comments = (element: Element): string => commentsOf(element).join(' ').replace(/\s+/g, ' ');
  const left = a.elements();
  const right = b.elements();
  if (left.length !== right.length || !equal(a.cloneShallow(), b.cloneShallow())) return false;
  const isSameChild = (child: Element, other: Element): boolean =>
    MEMBERS.has(child.name) ? child.name === other.name && child.id === other.id : isSameXml(child, other);
  return comments(a) === comments(b) && left.every((child, at) => isSameChild(child, right[at] as Element));
}
