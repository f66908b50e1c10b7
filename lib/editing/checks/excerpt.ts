/**
 * The part of a configuration that a change can affect. If the change adds a problem to the whole, it adds one to the
 * excerpt. The reverse need not hold, so an excerpt can only show that there is nothing to report.
 */
import { addTo } from '../../../cib/order/lists.js';
import { isConstraint } from '../../../cib/references/constraints.js';
import { ownId, targetsOf } from '../../../cib/references/names.js';
import { resourceView } from '../../../cib/view/view.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import { withoutEqual } from '../objects/changes.js';
import type { Edits } from '../workspace/merge.js';
import { withoutRunTimeOptions } from './run-time-options.js';

/** The sections of which an excerpt has only some entries. It has the others whole. */
const LISTS: readonly string[] = ['resources', 'constraints', 'tags'];
/** For more entries, an excerpt saves too little. */
const MAX_CHANGED = 50;

const sectionsOf = (cib: Element): Element[] => cib.child('configuration')?.elements() ?? [];
const entriesOf = (cib: Element): Element[] =>
  sectionsOf(cib).flatMap((section) => (LISTS.includes(section.name) ? section.elements() : []));
const idsIn = (entry: Element): string[] => [...entry.walk()].flatMap((part) => ownId(part) ?? []);
const targetsIn = (entry: Element): string[] => [...entry.walk()].flatMap(targetsOf);

/** @returns undefined if the change can affect any object */
export function excerptOf({ base, cib, renames }: Edits): Edits | undefined {
  const outside = changedOutsideLists(base, cib);
  if (!outside) return undefined;
  const hasNodes = outside.some(({ name }) => name === 'node');
  const entries = entriesOf(cib);
  const [earlier, later] = withoutEqual(
    entriesOf(base),
    entries,
    (a, b) => a.parent?.name === b.parent?.name && equal(a, b, true),
  );
  const changed = [...earlier, ...later];
  if (changed.length > MAX_CHANGED || changed.some((entry) => entry.name === 'tag' || entry.some(isGlobal)))
    return undefined;
  const ids = new Set([...changed, ...outside].flatMap(idsIn));
  const isNeeded = (part: Element): boolean => isGlobal(part) || names(part, ids) || (hasNodes && part.name === 'rule');
  const kept = new Set([...later, ...entries.filter((entry) => entry.some(isNeeded))]);
  const others = sectionsOf(cib).filter(({ name }) => !LISTS.includes(name));
  if ([...kept, ...others].some((entry) => entry.some((part) => ids.has(part.get('id-ref') ?? '')))) return undefined;
  addIndirectConstraints(kept, entries);
  const mayCloseCycle = [...kept].some(isOrder) && (later.some(isOrder) || shapeOf(earlier) !== shapeOf(later));
  if (mayCloseCycle) for (const order of entries.filter(isOrder)) kept.add(order);
  addRivalColocations(kept, entries, later.filter(isColocation));
  addTargets(kept, entries, [...earlier, ...others]);
  // Each version keeps its order, which decides the problem that is reported first.
  const keptIds = new Set([...kept].map(({ id }) => id));
  const before = entriesOf(base).filter((entry) => keptIds.has(entry.id) || earlier.includes(entry));
  const after = entries.filter((entry) => kept.has(entry));
  return { base: copyWith(base, before), cib: copyWith(cib, after), renames };
}

/**
 * Both versions of the nodes whose attributes differ, and of the sets whose run-time options do. Undefined if anything
 * else outside the lists differs.
 */
function changedOutsideLists(base: Element, cib: Element): Element[] | undefined {
  const before = sectionsOf(base);
  const after = sectionsOf(cib);
  const hasSameRoot = ['validate-with', 'crm_feature_set'].every((name) => base.get(name) === cib.get(name));
  if (!hasSameRoot || before.length !== after.length) return undefined;
  const changed: Element[] = [];
  for (const [at, section] of after.entries()) {
    const old = before[at] as Element;
    if (old.name !== section.name) return undefined;
    if (LISTS.includes(section.name) || equal(old, section)) continue;
    const [earlier, later] = withoutEqual(old.elements(), section.elements(), equal);
    const identities = (list: readonly Element[]): string => JSON.stringify(list.map(({ flat }) => flat));
    const isLocal =
      section.name === 'nodes'
        ? identities(earlier) === identities(later)
        : section.name === 'crm_config' && equal(withoutRunTimeOptions(old), withoutRunTimeOptions(section));
    if (!isLocal) return undefined;
    changed.push(...earlier, ...later);
  }
  return changed;
}

/** Whether it acts on objects that do not refer to it: it fences, defines a node, or applies by a pattern. */
function isGlobal(part: Element): boolean {
  switch (part.name) {
    case 'primitive':
      return (
        part.get('class') === 'stonith' ||
        part.get('type')?.toLowerCase() === 'remote' ||
        (part.has('template') && hasGlobalAgent(part))
      );
    case 'nvpair':
      return GLOBAL_META.has(part.get('name')) || part.get('value') === 'unfencing';
    case 'rsc_location':
      return part.has('rsc-pattern');
    default:
      return part.name === 'template' || part.name === 'bundle';
  }
}

const GLOBAL_META: ReadonlySet<string | undefined> = new Set(['remote-node', 'container']);

function hasGlobalAgent(primitive: Element): boolean {
  const { isFenceDevice, isRemoteConnection } = resourceView(primitive);
  return isFenceDevice || isRemoteConnection;
}

/** Whether an element has one of these ids, or refers to one. */
function names(part: Element, ids: ReadonlySet<string>): boolean {
  const { flat } = part;
  for (let at = 1; at < flat.length; at += 2) {
    const value = flat[at] as string;
    if (ids.has(value) && (value === part.id || targetsOf(part).includes(value))) return true;
  }
  return false;
}

const isColocation = ({ name }: Element): boolean => name === 'rsc_colocation';
const isOrder = ({ name }: Element): boolean => name === 'rsc_order';

/** A colocation can contradict another of the same resources, which may name them by their tags or groups. */
function addRivalColocations(kept: Set<Element>, entries: readonly Element[], changed: readonly Element[]): void {
  if (changed.length === 0) return;
  const ids = new Set(changed.flatMap(targetsIn));
  const tags = entries.filter(({ name }) => name === 'tag');
  const add = (more: readonly string[]): void => {
    for (const id of more) ids.add(id);
  };
  add(tags.filter(({ id = '' }) => ids.has(id)).flatMap(targetsIn));
  add(
    entries
      .filter((entry) => entry.parent?.name === 'resources' && entry.some(({ id = '' }) => ids.has(id)))
      .flatMap(idsIn),
  );
  add(tags.filter((tag) => targetsIn(tag).some((id) => ids.has(id))).flatMap(idsIn));
  for (const entry of entries.filter(isColocation))
    if (targetsIn(entry).filter((id) => ids.has(id)).length > Number(entry.has('rsc'))) kept.add(entry);
}

/** A constraint can apply to a resource through its tag or template. */
function addIndirectConstraints(kept: Set<Element>, entries: readonly Element[]): void {
  const ids = new Set([...kept].flatMap(({ name, id = '' }) => (name === 'tag' || name === 'template' ? id : [])));
  if (ids.size === 0) return;
  for (const entry of entries) if (isConstraint(entry) && entry.some((part) => names(part, ids))) kept.add(entry);
}

/** These meta attributes order nothing. */
const SWITCHES: ReadonlySet<string | undefined> = new Set(['target-role', 'is-managed', 'maintenance']);

/** All that decides how resources take part in orderings. */
const shapeOf = (elements: readonly Element[]): string =>
  elements
    .map((element) => {
      if (isConstraint(element) || (element.name === 'nvpair' && SWITCHES.has(element.get('name')))) return '';
      const inner = element.name === 'primitive' ? '' : shapeOf(element.elements());
      const isEmptySet = inner === '' && element.name === 'meta_attributes' && !element.has('id-ref');
      return isEmptySet ? '' : `${element.name}${JSON.stringify(element.flat)}(${inner})`;
    })
    .join('');

/** Adds the entries that the kept ones and `referrers` depend on, at any depth. */
function addTargets(kept: Set<Element>, entries: readonly Element[], referrers: readonly Element[]): void {
  const present = new Set<string>();
  const sought = new Set<string>();
  const templates = new Set([...kept].flatMap(({ name, id = '' }) => (name === 'template' ? id : [])));
  let owners: Map<string, Element[]> | undefined;
  const pending = new Set([...kept, ...referrers]);
  for (const entry of kept) for (const id of idsIn(entry)) present.add(id);
  for (const entry of pending) {
    for (const id of targetsIn(entry)) {
      // In a constraint, a template stands for its primitives.
      if (sought.has(id) || (present.has(id) && !(isConstraint(entry) && templates.has(id)))) continue;
      sought.add(id);
      const top =
        owners || sought.size > MAX_CHANGED || templates.has(id) ? undefined : entries.find((each) => each.id === id);
      for (const owner of top ? [top] : ((owners ??= ownersIn(entries)).get(id) ?? [])) {
        kept.add(owner);
        pending.add(owner);
      }
    }
  }
}

/** The entries that have each id, or use it as a template. */
function ownersIn(entries: readonly Element[]): Map<string, Element[]> {
  const owners = new Map<string, Element[]>();
  const visit = (part: Element, entry: Element): void => {
    const id = ownId(part);
    const template = part.get('template');
    if (id !== undefined) addTo(owners, id, entry);
    if (template !== undefined) addTo(owners, template, entry);
    for (const child of part.children) if (child.kind === 'element') visit(child, entry);
  };
  for (const entry of entries) visit(entry, entry);
  return owners;
}

/** A copy with an empty status, whose lists have only these entries. */
function copyWith(cib: Element, entries: readonly Element[]): Element {
  const copy = (element: Element, depth: number): Element => {
    if (depth === 2 && !LISTS.includes(element.name)) return element.clone();
    const result = element.cloneShallow();
    for (const child of element.name === 'status' ? [] : element.children) {
      // The schema allows no text here, which must not go unnoticed.
      if (child.kind !== 'element') result.append(child.clone());
      else if (depth < 2) result.append(copy(child, depth + 1));
    }
    for (const entry of depth === 2 ? entries : [])
      if (entry.parent?.name === element.name) result.append(entry.clone());
    return result;
  };
  return copy(cib, 0);
}
