/** Makes each operation in flight a required action that has already begun, so that all its orderings apply. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { awaitedOperations } from '../../../cib/cluster/history/in-flight.js';
import { type Action, ActionFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster, OperationInFlight } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { cloneOf, outermost, primitivesIn } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { resourceAction } from './create.js';
import { findActions, findActionsOn } from './find.js';
import { scheduleProbe } from './probe.js';

/** Runs after the actions of all resources are created, and before they are ordered. */
export function markBegun(cluster: Cluster): void {
  for (const operation of awaitedOperations(cluster))
    for (const action of operation.resource ? actionsOf(operation, operation.resource) : []) {
      action.begun ??= operation;
      // A start that is required anyway, as for a changed parameter, must be repeated.
      if (action.optional) action.add(ActionFlag.onlyBegun);
      action.optional = false;
    }
}

function actionsOf(
  { task, node, changesState, reports = '' }: OperationInFlight,
  resource: Resource,
): readonly Action[] {
  if (task === 'probe') return probesOf(resource, node);
  if (task === 'notify') {
    const end = cloneOf(resource)?.notifications.get(reports)?.postDone;
    return end ? [end] : [];
  }
  if (!changesState) return [];
  const planned = findActionsOn(resource, task, node);
  if (planned.some(({ migrationAbort }) => migrationAbort)) {
    // That stop precedes the start which ends a live migration, and restarts no dependant.
    const ends = findActions(resource, 'start').filter(({ optional }) => optional);
    for (const end of ends) end.migratable = true;
    return [...planned, ...ends];
  }
  const isUp = task === 'start' || task === 'promote';
  // A plan that has the action on another node orders that one. Stops and migrations are planned for any active node.
  if (planned.length > 0 || !isUp || findActions(resource, task).some(({ runnable }) => runnable)) return planned;
  // The plan undoes its result, so it enables nothing.
  const undone = resourceAction(resource, task, node, true);
  undone.runnable = false;
  return [undone];
}

/** The operation names no instance of a clone. */
function probesOf(resource: Resource, node: Node): readonly Action[] {
  const probes = primitivesIn([outermost(resource)])
    .filter(({ id }) => withoutInstance(id) === withoutInstance(resource.id))
    .flatMap((instance) => findActionsOn(instance, 'monitor', node));
  return probes.length > 0 ? probes : [scheduleProbe(resource, node)];
}
