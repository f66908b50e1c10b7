import { UNFENCED } from '../../../cib/cluster/attributes.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { addOrdering, orderActions } from '../orderings/order.js';
import { fenceAction, mayUnfence } from './fence.js';

/** Whether a node was unfenced since it came up. */
export const isUnfenced = (node: Node): boolean => (node.attributes.get(UNFENCED) ?? '0') !== '0';

/** A pending node may be one that has just been fenced, and still runs its resources. Pacemaker unfences it. */
const canBeUnfenced = (node: Node): boolean => node.online && !node.unclean && !node.shutdown && !node.pending;

/** Unfences a node after a device has changed. If the node is unavailable, unfences all the device's allowed nodes. */
export function unfenceAgain(device: Resource, node: Node, reason: string): void {
  const { cluster, fenceDevice, candidates } = device;
  if (!cluster.enableUnfencing || !fenceDevice) return;
  // An unmanaged device is not restarted, so every transition would unfence again.
  if (!device.managed && cluster.safeguards) return;
  const nodes = canBeUnfenced(node) ? [node] : [...candidates.nodes].filter(canBeUnfenced);
  for (const each of nodes) fenceAction(each, cluster, { operation: 'on', optional: false, reason });
}

/** Orders a start or probe after unfencing. This includes fence devices, which may not work before it. */
export function orderAfterUnfencing(resource: Resource, node: Node, action: Action, flags: number): void {
  const { cluster, fenceDevice, requires, id } = resource;
  if (requires !== 'unfencing' && !(fenceDevice && cluster.enableUnfencing)) return;
  const unfence = fenceAction(node, cluster, { operation: 'on', optional: true });
  orderActions(unfence, action, flags);
  if (isUnfenced(node) || !cluster.enableUnfencing || !canBeUnfenced(node)) return;
  if (!mayUnfence(cluster, node)) action.runnable = false;
  const reason = `required by ${id} ${action.task}`;
  fenceAction(node, cluster, { operation: 'on', optional: false, reason });
}

/** Where a node is unfenced, the resource is stopped before and started after. */
export function orderRestartByUnfencing(resource: Resource, node: Node): void {
  const { cluster } = resource;
  const unfence = fenceAction(node, cluster, { operation: 'on', optional: true });
  const stopFlags = OrderingFlag.ordered | OrderingFlag.ifOnSameNode;
  const startFlags = OrderingFlag.firstImpliesSameNodeThen | OrderingFlag.ifOnSameNode;
  addOrdering(cluster, { resource, task: 'stop' }, unfence, stopFlags);
  addOrdering(cluster, unfence, { resource, task: 'start' }, startFlags);
}
