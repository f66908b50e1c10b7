import { note } from './log.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';
import { isGuest, isRemoteNode } from './model/relations.js';
import type { RequiredAction } from './model/required-action.js';
import type { Resource } from './model/resource.js';

const SOURCE = 'pe_fence_node';

/** The reason for fencing a node that has the attribute `terminate`. */
export const FENCING_REQUESTED = 'fencing was requested';

/** Whether a node could be fenced now. */
export function canFence(cluster: Cluster, node: Node): boolean {
  if (isGuest(node)) return node.remote.container.activeNodes.every((host) => host.online || canFence(cluster, host));
  const { fencingEnabled, noQuorumPolicy, fenceRemoteWithoutQuorum } = cluster.options;
  if (!fencingEnabled || !cluster.haveFencing) return false;
  if (cluster.quorate || noQuorumPolicy === 'ignore') return true;
  if (!node.online) return false;
  if (node.kind !== 'cluster' && !fenceRemoteWithoutQuorum) {
    for (const { node: host } of node.remote?.candidates.values() ?? []) if (!host.online) return false;
  }
  note(cluster, 'notice', 'pe_can_fence', `We can fence ${node.name} without quorum because they're in our membership`);
  return true;
}

const isAnyManaged = ({ managed, children }: Resource): boolean => managed || children.some(isAnyManaged);

/** Without one, as in maintenance mode, no node is fenced. */
export const hasManagedResource = ({ resources }: Cluster): boolean => resources.some(isAnyManaged);

export type RequiredFencing = Extract<RequiredAction, { kind: 'fence' }>;

/** Marks a node for fencing and records the required action. */
export function requireFencing(cluster: Cluster, node: Node, reason: string, priorityDelay = false): void {
  const fencing = markForFencing(cluster, node, reason, priorityDelay);
  if (fencing) cluster.requiredActions.push(fencing);
}

/**
 * Marks a node for fencing or, for a guest node, its container for recovery.
 * @param priorityDelay whether priority-fencing-delay applies
 * @returns the required action; undefined if none is needed or it is already recorded
 */
export function markForFencing(
  cluster: Cluster,
  node: Node,
  reason: string,
  priorityDelay = false,
): RequiredFencing | undefined {
  if (isGuest(node)) fenceGuest(cluster, node, reason);
  else if (node.kind !== 'cluster' && node.remote?.removedContained) {
    const text = `Cleaning up dangling connection for guest node ${node.name}: fencing was already done because ${reason}, and guest resource no longer exists`;
    note(cluster, 'info', SOURCE, text);
    node.remote.failed = true;
    node.remote.stopIfFailed = true;
  } else if (isRemoteNode(node)) return fenceRemote(cluster, node, reason);
  else if (!node.unclean) {
    const outcome = canFence(cluster, node) ? 'will be fenced' : 'is unclean';
    note(cluster, 'warning', SOURCE, `Cluster node ${node.name} ${outcome}: ${reason}`);
    node.unclean = true;
    return { kind: 'fence', node, reason, priorityDelay };
  }
  return undefined;
}

/** Whether a container that the cluster may not stop is down already, or will be once its hosts are fenced. */
export const isDownWithoutStop = ({ managed, activeNodes, cluster }: Resource): boolean =>
  !managed && activeNodes.every((host) => host.unclean && host.kind === 'cluster' && canFence(cluster, host));

/** A guest node is fenced by recovering its container. */
function fenceGuest(cluster: Cluster, node: Node, reason: string): void {
  const container = node.remote?.container;
  if (!container || container.failed) return;
  if (cluster.safeguards && isDownWithoutStop(container)) {
    // Pacemaker sends the guest's stops although no node is connected to it.
    node.remoteReset = true;
    return;
  }
  if (!container.managed) {
    const text = `Not fencing guest node ${node.name} (otherwise would because ${reason}): its guest resource ${container.id} is unmanaged`;
    note(cluster, 'notice', SOURCE, text);
    return;
  }
  const text = `Guest node ${node.name} will be fenced (by recovering its guest resource ${container.id}): ${reason}`;
  note(cluster, 'warning', SOURCE, text);
  node.remoteReset = true;
  container.failed = true;
  container.stopIfFailed = true;
}

function fenceRemote(cluster: Cluster, node: Node, reason: string): RequiredFencing {
  if (node.remote && !node.remote.managed) {
    const text = `Not fencing remote node ${node.name} (otherwise would because ${reason}): connection is unmanaged`;
    note(cluster, 'notice', SOURCE, text);
  } else if (!node.remoteReset) {
    node.remoteReset = true;
    const outcome = canFence(cluster, node) ? 'will be fenced' : 'is unclean';
    note(cluster, 'warning', SOURCE, `Remote node ${node.name} ${outcome}: ${reason}`);
  }
  node.unclean = true;
  return { kind: 'fence', node, reason, priorityDelay: false };
}

/** Why a node must not be forgotten: its resources would start elsewhere, although they may still run there. */
export function unfencedProblem({ name, unclean, online, running }: Node): string | undefined {
  if (!unclean || online || running.length === 0) return undefined;
  return `node ${name} is UNCLEAN, and may still run resources: fence it, or power it off and only then run \`stonith_admin --confirm ${name}\``;
}
