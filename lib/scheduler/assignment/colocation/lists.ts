import type { Colocation } from '../../../../cib/cluster/model/constraint.js';
import { isClone, isPrimitive } from '../../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../../cib/cluster/model/resource.js';
import { kindOf } from '../../kinds/kind.js';
import { isUnderway } from '../kept.js';

type Compare = (a: Colocation, b: Colocation) => number;

const KIND_ORDER = { primitive: 0, group: 1, clone: 2, bundle: 3 } as const;

/** Processing order: higher priority first, then clones before other kinds, then by ID. */
function compareResources(a: Resource, b: Resource): number {
  if (a.priority !== b.priority) return a.priority > b.priority ? -1 : 1;
  const kind = KIND_ORDER[b.kind] - KIND_ORDER[a.kind];
  if (kind !== 0) return kind;
  if (isClone(a) && a.promotable !== b.promotable) return a.promotable ? -1 : 1;
  return a.id < b.id ? -1 : Number(a.id > b.id);
}

/** Sort order for `thisWithColocations`. */
export const byPrimary: Compare = (a, b) => compareResources(a.primary, b.primary);

/** Sort order for `withThisColocations`. */
export const byDependent: Compare = (a, b) => compareResources(a.dependent, b.dependent);

/** Inserts a colocation into a sorted list, before any equal entries. */
export function addTo(list: Colocation[], colocation: Colocation, compare: Compare): void {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (compare(colocation, list[middle] as Colocation) > 0) low = middle + 1;
    else high = middle;
  }
  list.splice(low, 0, colocation);
}

/**
 * Adds colocations to a list. If the list is not empty, Pacemaker adds the first colocation once for
 * each entry. We do the same, because it affects scores.
 */
export function addAllTo(list: Colocation[], addition: readonly Colocation[], compare: Compare): void {
  const [first] = addition;
  if (!first) return;
  if (list.length === 0) list.push(...addition);
  else for (let i = 0; i < addition.length; i++) addTo(list, first, compare);
}

/** Adds only explicitly configured colocations. */
export function addExplicitTo(list: Colocation[], addition: readonly Colocation[], compare: Compare): void {
  for (const colocation of addition) if (colocation.explicit) addTo(list, colocation, compare);
}

/** The colocations in which the resource is the primary, including inherited ones. */
export function colocationsWithThis(resource: Resource): readonly Colocation[] {
  if (isPrimitive(resource) && !resource.parent) return resource.withThisColocations;
  const list: Colocation[] = [];
  kindOf(resource).collectWithThis(resource, resource, list);
  return list;
}

/** The colocations in which the resource is the dependent, including inherited ones. */
export function colocationsOf(resource: Resource): readonly Colocation[] {
  if (isPrimitive(resource) && !resource.parent) return resource.thisWithColocations;
  const list: Colocation[] = [];
  kindOf(resource).collectThisWith(resource, resource, list);
  return list;
}

/** Whether a dependent influences the placement of the primary, or of the given instance of it. */
export function influences(colocation: Colocation, resource: Resource = colocation.primary): boolean {
  if (colocation.isOneWay) return false;
  // A bundle's connection must not move its active container.
  if (colocation.dependent.remoteNestingAllowed && !resource.failed && resource.activeNodes.length === 1) return false;
  return colocation.influence || (resource.activeNodes.length === 0 && !isUnderway(resource));
}
