import { ATTRIBUTE_SETS } from '../../../cib/document/elements.js';
import { addTo } from '../../../cib/order/lists.js';
import { REFERENCE_ELEMENTS } from '../../../cib/references/table.js';
import { Element } from '../../../cib/xml/element.js';
import { sanitizeId } from '../../../cib/xml/name.js';
import { REFERENCE } from './configured.js';

/**
 * Assigns ids to elements parsed from crm syntax, which omits most of them. An element takes the id of the one that it
 * replaces, or an id derived from its parent's.
 */

/** Elements that have an id of their own only if it is given. */
const WITHOUT_ID = new Set([
  'operations',
  'fencing-topology',
  'lifetime',
  'network',
  'docker',
  'podman',
  'rkt',
  'storage',
  'select',
  'select_attributes',
  'select_fencing',
  'select_nodes',
  'select_resources',
]);
const REFERENCES = new Set(['resource_ref', 'obj_ref', REFERENCE]);

/** Attributes in which an element must agree with the one it replaces. */
const KEY_ATTRIBUTES: Readonly<Record<string, readonly string[]>> = {
  node: ['uname'],
  nvpair: ['name'],
  op: ['name', 'interval'],
  rule: ['score', 'score-attribute', 'role'],
  expression: ['attribute', 'operation', 'value'],
  'fencing-level': ['target', 'devices'],
  alert: ['path'],
  recipient: ['value'],
};
/** The suffix that a generated id adds to the parent's id. */
const SUFFIX: Readonly<Record<string, string>> = {
  instance_attributes: 'instance_attributes',
  meta_attributes: 'meta_attributes',
  utilization: 'utilization',
  operations: 'ops',
  rule: 'rule',
  expression: 'expression',
  date_expression: 'expression',
  duration: 'duration',
  date_spec: 'date_spec',
  read: 'read',
  write: 'write',
  deny: 'deny',
};
const PREFIX: Readonly<Record<string, string>> = {
  node: 'node',
  primitive: 'rsc',
  template: 'rsc',
  master: 'grp',
  group: 'grp',
  clone: 'grp',
  rsc_location: 'location',
  'fencing-topology': 'fencing',
  tags: 'tag',
  alerts: 'alert',
};

/** Ids that are in use. */
export interface TakenIds {
  has(id: string): boolean;
  add(id: string): unknown;
}

/**
 * Give every element below (and including) `draft` that needs one an id.
 * @param old the object it replaces, if there is one
 * @param used ids that are taken; the new ones are added
 */
export function assignIds(draft: Element, old: Element | undefined, used: TakenIds): void {
  const counterparts = new Counterparts();
  const suffixes = new Map<string, number>();
  const given = reserveIds(draft, used);
  if (old && given.size > 1) counterparts.reserve(given);
  const visit = (element: Element, oldParent: Element | undefined, prefix: string): void => {
    const found = oldParent && counterparts.find(element, oldParent);
    const match = found && belongsToSibling(found, element) ? undefined : found;
    if (needsId(element)) {
      const known = match?.get('id') || undefined;
      const id = (element.get('id') || known || element.get('uname')) ?? makeId(element, prefix, used, suffixes);
      element.set('id', id);
      used.add(id);
      if (match && known === id) counterparts.claim(match);
    }
    const childPrefix = (element.name === 'node' && element.get('uname')) || element.get('id') || prefix;
    for (const child of element.children) if (child.kind === 'element') visit(child, match ?? oldParent, childPrefix);
  };
  visit(draft, old, PREFIX[draft.name] ?? '');
}

/**
 * Keep the ids that a draft spells out from being generated for another element.
 * @returns those ids
 */
export function reserveIds(draft: Element, used: TakenIds, given = new Set<string>()): Set<string> {
  const { id } = draft;
  if (id && !REFERENCES.has(draft.name)) {
    given.add(id);
    used.add(id);
  }
  for (const child of draft.children) if (child.kind === 'element') reserveIds(child, used, given);
  return given;
}

/** A new set with a rule must not take the id of the old set without a rule, because id-refs may point to it. */
const belongsToSibling = (old: Element, set: Element): boolean =>
  ATTRIBUTE_SETS.has(set.name) &&
  !set.has('id') &&
  set.child('rule') !== undefined &&
  !old.child('rule') &&
  set.parent?.elements(set.name).some((sibling) => !sibling.child('rule')) === true;

const needsId = (element: Element): boolean =>
  !REFERENCES.has(element.name) && !element.has('id-ref') && !WITHOUT_ID.has(element.name);

/** The number of linear searches of an element's children before they are indexed. */
const MAX_SCANS = 8;

/** Finds the old element that a new element replaces: the first unclaimed match. */
class Counterparts {
  private readonly taken = new Set<Element>();
  private readonly scans = new Map<Element, number>();
  /** Old elements by parent and key, in reverse document order. */
  private readonly indexes = new Map<Element, Map<string, Element[]>>();

  private reserved: ReadonlySet<string | undefined> | undefined;

  /** Old elements with these ids match only new elements that give the id explicitly. */
  reserve(ids: ReadonlySet<string>): void {
    this.reserved = ids;
  }

  private isTaken(candidate: Element | undefined, element: Element): boolean {
    return (
      candidate !== undefined &&
      (this.taken.has(candidate) || (this.reserved?.has(candidate.id) === true && !element.id))
    );
  }

  claim(element: Element): void {
    this.taken.add(element);
  }

  find(element: Element, oldParent: Element): Element | undefined {
    const scans = this.scans.get(oldParent) ?? 0;
    if (scans < MAX_SCANS) {
      this.scans.set(oldParent, scans + 1);
      return oldParent
        .elements(element.name)
        .find((candidate) => !this.isTaken(candidate, element) && matches(element, candidate));
    }
    const candidates = this.indexOf(oldParent).get(keyOf(element, element.id || undefined)) ?? [];
    while (this.isTaken(candidates.at(-1), element)) candidates.pop();
    return candidates.at(-1);
  }

  private indexOf(parent: Element): Map<string, Element[]> {
    let index = this.indexes.get(parent);
    if (index) return index;
    index = new Map();
    for (const child of parent.elements().reverse()) {
      for (const key of new Set([keyOf(child, undefined), keyOf(child, child.id)])) addTo(index, key, child);
    }
    this.indexes.set(parent, index);
    return index;
  }
}

const keyAttributesOf = ({ name }: Element): readonly string[] => KEY_ATTRIBUTES[name] ?? [];

const matches = (element: Element, candidate: Element): boolean =>
  (!element.id || candidate.id === element.id) &&
  keyAttributesOf(element).every((name) => candidate.get(name) === element.get(name));

const keyOf = (element: Element, id: string | undefined): string =>
  JSON.stringify([element.name, id, ...keyAttributesOf(element).map((name) => element.get(name))]);

/**
 * Generate an id that is not in `used`, from the id of the enclosing element.
 * @param suffixes the last number that each id was given, for a series of calls in which `used` only grows
 */
export function makeId(
  element: Element,
  prefix: string,
  used: Pick<TakenIds, 'has'>,
  suffixes?: Map<string, number>,
): string {
  const stem = /^\d+$/.test(prefix) && element.name !== 'node' ? `num-${prefix}` : prefix;
  const plain = baseId(element, stem);
  // Names such as `#cpu` and `a:b` are not valid in an id.
  const base = ASCII_ID.test(plain) ? plain : sanitizeId(plain.replaceAll(':', '.'));
  if (!used.has(base)) return base;
  let count = suffixes?.get(base) ?? 0;
  while (used.has(`${base}-${count}`)) count++;
  suffixes?.set(base, count);
  return `${base}-${count}`;
}

function baseId(element: Element, stem: string): string {
  const name = element.get('name');
  if (element.name === 'nvpair') return `${stem}-${name}`;
  if (element.name === 'op') {
    const interval = element.get('interval');
    return interval ? `${stem}-${name}-${interval}` : `${stem}-${name}`;
  }
  const suffix = SUFFIX[element.name];
  return suffix ? `${stem}-${suffix}` : stem;
}

/**
 * Redirect each id-ref that names an object to the matching set inside that object.
 * @param find the object that has an id, if there is one
 */
export function resolveReferences(draft: Element, find: (id: string) => Element | undefined): void {
  for (const element of draft.walk()) {
    const reference = element.get('id-ref');
    const named = reference === undefined ? undefined : find(reference);
    if (!named || named.name === element.name) continue;
    for (const inner of named.walk()) {
      const id = inner === named || inner.name !== element.name ? undefined : inner.get('id');
      if (id === undefined) continue;
      element.set('id-ref', id);
      break;
    }
  }
}

const ASCII_ID = /^[A-Za-z_][A-Za-z0-9._-]*$/;
const ID = /^[A-Za-z_][\p{L}\p{N}._-]*$/u;

export const isValidId = (id: string): boolean => ASCII_ID.test(id) || ID.test(id);

/** A copy of a part of an object, with missing ids generated from a prefix. */
export function withIds({ ids }: { readonly ids: TakenIds }, part: Element, prefix: string): Element {
  const copy = part.clone();
  assignIds(new Element('holder', { id: prefix }, [copy]), undefined, ids);
  copy.remove();
  return copy;
}

/** A copy without ids, except those that are references. */
export function withoutIds(element: Element): Element {
  const copy = element.clone();
  for (const part of copy.walk()) if (part.name !== REFERENCE && !REFERENCE_ELEMENTS.has(part.name)) part.unset('id');
  return copy;
}
