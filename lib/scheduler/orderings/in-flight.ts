/**
 * A new DC can find operations in flight that a previous DC started. Actions on their resources, and actions
 * ordered after those, wait until the results start the next transition. Other actions and all fencing proceed.
 */
import { note } from '../../../cib/cluster/log.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster, OperationInFlight } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';

const STOPPING = new Set(['stop', 'stopped', 'demote', 'demoted', 'notify', 'notified']);

const isUp = ({ online, unclean }: Node): boolean => online && !unclean;

const isFencing = ({ task, pseudo, meta }: Action): boolean =>
  task === 'stonith' && !pseudo && meta.get('stonith_action') !== 'on';

const contains = (whole: Resource | undefined, part: Resource | undefined): boolean =>
  part !== undefined && (part === whole || contains(whole, part.parent));

export function awaitOperationsInFlight(cluster: Cluster): void {
  for (const operation of cluster.inFlight) {
    const { resource, task, node, host } = operation;
    // Fencing ends the operation.
    if (!isUp(node) || !isUp(host)) continue;
    const text = `Waiting for the ${task} of ${resource.id} on ${node.name}, which is in progress`;
    note(cluster, 'notice', 'awaitOperationsInFlight', text);
    for (const action of waitingFor(cluster, operation)) {
      action.runnable = false;
      action.reason = `${task} of ${resource.id} in progress`;
    }
  }
}

/**
 * The stops of a migrating resource, and the dependants' stops that precede them. They may be unnecessary: the resource
 * only appears active on both nodes until its stop on the source completes. No other stop or demotion is held back.
 */
function needlessStops({ actions, activeNodes }: Resource, task: string): Set<Action> {
  if (!task.startsWith('migrate_') && (task !== 'stop' || activeNodes.length < 2)) return new Set();
  const isStop = ({ task, optional }: Action): boolean => !optional && STOPPING.has(task);
  const stops = new Set(actions.filter(isStop));
  for (const stop of stops)
    for (const { action, flags } of stop.before) if (flags !== OrderingFlag.none && isStop(action)) stops.add(action);
  return stops;
}

function waitingFor({ actions }: Cluster, { resource, task, target }: OperationInFlight): Set<Action> {
  // The history of a migration's target does not show the resource yet.
  const stopsTarget = ({ task: action, node, resource: stopped, optional }: Action): boolean =>
    action === 'do_shutdown' ? node === target : action === 'stop' && !optional && stopped === target?.remote;
  const waiting = new Set([
    ...resource.actions,
    ...needlessStops(resource, task),
    ...(target ? actions.filter(stopsTarget) : []),
  ]);
  for (const action of waiting)
    for (const { action: next, flags } of action.after) {
      if (flags === OrderingFlag.none) continue;
      if (isFencing(next)) {
        for (const input of next.before) if (input.action === action) input.flags = OrderingFlag.none;
      } else if (!next.optional || contains(next.resource, resource)) waiting.add(next);
    }
  return waiting;
}
