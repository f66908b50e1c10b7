import { failures } from '../../../cib/cluster/failcounts.js';
import { note } from '../../../cib/cluster/log.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { addOrdering, orderResourceActions } from '../orderings/order.js';
import { resourceAction } from './create.js';

/** Clears the fail count of a resource on a node. */
export function clearFailures(resource: Resource, node: Node, reason: string): Action {
  const clear = resourceAction(resource, 'clear_failcount', node, false);
  clear.setMeta('op_no_wait', 'true');
  const text = `Clearing failure of ${resource.id} on ${node.name} because ${reason}`;
  note(resource.cluster, 'notice', 'pe__clear_failcount', text);
  return clear;
}

export const hasFailed = (resource: Resource, node: Node): boolean =>
  failures(resource, node, { effective: true }).failCount !== 0;

/** Clears the fail counts of orphaned resources. */
export function clearFailuresOfRemoved(cluster: Cluster): void {
  for (const resource of cluster.resources) {
    if (!resource.removed) continue;
    for (const node of cluster.nodes) {
      if (!node.online || !hasFailed(resource, node)) continue;
      const clear = clearFailures(resource, node, 'it is removed');
      addOrdering(cluster, clear, { resource, task: 'stop' }, OrderingFlag.ordered);
    }
  }
}

/** Deletes a resource's history on a node, between its stop and its next start. */
export function cleanUp(resource: Resource, node: Node): void {
  const { failed, cluster, id } = resource;
  if (failed || node.unclean || !node.online) return;
  note(cluster, 'notice', 'pcmk__schedule_cleanup', `Scheduling clean-up of ${id} on ${node.name}`);
  resourceAction(resource, 'delete', node, false);
  orderResourceActions(resource, 'stop', resource, 'delete', OrderingFlag.ordered);
  orderResourceActions(resource, 'delete', resource, 'start', OrderingFlag.ordered);
}
