/** The differences between two configurations: one for each name-value pair, and each other element. */
import { RESOURCES } from '../../../cib/document/elements.js';
import { type Element, equal } from '../../../cib/xml/element.js';
import type { DifferenceOf, ElementChange } from './difference.js';

type Difference = DifferenceOf<'configuration'>;

const PAIR_SETS: ReadonlySet<string> = new Set([
  'instance_attributes',
  'meta_attributes',
  'utilization',
  'cluster_property_set',
]);

/** The key that identifies an element among its siblings. */
const keyOf = (element: Element): string =>
  `${element.name} ${(element.name === 'nvpair' ? element.get('name') : element.id) ?? element.get('id-ref') ?? ''}`;

const childrenOf = (parent: Element | undefined): Map<string, Element> =>
  new Map(parent?.elements().map((child) => [keyOf(child), child]));

const counterpart = (parent: Element, element: Element): Element | undefined =>
  parent.elements(element.name).find((child) => keyOf(child) === keyOf(element));

/** An empty container is equivalent to a missing one, so each child is reported as a separate difference. */
const isContainer = (element: Element): boolean =>
  element.flat.length === 0 || (PAIR_SETS.has(element.name) && !element.has('id-ref') && !element.child('rule'));

const hasAmbiguousChildren = (element: Element | undefined): boolean =>
  childrenOf(element).size !== (element?.elements().length ?? 0);

export function configurationDifferences(before: Element, after: Element): Difference[] {
  const [earlier, later] = [before, after].map((cib) => cib.child('configuration'));
  return joinMoves([...compare(earlier, later, [])]);
}

function* compare(
  before: Element | undefined,
  after: Element | undefined,
  ancestors: readonly Element[],
  deletedIds: readonly string[] = [],
): IterableIterator<Difference> {
  const element = after ?? before;
  if (!element || (before && after && equal(before, after))) return;
  const nearestId = element.id ?? ancestors.findLast(({ id }) => id !== undefined)?.id;
  const ids = [nearestId, before?.id, ...deletedIds].filter((id) => id !== undefined);
  const difference = (undo: (parent: Element) => void, moved: readonly string[] = []): Difference => ({
    kind: 'configuration',
    changes: [{ before, after, ancestors }],
    ids: [...ids, ...moved],
    undo: ({ cib }) => undo(ancestors.reduce(findOrCreate, cib)),
  });
  if ((!(before && after) && !isContainer(element)) || [before, after].some(hasAmbiguousChildren)) {
    yield difference((parent) => replace(parent, element, before));
    return;
  }
  const earlier = childrenOf(before);
  const later = childrenOf(after);
  const kept = [...earlier.keys()].filter((key) => later.has(key));
  if (before && after && !equal(before.cloneShallow(), after.cloneShallow())) {
    yield difference((parent) => findOrCreate(parent, after).flat.splice(0, after.flat.length, ...before.flat));
  }
  if (after && [...later.keys()].filter((key) => earlier.has(key)).some((key, index) => key !== kept[index])) {
    const childIds = kept.flatMap((key) => later.get(key)?.id ?? []);
    yield difference((parent) => restoreOrder(findOrCreate(parent, after), kept), childIds);
  }
  for (const key of new Set([...earlier.keys(), ...later.keys()])) {
    yield* compare(earlier.get(key), later.get(key), [...ancestors, element], after ? [] : ids);
  }
}

const findOrCreate = (parent: Element, element: Element): Element =>
  counterpart(parent, element) ?? parent.append(element.cloneShallow());

/** Restores the earlier element, inserting it after the nearest of its former predecessors. */
function replace(parent: Element, element: Element, earlier: Element | undefined): void {
  counterpart(parent, element)?.remove();
  if (!earlier) return;
  const siblings = earlier.parent?.elements() ?? [];
  const present = childrenOf(parent);
  const predecessor = siblings.slice(0, siblings.indexOf(earlier)).findLast((each) => present.has(keyOf(each)));
  const anchor = predecessor && present.get(keyOf(predecessor));
  parent.insert(earlier.clone(), anchor ? parent.children.indexOf(anchor) + 1 : 0);
}

function restoreOrder(parent: Element, keys: readonly string[]): void {
  const present = childrenOf(parent);
  const ordered = keys.flatMap((key) => present.get(key) ?? []);
  const places = ordered.map((child) => parent.children.indexOf(child)).sort((a, b) => a - b);
  for (const [index, child] of ordered.entries()) parent.children[places[index] as number] = child;
}

/** The ids of the resources that a change creates or deletes. */
export function resourcesIn({ before, after }: ElementChange): string[] {
  const element = before && after ? undefined : (before ?? after);
  return [...(element?.walk() ?? [])].flatMap(({ name, id }) => (RESOURCES.has(name) && id ? id : []));
}

/**
 * A resource that changes its parent is deleted in one place and created in another. Merges the two changes into one
 * difference.
 */
function joinMoves(differences: readonly Difference[]): Difference[] {
  const joined = new Set<Difference>();
  const byResource = new Map<string, Difference>();
  for (const next of differences) {
    const parts = [...new Set(next.changes.flatMap(resourcesIn).flatMap((id) => byResource.get(id) ?? [])), next];
    const whole: Difference = {
      kind: 'configuration',
      changes: parts.flatMap(({ changes }) => changes),
      ids: parts.flatMap(({ ids }) => ids),
      undo(copy) {
        for (const { undo } of parts) undo(copy);
      },
    };
    for (const part of parts) joined.delete(part);
    joined.add(whole);
    for (const id of whole.changes.flatMap(resourcesIn)) byResource.set(id, whole);
  }
  return [...joined];
}
