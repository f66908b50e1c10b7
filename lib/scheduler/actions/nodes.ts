import { canFence, hasManagedResource } from '../../../cib/cluster/fence.js';
import { configWarning, note } from '../../../cib/cluster/log.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { isRemote, type Node } from '../../../cib/cluster/model/node.js';
import { isGuest } from '../../../cib/cluster/model/relations.js';
import { addOrdering, orderActions } from '../orderings/order.js';
import { clusterAction } from './cluster-action.js';
import { fenceAction } from './fence.js';
import { fenceGuest, orderAroundFencing } from './fence-order.js';

const SOURCE = 'schedule_fencing_and_shutdowns';

/** Fencing and shutdown actions, in creation order. */
interface NodeShutdowns {
  readonly fencing: Action[];
  readonly shutdowns: Action[];
  dc: Action | undefined;
}

/** Schedules fencing and shutdowns. The DC goes last, to avoid extra elections. */
export function scheduleNodeActions(cluster: Cluster): void {
  const hasManaged = hasManagedResource(cluster);
  if (!hasManaged) note(cluster, 'notice', SOURCE, 'No fencing will be done until there are resources to manage');
  const scheduled: NodeShutdowns = { fencing: [], shutdowns: [], dc: undefined };
  let hasUnfenced = false;
  for (const node of cluster.nodes) {
    if (isGuest(node)) {
      if (node.remoteReset && hasManaged && canFence(cluster, node)) fenceGuest(node, node.remote, cluster);
    } else if (!fenceOrShutDown(node, cluster, hasManaged, scheduled) && node.unclean) {
      hasUnfenced = true;
      configWarning(cluster, SOURCE, `Node ${node.name} is unclean but cannot be fenced`, { code: 'fencing-disabled' });
    }
  }
  if (hasUnfenced) warnOfUnfencedNodes(cluster);
  orderNodeShutdowns(cluster, scheduled);
}

/** Returns whether the node will be fenced. */
function fenceOrShutDown(node: Node, cluster: Cluster, hasManaged: boolean, scheduled: NodeShutdowns): boolean {
  const isDc = node === cluster.dc;
  if (hasManaged && node.unclean && canFence(cluster, node)) {
    const fencing = fenceAction(node, cluster, { optional: false, reason: 'node is unclean' });
    note(cluster, 'warning', 'schedule_fencing', `Scheduling node ${node.name} for fencing`);
    orderAroundFencing(fencing, cluster);
    if (isDc) scheduled.dc = fencing;
    else {
      if (!cluster.options.concurrentFencing) orderActions(scheduled.fencing.at(-1), fencing, OrderingFlag.ordered);
      scheduled.fencing.push(fencing);
    }
    return true;
  }
  if (!isRemote(node) && node.online && node.shutdown) {
    const shutdown = shutDown(node, cluster);
    if (isDc) scheduled.dc = shutdown;
    else scheduled.shutdowns.push(shutdown);
  }
  return false;
}

function shutDown(node: Node, cluster: Cluster): Action {
  const shutdown = clusterAction(cluster, `do_shutdown-${node.name}`, 'do_shutdown', node, false);
  const { actions } = cluster;
  for (let i = actions.length - 1; i >= 0; i--) {
    const stop = actions[i] as Action;
    const { resource, task } = stop;
    if (stop.node !== node || task !== 'stop' || !resource || resource.maintenance || node.maintenance) continue;
    if (!resource.managed && !resource.blocked) continue;
    stop.optional = false;
    addOrdering(cluster, stop, shutdown, OrderingFlag.ordered | OrderingFlag.unrunnableFirstBlocks);
  }
  shutdown.setMeta('op_no_wait', 'true');
  return shutdown;
}

function warnOfUnfencedNodes(cluster: Cluster): void {
  if (!cluster.options.fencingEnabled) {
    const text =
      'Resource functionality and data integrity cannot be guaranteed (configure, enable, and test fencing to correct this)';
    configWarning(cluster, SOURCE, text, { code: 'fencing-disabled' });
  } else if (!cluster.quorate) {
    const text = 'Unclean nodes will not be fenced until quorum is attained or no-quorum-policy is set to ignore';
    note(cluster, 'notice', SOURCE, text);
  }
}

function orderNodeShutdowns({ options }: Cluster, { dc, fencing, shutdowns }: NodeShutdowns): void {
  if (!dc) return;
  const before = (actions: readonly Action[]): void => {
    for (const action of [...actions].reverse()) orderActions(action, dc, OrderingFlag.ordered);
  };
  // Shutdowns do not precede the DC's fencing, because they may wait for stops that depend on it.
  if (dc.task === 'do_shutdown') before(shutdowns);
  // Serial fencing actions are already chained, so the last one suffices.
  before(options.concurrentFencing ? fencing : fencing.slice(-1));
}
