/**
 * The plan keeps an unmanaged resource in its role, although a running stop or demotion ends that role. Its dependants
 * are ordered after an optional start or promotion, which is no input in the graph. To require that action instead
 * would announce it, and restart the dependants.
 */
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { OperationInFlight } from '../../../cib/cluster/model/cluster.js';
import { outermost } from '../../../cib/cluster/model/relations.js';
import { findActionsOn } from '../actions/find.js';
import { isMarker, type Reach, reachAfter } from './reach.js';

const REVERSALS: Readonly<Record<string, string>> = { stop: 'start', demote: 'promote' };

/** A mandatory ordering, and where its first action waits. */
type Dependency = readonly [first: Action, where: Reach, then: Action];

/** Whether it marks the end of a start or promotion, or of its notifications. */
const isEnd = (action: Action): boolean =>
  isMarker(action) && (/^(?:running|promoted)$/.test(action.task) || action.meta.get('notify_type') === 'post');

/** The orderings that rely on a role which the operation ends. */
export function dependenciesOnLostRole({ resource, task, node, changesState }: OperationInFlight): Dependency[] {
  const reversal = REVERSALS[task];
  if (!resource || resource.managed || !changesState || !reversal) return [];
  const found: Dependency[] = [];
  const passed = new Map<Action, Reach>(findActionsOn(resource, reversal, node).map((each) => [each, 'everywhere']));
  for (const [first, where] of passed)
    for (const { action: then, flags } of first.after) {
      const isOwn = then.resource !== undefined && outermost(then.resource) === outermost(resource);
      if ((isOwn && isEnd(then)) || (flags & OrderingFlag.minRunnable) !== 0) {
        const reach = reachAfter(first, where, then, new Set());
        if (reach && !passed.has(then)) passed.set(then, reach);
      } else if ((flags & OrderingFlag.unrunnableFirstBlocks) !== 0) found.push([first, where, then]);
    }
  return found;
}
