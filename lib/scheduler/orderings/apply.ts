/**
 * Applies orderings to actions (Pacemaker's `pcmk__apply_orderings`). Afterwards each action has its
 * predecessors and successors, and its final optional and runnable flags.
 */

import { currentRole } from '../../../cib/cluster/kinds/status.js';
import { configWarning, note } from '../../../cib/cluster/log.js';
import { type Action, type Ordering, OrderingFlag, type RelatedAction } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { resourceAction } from '../actions/create.js';
import { findActions } from '../actions/find.js';
import { makesLoop } from '../graph/inclusion.js';
import { orderActions } from './order.js';
import { orderProbes } from './probes.js';
import { blockDependents, updateAction } from './update.js';
import { completionAction } from './whole-resource.js';

/**
 * Turns orderings into relations between actions, and propagates flags to a fixed point.
 * Orderings are processed in creation order, because one may create an action that
 * a later one refers to.
 */
export function applyOrderings(cluster: Cluster): void {
  for (const ordering of cluster.orderings) applyOrdering(ordering);
  newestFirst(cluster.actions, blockDependents);
  orderProbes(cluster);
  newestFirst(cluster.actions, updateAction);
  if (cluster.safeguards) requireRepromotions(cluster);
  clearInvalid(cluster);
}

/**
 * An order can require the demotion of an instance that is to stay promoted. Pacemaker then omits its promotion, or the
 * restart of its dependants. All actions are updated again, because a clone does not pass on an instance's change.
 */
function requireRepromotions({ actions }: Cluster): void {
  for (let known = 0; ; ) {
    const promotions = actions.filter(followsDemotion);
    if (promotions.length <= known) return;
    known = promotions.length;
    for (const promotion of promotions) promotion.optional = false;
    newestFirst(actions, updateAction);
  }
}

function followsDemotion({ task, resource, node }: Action): boolean {
  if (task !== 'promote' || !node || !isPrimitive(resource) || !resource.managed) return false;
  const isRequired = ({ optional, runnable }: Action): boolean => !optional && runnable;
  return resource.nextRole === Role.promoted && findActions(resource, 'demote', node).some(isRequired);
}

function newestFirst(actions: readonly Action[], visit: (action: Action) => void): void {
  for (let i = actions.length - 1; i >= 0; i--) visit(actions[i] as Action);
}

function applyOrdering(ordering: Ordering): void {
  const { firstResource, firstAction, thenResource, thenAction, flags } = ordering;
  if (firstResource) {
    for (const first of firstActions(firstResource, ordering)) {
      if (thenResource) orderAfter(first, thenResource, ordering);
      else orderActions(first, thenAction, flags);
      // With `require-all=false` or `clone-min`, Pacemaker waits only until a group or clone begins to start.
      if ((flags & OrderingFlag.minRunnable) !== 0 && firstResource.cluster.safeguards && !isPrimitive(firstResource))
        orderActions(completionAction(first, firstResource), thenAction, OrderingFlag.ordered);
    }
  } else if (thenResource) orderAfter(firstAction, thenResource, ordering);
  else orderActions(firstAction, thenAction, flags);
}

/** An ordering's first actions. A missing one is created, unless the resource already has the resulting role. */
function firstActions(resource: Resource, { firstTask, firstAction, thenResource }: Ordering): readonly Action[] {
  if (firstAction) return [firstAction];
  let found = findActions(resource, firstTask);
  // Pacemaker parses the key of `lrm_delete` as the task `delete`, so that matches too.
  if (found.length === 0 && firstTask === 'lrm_delete') found = findActions(resource, 'delete');
  if (found.length > 0 || resource === thenResource) return found;
  const role = currentRole(resource);
  if (role === Role.stopped && firstTask === 'stop') return found;
  if (role === Role.unpromoted && firstTask === 'demote') return found;
  return [resourceAction(resource, firstTask, undefined, true)];
}

function orderAfter(first: Action | undefined, resource: Resource, ordering: Ordering): void {
  const { thenAction, thenTask, firstTask } = ordering;
  const after = thenAction ? [thenAction] : findActions(resource, thenTask);
  let { flags } = ordering;
  if (first?.resource === resource && first.migrationAbort) flags &= ~OrderingFlag.firstImpliesThen;
  if (first) {
    for (const then of after) orderActions(first, then, flags);
    return;
  }
  if ((flags & OrderingFlag.firstImpliesThen) === 0) return;
  for (const then of after) {
    then.runnable = false;
    const text = `${then.task} of ${resource.id} is unrunnable because there is no ${firstTask} to order it after`;
    note(resource.cluster, 'warning', 'order_resource_actions_after', text);
  }
}

/** Disables invalid orderings. */
export function clearInvalid(cluster: Cluster): void {
  const { actions } = cluster;
  for (let i = actions.length - 1; i >= 0; i--) {
    const action = actions[i] as Action;
    if (!mayBeInvalid(action)) continue;
    for (let at = action.before.length - 1; at >= 0; at--) {
      const input = action.before[at] as RelatedAction;
      if (isInvalid(cluster, action, input)) input.flags = OrderingFlag.none;
    }
  }
}

/** Applies only to containers and migrations. */
const mayBeInvalid = ({ resource, task }: Action): boolean =>
  resource !== undefined && (resource.contained.length > 0 || task === 'migrate_to');

function isInvalid(cluster: Cluster, action: Action, input: RelatedAction): boolean {
  const { resource } = action;
  const { resource: before, node } = input.action;
  if (
    (input.flags & OrderingFlag.guestAllowed) === 0 &&
    before &&
    resource &&
    node &&
    launchesGuest(resource, node.remote)
  ) {
    const text = `Invalid ordering constraint between ${before.id} and ${resource.id}`;
    configWarning(cluster, 'ordering_is_invalid', text, { code: 'constraint-ignored' });
    return true;
  }
  // Two resources that swap nodes by migration cannot both wait for the other to free capacity.
  const waitsForCapacity = input.flags === OrderingFlag.ifOnSameNodeOrTarget && action.task === 'migrate_to';
  return waitsForCapacity && resource !== undefined && makesLoop(cluster, action, action, input);
}

/** Whether a resource runs the guest of that connection. */
const launchesGuest = (resource: Resource, connection: Resource | undefined): boolean =>
  connection?.container === resource;
