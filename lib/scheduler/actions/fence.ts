import { canFence, markForFencing } from '../../../cib/cluster/fence.js';
import { toSeconds } from '../../../cib/cluster/interval.js';
import { note, remark } from '../../../cib/cluster/log.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { OperationDigest } from '../../../cib/cluster/model/digest.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { digestsOf } from '../../../cib/cluster/operations/digest.js';
import { clusterAction } from './cluster-action.js';

const DELAY = 'priority-fencing-delay';
/** The cache key of unfencing digests. It differs from every operation name. */
export const UNFENCING_TASK = 'stonith-on';

export interface Fencing {
  /** `on`, `off` or `reboot`. Defaults to the cluster's fencing action. */
  readonly operation?: string;
  readonly optional: boolean;
  readonly reason?: string | undefined;
  /** Whether `priority-fencing-delay` applies. */
  readonly priorityDelay?: boolean;
}

/** Finds or creates the action that fences or unfences a node. */
export function fenceAction(node: Node, cluster: Cluster, fencing: Fencing): Action {
  const { operation = cluster.options.fencingAction, reason, priorityDelay = false } = fencing;
  let { optional } = fencing;
  const key = `stonith-${node.name}-${operation}`;
  const known = cluster.actionsByKey.get(key);
  const action = known ?? clusterAction(cluster, key, 'stonith', node, true);
  if (!known) {
    action.setMeta('on_node', node.name);
    action.setMeta('on_node_uuid', node.id);
    action.setMeta('stonith_action', operation);
    if (cluster.enableUnfencing && !recordDevices(action, node, cluster)) optional = false;
  }
  if (cluster.options.priorityFencingDelayMs > 0 && (priorityDelay || action.meta.has(DELAY))) {
    action.setMeta(DELAY, String(priorityDelaySeconds(node, cluster)));
  }
  if (!optional && canFence(cluster, node) && (operation !== 'on' || mayUnfence(cluster, node)))
    action.optional = false;
  action.reason ??= reason;
  return action;
}

/** Without quorum, unfencing may undo the work of the quorate partition. Pacemaker unfences anyway. */
export const mayUnfence = (cluster: Cluster, node: Node): boolean =>
  !node.staysFenced && (cluster.quorate || cluster.options.noQuorumPolicy === 'ignore' || !cluster.safeguards);

/** Marks a node for fencing. The action is created at once, so that its ID precedes those of later actions. */
export function scheduleFencing(node: Node, cluster: Cluster, reason: string): void {
  const required = markForFencing(cluster, node, reason);
  if (required) fenceAction(node, cluster, { optional: true, reason: required.reason });
}

/** Records the digests of the unfencing devices in the action. Returns false if a device has changed. */
function recordDevices(action: Action, node: Node, cluster: Cluster): boolean {
  let same = true;
  let all = '';
  let secure = '';
  for (const device of unfencingDevices(cluster.resources)) {
    const agent = device.meta.get('type') ?? '';
    const digest = digestsOf(device, node, { task: UNFENCING_TASK, intervalMs: 0, secure: true });
    if (hasChanged(device, node, digest)) {
      same = false;
      const text = `Unfencing node ${node.name} because the definition of ${device.id} changed`;
      note(cluster, 'notice', 'pe_fence_op', text);
      remark(cluster, `notice: ${text}`);
    }
    all += `${device.id}:${agent}:${digest.all},`;
    secure += `${device.id}:${agent}:${digest.secure},`;
  }
  action.setMeta('digests-all', all);
  action.setMeta('digests-secure', secure);
  return same;
}

/** Whether a device's digest differs from the one stored when the node was last unfenced. */
function hasChanged({ cluster, id, meta }: Resource, { name, attributes }: Node, digest: OperationDigest): boolean {
  const summary = (value: string | undefined): string => `${id}:${meta.get('type') ?? ''}:${value}`;
  const known = attributes.get('#digests-all');
  if (known === undefined || known.includes(summary(digest.all))) return false;
  if (attributes.get('#digests-secure')?.includes(summary(digest.secure))) {
    remark(cluster, `Only 'private' parameters to ${id} for unfencing ${name} changed`);
    return false;
  }
  if (cluster.run.sanitized && digest.secure !== undefined) {
    remark(cluster, `Parameters to ${id} for unfencing ${name} changed, try '${summary(digest.secure)}'`);
  }
  return true;
}

/** Unfencing devices in reverse configuration order, as in Pacemaker. */
function unfencingDevices(resources: readonly Resource[]): Resource[] {
  const found: Resource[] = [];
  for (const resource of resources) {
    if (resource.children.length > 0) found.unshift(...unfencingDevices(resource.children));
    else if (!resource.fenceDevice) continue;
    else if (resource.requires === 'unfencing' || resource.meta.get('provides')?.toLowerCase() === 'unfencing') {
      found.unshift(resource);
    }
  }
  return found;
}

/** Without a majority, fencing of the highest-priority node is delayed so that it wins a fencing race. */
function priorityDelaySeconds(node: Node, { nodes, options }: Cluster): number {
  if (node.kind !== 'cluster' || node.online) return 0;
  const members = nodes.filter(({ kind }) => kind === 'cluster');
  const online = members.filter((member) => member.online).length;
  if (online > Math.floor(members.length / 2)) return 0;
  const priorities = members.map(({ priority }) => priority);
  const top = Math.max(...priorities);
  if (Math.min(...priorities) === top || node.priority < top) return 0;
  return toSeconds(options.priorityFencingDelayMs);
}

/** Fence a remote node that cannot be reached. Pacemaker does so even if nothing has connected since its last fencing. */
export function fenceUnreachable(node: Node, cluster: Cluster, reason: string): void {
  const isStillFenced = node.remoteFenced && !node.unclean && cluster.safeguards;
  if (!isStillFenced) scheduleFencing(node, cluster, reason);
}
