/**
 * The scheduler (Pacemaker's `pcmk__schedule_actions`) calculates a transition from a CIB and a time.
 * Each line of `decide` is a pass, which stores its results in the cluster
 * for the later passes.
 */

import { epoch, recheckBy } from '../../cib/cluster/context.js';
import type { Cluster, RunOptions } from '../../cib/cluster/model/cluster.js';
import type { Graph } from '../../cib/cluster/model/graph.js';
import type { PredictedCib, PredictedCluster, PresentCluster } from '../../cib/cluster/model/tense.js';
import { unpack } from '../../cib/cluster/unpack.js';
import type { Element } from '../../cib/xml/element.js';
import { createActions } from './actions/actions.js';
import { handleChanges } from './actions/changes.js';
import { scheduleNodeActions } from './actions/nodes.js';
import { createRequiredActions } from './actions/required.js';
import { assignResources, colocateParts } from './assignment/assignment.js';
import { applyNodeCriteria } from './assignment/criteria.js';
import { applyNodeHealth } from './assignment/health.js';
import { unpackConstraints } from './constraints/constraints.js';
import { listChanges } from './graph/changes.js';
import { passOverFencedRemotes } from './graph/deferred-moves.js';
import { makeGraph } from './graph/graph.js';
import { withoutWaiting } from './graph/in-flight.js';
import { attachKinds } from './kinds/kinds.js';
import { applyOrderings } from './orderings/apply.js';
import { orderParts } from './orderings/order.js';
import { orderRemoteActions } from './orderings/remote.js';
import { awaitOrphans } from './orderings/renamed.js';

/**
 * Calculates a transition without modifying the CIB.
 * @throws CibError if the CIB's feature set is newer than ours
 */
export function schedule(cib: PredictedCib, run: RunOptions): PredictedCluster;
export function schedule(cib: Element, run: RunOptions): PresentCluster;
export function schedule(cib: Element, run: RunOptions): Cluster {
  return decide(unpack(cib, run));
}

/** Like `schedule`, for a freshly unpacked cluster. */
export function decide(cluster: Cluster): Cluster {
  const { run } = cluster;
  attachKinds(cluster);
  createRequiredActions(cluster);
  applyNodeHealth(cluster);
  unpackConstraints(cluster);
  if (run.validateOnly) return cluster;
  passOverFencedRemotes(cluster);
  applyNodeCriteria(cluster);
  if (run.locationOnly) return cluster;
  colocateParts(cluster);
  orderParts(cluster);
  handleChanges(cluster);
  assignResources(cluster);
  createActions(cluster);
  // Precedes node actions, because a lost connection may require fencing.
  orderRemoteActions(cluster);
  scheduleNodeActions(cluster);
  applyOrderings(cluster);
  awaitOrphans(cluster);
  cluster.changes = listChanges(cluster);
  cluster.graph = withoutWaiting(cluster, makeGraph(cluster));
  recheckFencedBoots(cluster, cluster.graph);
  return cluster;
}

/** A node can be unfenced once its resources have stopped. Expected results start no transition, so request one. */
function recheckFencedBoots(cluster: Cluster, { synapses }: Graph): void {
  const isReleasing = synapses.some(
    ({ action }) => action.task === 'stop' && !action.pseudo && action.node?.staysFenced,
  );
  if (isReleasing) recheckBy(cluster, epoch(cluster) + 1);
}
