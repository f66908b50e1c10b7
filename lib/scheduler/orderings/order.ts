import { type Action, type Ordering, OrderingFlag, type RelatedAction } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { kindOf } from '../kinds/kind.js';

/** One side of an ordering: an action, or a resource's task. */
export type OrderingEndpoint = Action | { readonly resource: Resource; readonly task: string };

const isAction = (end: OrderingEndpoint): end is Action => 'key' in end;

/**
 * Order actions, which need not exist yet.
 * @param flags `OrderingFlag` bits
 */
export function addOrdering(cluster: Cluster, first: OrderingEndpoint, second: OrderingEndpoint, flags: number): void {
  const ordering: Ordering = {
    id: cluster.nextOrderingId++,
    flags,
    firstResource: first.resource,
    firstTask: first.task,
    firstAction: isAction(first) ? first : undefined,
    thenResource: second.resource,
    thenTask: second.task,
    thenAction: isAction(second) ? second : undefined,
    constraint: undefined,
  };
  cluster.orderings.push(ordering);
  orderMigrations(ordering);
}

/** Order a task of one resource and a task of another (or the same). */
export function orderResourceActions(
  first: Resource,
  firstTask: string,
  second: Resource,
  secondTask: string,
  flags: number,
): void {
  const { cluster } = first;
  const ordering: Ordering = {
    id: cluster.nextOrderingId++,
    flags,
    firstResource: first,
    firstTask,
    firstAction: undefined,
    thenResource: second,
    thenTask: secondTask,
    thenAction: undefined,
    constraint: undefined,
  };
  cluster.orderings.push(ordering);
  if (first !== second) orderMigrations(ordering);
}

export const orderStarts = (first: Resource, second: Resource, flags: number): void =>
  orderResourceActions(first, 'start', second, 'start', flags);

export const orderStops = (first: Resource, second: Resource, flags: number): void =>
  orderResourceActions(first, 'stop', second, 'stop', flags);

/** Extends orderings of starts and stops to the migration actions that replace them. */
function orderMigrations({ firstResource, firstTask, thenResource, thenTask }: Ordering): void {
  if (!firstResource || !thenResource || firstResource === thenResource) return;
  if (!firstResource.migratable && !thenResource.migratable) return;
  const bothMigrate = firstResource.migratable && thenResource.migratable;
  if (isInside(thenResource, firstResource) || isInside(firstResource, thenResource)) return;

  const order = (task: string, toTask: string, flags: number): void =>
    orderResourceActions(firstResource, task, thenResource, toTask, flags);
  const unlessMigrated = bothMigrate ? OrderingFlag.ordered | OrderingFlag.ifFirstUnmigratable : OrderingFlag.ordered;
  const tasks = `${firstTask} ${thenTask}`;
  if (tasks === 'start start') {
    if (bothMigrate) order('migrate_from', 'migrate_to', OrderingFlag.ordered);
    if (thenResource.migratable) order('start', 'migrate_to', unlessMigrated);
  } else if (!thenResource.migratable) {
    // The remaining cases apply only if the second resource can migrate.
  } else if (tasks === 'stop stop') {
    order('stop', 'migrate_to', unlessMigrated);
    // A partial migration has only `migrate_from` left.
    if (thenResource.migrationTarget) order('stop', 'migrate_from', unlessMigrated);
  } else if (tasks === 'promote start') {
    order('promote', 'migrate_to', OrderingFlag.ordered);
  } else if (tasks === 'demote stop') {
    order('demote', 'migrate_to', OrderingFlag.ordered);
    if (thenResource.migrationTarget) order('demote', 'migrate_from', OrderingFlag.ordered);
  }
}

export function isInside(resource: Resource, container: Resource): boolean {
  for (let up = resource.parent; up; up = up.parent) if (up === container) return true;
  return false;
}

/** An action's relations are indexed above this count. */
const MAX_UNINDEXED_RELATIONS = 8;

/**
 * Make one action come before another.
 * @param flags `OrderingFlag` bits
 * @returns false if the two actions already have a relation with any of these flags
 */
export function orderActions(first: Action | undefined, then: Action | undefined, flags: number): boolean {
  if (flags === 0 || !first || !then || first === then) return false;
  if ((flagsBetween(first, then) & flags) !== 0) return false;
  first.after.push(related(then, flags));
  then.before.push(related(first, flags));
  if (first.afterFlags) addFlags(first.afterFlags, then, flags);
  else if (first.after.length > MAX_UNINDEXED_RELATIONS) first.afterFlags = indexed(first.after);
  return true;
}

const related = (action: Action, flags: number): RelatedAction => ({
  action,
  flags,
  inGraph: false,
  idleAtFirst: -1,
  idleAtThen: -1,
});

function flagsBetween(first: Action, then: Action): number {
  if (first.afterFlags) return first.afterFlags.get(then) ?? 0;
  let flags = 0;
  for (const related of first.after) if (related.action === then) flags |= related.flags;
  return flags;
}

function indexed(after: readonly RelatedAction[]): Map<Action, number> {
  const index = new Map<Action, number>();
  for (const { action, flags } of after) addFlags(index, action, flags);
  return index;
}

function addFlags(index: Map<Action, number>, action: Action, flags: number): void {
  index.set(action, (index.get(action) ?? 0) | flags);
}

/** Orders a promotable clone's or bundle's actions: demote, stop, start, promote. */
export function orderRestart(resource: Resource): void {
  for (const [first, then] of [
    ['stopped', 'start'],
    ['stopped', 'promote'],
    ['demoted', 'stop'],
    ['demoted', 'start'],
    ['demoted', 'promote'],
    ['running', 'promote'],
    ['demote', 'demoted'],
  ] as const) {
    orderResourceActions(resource, first, resource, then, OrderingFlag.ordered);
  }
}

/** Adds the implicit orderings of all resources. */
export function orderParts(cluster: Cluster): void {
  for (const resource of cluster.resources) kindOf(resource).orderParts(resource);
}
