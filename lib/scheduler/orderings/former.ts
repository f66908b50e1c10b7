/** The order in which resources stop that were deleted while they were unmanaged. See docs/design/reprobes.md. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { reprobeRecordOf } from '../../../cib/cluster/history/outdated.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isPrimitive, outermost, primitivesIn, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { groupBy } from '../../../cib/order/lists.js';
import { orderActions } from './order.js';
import { predecessorsOf } from './renamed.js';

const DOWN = /^(?:stop|stopped|demote|demoted)$/;

const idOf = ({ id }: Resource): string => withoutInstance(id);
const isActive = ({ activeNodes }: Resource): boolean => activeNodes.length > 0;

/**
 * The present order of the active resources that are unmanaged or leaving, and the recorded one that still concerns them or deleted ones.
 * @returns by resource, those that stop after it
 */
export function decideStopOrder(cluster: Cluster, orderings: Cluster['orderings']): Map<string, string[]> {
  const active = primitivesOf(cluster).filter(isActive);
  const running = new Set(active.map(idOf));
  const loose = new Set(
    active.filter((each) => each.removed || each.leaving || each.maintenance || !each.isConfiguredManaged).map(idOf),
  );
  const order = new Map<string, Set<string>>();
  const deleted = new Set(active.filter(({ removed }) => removed).map(idOf));
  const add = (first: string, then: string): void => {
    const isActivePair = running.has(first) && running.has(then) && (loose.has(first) || loose.has(then));
    // No constraint would bring the pair back after a refresh or restart of the first.
    if (first !== then && (isActivePair || deleted.has(then)))
      order.set(first, (order.get(first) ?? new Set<string>()).add(then));
  };
  if (loose.size === 0) return new Map();
  for (const [first, later] of reprobeRecordOf(cluster).order) for (const then of later) add(first, then);
  const idsIn = (resource: Resource): Set<string> => new Set(primitivesIn([resource]).map(idOf));
  for (const { firstResource, firstTask, thenResource, thenTask, constraint } of orderings) {
    if (!firstResource || !thenResource || !DOWN.test(firstTask) || !DOWN.test(thenTask)) continue;
    const areNeighbours =
      isPrimitive(firstResource) && isPrimitive(thenResource) && outermost(firstResource) === outermost(thenResource);
    if (constraint === undefined && !areNeighbours) continue;
    for (const first of idsIn(firstResource)) for (const then of idsIn(thenResource)) add(first, then);
  }
  return new Map([...order].map(([first, later]) => [first, [...later]]));
}

/** Runs after the other orderings, and changes no action's flags. An order that contradicts them is passed over. */
export function stopInFormerOrder(cluster: Cluster): void {
  const { order } = reprobeRecordOf(cluster);
  if (order.size === 0) return;
  const goesDown = ({ resource, task, optional, runnable }: Action): boolean =>
    isPrimitive(resource) && DOWN.test(task) && !optional && runnable;
  const actions = groupBy(cluster.actions.filter(goesDown), ({ resource }) => idOf(resource as Resource));
  for (const [id, later] of order)
    for (const first of actions.get(id) ?? []) {
      const following = later
        .flatMap((other) => actions.get(other) ?? [])
        .filter((then) => first.resource?.removed || then.resource?.removed);
      const earlier = predecessorsOf(following.length > 0 ? [first] : []);
      for (const then of following) if (!earlier.has(then)) orderActions(first, then, OrderingFlag.ordered);
    }
}
