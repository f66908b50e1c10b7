/**
 * The scheduler (Pacemaker's `pcmk__schedule_actions`) calculates a transition from a CIB and a time.
 * Each line of `calculateActions` and `decide` is a pass, which stores its results in the cluster
 * for the later passes.
 */

import { epoch, recheckBy } from '../../cib/cluster/context.js';
import { isInDoubt } from '../../cib/cluster/history/doubt.js';
import type { Action } from '../../cib/cluster/model/action.js';
import type { Cluster, RunOptions } from '../../cib/cluster/model/cluster.js';
import { printableId } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import type { PredictedCib, PredictedCluster, PresentCluster } from '../../cib/cluster/model/tense.js';
import { unpack } from '../../cib/cluster/unpack.js';
import type { Element } from '../../cib/xml/element.js';
import { createActions } from './actions/actions.js';
import { markBegun } from './actions/begun.js';
import { handleChanges } from './actions/changes.js';
import { scheduleNodeActions } from './actions/nodes.js';
import { decideReprobes } from './actions/reprobes.js';
import { createRequiredActions } from './actions/required.js';
import { movesOn } from './assignment/assign.js';
import { assignResources, colocateParts } from './assignment/assignment.js';
import { applyNodeCriteria } from './assignment/criteria.js';
import { applyNodeHealth } from './assignment/health.js';
import { type Corrections, NO_CORRECTIONS, readDestinations } from './assignment/kept.js';
import { unpackConstraints } from './constraints/constraints.js';
import { awaitDateSpecs } from './date-specs.js';
import { dependantsToKeep } from './graph/blind-bases.js';
import { listChanges } from './graph/changes.js';
import { passOverFencedRemotes } from './graph/deferred-moves.js';
import { decideDestinations } from './graph/destinations.js';
import { makeGraph } from './graph/graph.js';
import { withoutWaiting } from './graph/in-flight.js';
import { endOwedRestarts, requireOwedRestarts } from './graph/owed-restarts.js';
import { delaysPromotion } from './kinds/clone/promote.js';
import { attachKinds } from './kinds/kinds.js';
import { detachLeaving, keepFormerOrder, markLeaving } from './leaving.js';
import { applyOrderings } from './orderings/apply.js';
import { stopInFormerOrder } from './orderings/former.js';
import { orderParts } from './orderings/order.js';
import { orderRemoteActions, reconnectForStops } from './orderings/remote.js';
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

/**
 * Like `schedule`, for a freshly unpacked cluster.
 * @param stopping the ids of the resources that must stop instead of migrating
 * @param frozen the ids of the resources that must stay as they are
 * @returns that cluster, or a new one if the calculation had to be repeated
 */
export function decide(
  cluster: Cluster,
  stopping: readonly string[] = [],
  corrections = NO_CORRECTIONS,
  frozen: readonly string[] = [],
): Cluster {
  const { run } = cluster;
  for (const id of stopping) (cluster.resourcesById.get(id) as Resource).migratable = false;
  const unmanaged = frozen.map((id) => cluster.resourcesById.get(id) as Resource);
  for (const resource of unmanaged) resource.managed = false;
  const isWhole = !run.validateOnly && !run.locationOnly;
  const former = isWhole && markLeaving(cluster) ? calculateActions(unpack(cluster.cib, run), corrections) : undefined;
  const reattach = former && detachLeaving(cluster);
  calculateActions(cluster, corrections, former);
  if (!isWhole) return cluster;
  stopInFormerOrder(cluster);
  awaitOrphans(cluster);
  cluster.changes = listChanges(cluster);
  const whole = makeGraph(cluster);
  const kept = dependantsToKeep(cluster, whole);
  if (kept.length > 0) return decide(unpack(cluster.cib, run), stopping, corrections, [...frozen, ...kept]);
  const { graph, stranded } = withoutWaiting(cluster, whole);
  if (stranded.length > 0)
    return decide(unpack(cluster.cib, run), [...stopping, ...stranded.map(({ id }) => id)], corrections, frozen);
  const { destinations, corrected } = decideDestinations(cluster, graph, corrections);
  if (corrected) return decide(unpack(cluster.cib, run), stopping, corrected, frozen);
  for (const resource of unmanaged) resource.managed = true;
  reattach?.();
  cluster.graph = { ...graph, destinations, reprobes: decideReprobes(cluster, former) };
  awaitDateSpecs(cluster);
  // Expected results start no transition, so request one.
  const actions = graph.synapses.map(({ action }) => action);
  const fences = actions.some(({ task, pseudo }) => task === 'stonith' && !pseudo);
  if (actions.some((action) => needsSequel(action, fences))) recheckBy(cluster, epoch(cluster) + 1);
  return cluster;
}

/** @param former as it is scheduled if no resource is leaving */
function calculateActions(cluster: Cluster, corrections: Corrections, former?: Cluster): Cluster {
  attachKinds(cluster);
  createRequiredActions(cluster);
  applyNodeHealth(cluster);
  unpackConstraints(cluster);
  if (cluster.run.validateOnly) return cluster;
  passOverFencedRemotes(cluster);
  reconnectForStops(cluster);
  applyNodeCriteria(cluster);
  if (cluster.run.locationOnly) return cluster;
  readDestinations(cluster, corrections);
  colocateParts(cluster);
  orderParts(cluster);
  handleChanges(cluster);
  requireOwedRestarts(cluster);
  assignResources(cluster);
  createActions(cluster);
  endOwedRestarts(cluster);
  markBegun(cluster);
  // Precedes node actions, because a lost connection may require fencing.
  orderRemoteActions(cluster);
  scheduleNodeActions(cluster);
  if (former) keepFormerOrder(cluster, former);
  applyOrderings(cluster);
  return cluster;
}

/**
 * A node can be unfenced once its resources have stopped, a resource can move on or reload once its migration has
 * ended or been abandoned, a replica can be promoted once the intended primary has started, and a node can run a
 * resource once a stop has ended its doubt.
 * @param fences the end of the fencing will start a transition, and a recheck would repeat one that keeps failing
 */
function needsSequel({ task, pseudo, node, resource, migrationAbort }: Action, fences: boolean): boolean {
  if (resource?.parameterChange === 'reload' && (task === 'migrate_from' || migrationAbort)) return true;
  if (task === 'start')
    return !fences && !pseudo && resource !== undefined && (delaysPromotion(resource) || movesOn(resource));
  if (task === 'stop' && resource && isInDoubt(resource.cluster, printableId(resource), node?.name)) return true;
  if (task === 'stop') return !pseudo && node?.staysFenced === true;
  return task === 'migrate_from' && resource !== undefined && movesOn(resource);
}
