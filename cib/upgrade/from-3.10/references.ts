import { groupBy } from '../../order/lists.js';
import { Element, type Node } from '../../xml/element.js';
import { rewrite } from '../rewrite.js';
import type { ReportChange } from '../step.js';
import { CopyBudget, TransformError } from '../transform.js';
import { ID_PREFIX, type Provenance } from './provenance.js';

/** Elements by id, in document order, limited to the `wanted` ids. */
const index = (root: Element, wanted: ReadonlySet<string | undefined>): Map<string, Element[]> =>
  groupBy(wanted.size > 0 ? root.walk() : [], ({ id }) => (wanted.has(id) ? id : undefined));

function attributeValues(root: Element, name: string): Set<string> {
  const values = new Set<string>();
  for (const element of root.walk()) {
    const value = element.get(name);
    if (value !== undefined) values.add(value);
  }
  return values;
}

/** The nesting limit for elements, with references expanded. */
const MAX_DEPTH = 1000;

/** Replaces every element that has an id-ref with a copy of its target. */
export function resolveReferences(root: Element, provenance: Provenance): Element {
  // A status element with the same id must not be copied into the configuration.
  const byId = index(root.child('configuration') ?? root, attributeValues(root, 'id-ref'));
  const inProgress = new Set<Element>();
  const budget = new CopyBudget();

  const visit = (node: Node, derived: boolean): Node[] => {
    if (node.kind !== 'element') return [node.clone()];
    const reference = node.get('id-ref');
    if (reference !== undefined) {
      const originals = byId.get(reference) ?? [];
      if (node.name === 'nvpair' && node.has('name')) return [namedPair(node, originals)];
      return originals.flatMap((original) => visit(original, true));
    }
    if (inProgress.has(node)) throw new TransformError(`${node.name} ${node.id} refers to itself`);
    if (inProgress.size > MAX_DEPTH) throw new TransformError(`references are nested deeper than ${MAX_DEPTH}`);
    if (derived) budget.spend(1);
    inProgress.add(node);
    const copy = node.cloneShallow();
    if (derived) provenance.derive(copy);
    for (const child of node.children) for (const each of visit(child, derived)) copy.append(each);
    inProgress.delete(node);
    return [copy];
  };

  /** A reference with its own name permanently becomes a separate pair. */
  const namedPair = (pair: Element, originals: readonly Element[]): Element => {
    const copy = new Element('nvpair');
    for (const original of originals) for (const [name, value] of original.attributes()) copy.set(name, value);
    const name = pair.get('name') ?? '';
    const suffix = name.replace(/[^\w.-]/g, (character) => `_${character.charCodeAt(0)}_`);
    copy.set('id', `${ID_PREFIX}${originals[0]?.id ?? ''}-${suffix}`).set('name', name);
    for (const child of pair.children) for (const each of visit(child, false)) copy.append(each);
    return provenance.derive(copy);
  };

  return visit(root, false)[0] as Element;
}

/**
 * The last step. A copy becomes a reference again if its original or an earlier copy remains. Permissions for removed
 * elements are changed to match nothing.
 */
export function restoreReferences(root: Element, provenance: Provenance, report: ReportChange): Element {
  warnOfXpaths(root, provenance, report);
  const byId = index(root, idsToCheck(root, provenance));
  const written = new Set<string | undefined>();
  const isDefinition = (element: Element, id: string): boolean => {
    if (!provenance.isDerived(element)) return true;
    const same = byId.get(id) as Element[];
    // The first copy in the document is lost if it is inside another copy that becomes a reference.
    return !written.has(id) && same.every((other) => provenance.isDerived(other));
  };
  return rewrite(root, {
    other: (element, rewriter) => {
      if (element.id !== undefined && !isDefinition(element, element.id)) {
        return new Element(element.name, { 'id-ref': element.id });
      }
      if (provenance.isDerived(element)) written.add(element.id);
      const copy = rewriter.copy(element);
      if (element.name === 'acl_permission') disableIfDangling(copy, byId);
      return copy;
    },
  });
}

/** Ids that may now be duplicated or missing. */
function idsToCheck(root: Element, provenance: Provenance): Set<string | undefined> {
  const ids = new Set<string | undefined>();
  for (const element of root.walk()) {
    if (provenance.isDerived(element)) ids.add(element.id);
    if (element.name === 'acl_permission') ids.add(element.get('reference'));
  }
  return ids;
}

function disableIfDangling(permission: Element, byId: ReadonlyMap<string, unknown>): void {
  const reference = permission.get('reference');
  if (reference === undefined || byId.has(reference)) return;
  replaceAttribute(permission, 'reference', 'xpath', '/*[false()]');
}

function warnOfXpaths(root: Element, provenance: Provenance, report: ReportChange): void {
  let hasXpath = false;
  let hasChange = false;
  for (const element of root.walk()) {
    hasXpath ||= element.name === 'acl_permission' && element.has('xpath');
    hasChange ||= provenance.isChanged(element);
  }
  if (!hasXpath || !hasChange) return;
  report(
    'warning',
    'CIB syntax changes may invalidate ACLs that use "xpath". It is strongly recommended to run ' +
      '"cibadmin --upgrade" and then examine the updated CIB carefully to ensure ACLs still match the desired intent.',
  );
}

/** Replaces an attribute at its position, merging it with an existing one of the new name. */
export function replaceAttribute(element: Element, name: string, by: string, value: string): void {
  const old = [...element.attributes()];
  element.flat.length = 0;
  for (const [key, current] of old) element.set(key === name ? by : key, key === name ? value : current);
}
