/**
 * Without quorum a lost node is not fenced, so its stops never happen. A stop or demotion for lack of quorum does not
 * wait for them: its resource would stay active while the other partition takes it over.
 */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { outermost, within } from '../../../cib/cluster/model/relations.js';

export const stopsWithoutQuorum = ({ safeguards, quorate, options }: Cluster): boolean =>
  safeguards && !quorate && (options.noQuorumPolicy === 'stop' || options.noQuorumPolicy === 'demote');

/** The stop or demotion that an action is, begins or announces. */
export function interruptionOf({ task, meta }: Action): 'stop' | 'demote' | undefined {
  const change = task === 'notify' && meta.get('notify_type') === 'pre' ? meta.get('notify_operation') : task;
  return change === 'stop' || change === 'demote' ? change : undefined;
}

/** Whether `no-quorum-policy` demands that interruption. */
export function isForLackOfQuorum(action: Action): boolean {
  const { resource } = action;
  const change = resource && stopsWithoutQuorum(resource.cluster) ? interruptionOf(action) : undefined;
  if (!resource || !change) return false;
  const isPromotable = [...within(outermost(resource))].some(({ promotable }) => promotable);
  if (change === 'stop' && isPromotable && resource.cluster.options.noQuorumPolicy === 'demote') return false;
  return [...within(resource)].some(({ children, requires }) => children.length === 0 && requires !== 'nothing');
}

/** A remote or guest node is lost with the host of its connection. */
const isLost = ({ online, remote }: Node): boolean => !online || remote?.activeNodes.every(isLost) === true;

/** Whether an action cannot run for the loss of a node: it is on that node, or stands for a group or clone there. */
export function needsLostNode({ resource, node, pseudo, runnable }: Action): boolean {
  if (runnable) return false;
  if (!pseudo) return node !== undefined && isLost(node);
  return resource !== undefined && [...within(resource)].some(({ activeNodes }) => activeNodes.some(isLost));
}
