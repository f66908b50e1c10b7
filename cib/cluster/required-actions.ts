import { requireFencing } from './fence.js';
import { note } from './log.js';
import type { Node } from './model/node.js';
import { isGuest } from './model/relations.js';
import type { Resource } from './model/resource.js';

/** Requires a stop on a node, and fencing if the node is offline. */
export function requireStop(resource: Resource, node: Node): void {
  const { cluster, managed } = resource;
  const runnable = canRun(resource, node, 'stop');
  cluster.requiredActions.push({ kind: 'stop', resource, node, runnable, optional: false });
  cluster.toBeStopped.add(resource);
  if (!isAvailable(node) && managed && !node.unclean) requireFencing(cluster, node, 'stop is unrunnable');
}

/** Makes an earlier required stop optional, because the resource was found stopped on the node. */
export function withdrawStop(resource: Resource, node: Node): void {
  const { cluster } = resource;
  if (!cluster.toBeStopped.has(resource)) return;
  for (const action of cluster.requiredActions) {
    if (action.kind === 'stop' && action.resource === resource && action.node === node) action.optional = true;
  }
}

export function requireDemote(resource: Resource, node: Node): void {
  const runnable = canRun(resource, node, 'demote');
  resource.cluster.requiredActions.push({ kind: 'demote', resource, node, runnable });
}

const isAvailable = (node: Node): boolean => node.online || (isGuest(node) && !node.remoteReset);

/** Whether the node is known to be able to run the action. Logs a warning if not. */
function canRun({ cluster, id }: Resource, node: Node, task: string): boolean {
  const online = isAvailable(node);
  if (online && !node.pending) return true;
  const action = `${id}_${task}_0 on ${node.name} is unrunnable`;
  const text = online ? `Action ${action} (node is pending)` : `${action} (node is offline)`;
  note(cluster, 'warning', 'update_resource_action_runnable', text);
  return false;
}
