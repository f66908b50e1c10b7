/**
 * Builds the transition graph from the ordered actions (Pacemaker's `pcmk__create_graph`).
 * `graph-xml.ts` serializes it for the controller, and `dot.ts` draws it.
 */

import { note } from '../../../cib/cluster/log.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';
import { isRemote, type Node } from '../../../cib/cluster/model/node.js';
import { pseudoAction } from '../actions/cluster-action.js';
import { kindOf } from '../kinds/kind.js';
import { deferMoves } from './deferred-moves.js';
import { deferStarts } from './deferred-starts.js';
import { deferStops } from './deferred-stops.js';
import { belongsInGraph, inputBelongs, mergeInputs } from './inclusion.js';
import { breakGuestFencingLoops, breakLoops } from './loops.js';
import { addProbeGuards, probeBeforeFencingTargets } from './probe-guards.js';
import { passOverLostNodes } from './quorum-stops.js';
import { awaitReprobes } from './reprobe-guards.js';

/**
 * Collects the actions to execute, each with its inputs. This merges and clears the ordering
 * flags between actions, so it must be the last pass.
 */
export function makeGraph(cluster: Cluster): Graph {
  const graph: Graph = { synapses: [] };
  // The latest actions come first, as in all of Pacemaker's lists of actions
  const addAll = (actions: readonly Action[]): void => {
    for (let i = actions.length - 1; i >= 0; i--) addAction(cluster, graph, actions[i] as Action);
  };
  for (const resource of cluster.resources) {
    kindOf(resource).addActions(resource, ({ actions }) => addAll(actions));
  }
  if (nodesWithMaintenanceChange(cluster).length > 0) pseudoAction(cluster, 'maintenance_nodes').alwaysInGraph = true;
  for (let i = cluster.actions.length - 1; i >= 0; i--) logBlockedShutdown(cluster, cluster.actions[i] as Action);
  addAll(cluster.actions);
  if (cluster.haveRemoteNodes || cluster.enableUnfencing) breakLoops(graph);
  if (cluster.haveRemoteNodes && cluster.safeguards) breakGuestFencingLoops(graph);
  if (cluster.haveRemoteNodes && cluster.safeguards) probeBeforeFencingTargets(cluster, graph);
  if (cluster.haveRemoteNodes && cluster.safeguards) deferMoves(cluster, graph);
  awaitReprobes(cluster, graph);
  deferStops(cluster, graph);
  deferStarts(cluster, graph);
  addProbeGuards(cluster, graph);
  passOverLostNodes(cluster, graph);
  return graph;
}

function addAction(cluster: Cluster, graph: Graph, action: Action): void {
  mergeInputs(action);
  if (action.inGraph || !belongsInGraph(cluster, action)) return;
  action.inGraph = true;
  const inputs: Action[] = [];
  for (const input of action.before) {
    if (!inputBelongs(cluster, action, input)) continue;
    input.inGraph = true;
    inputs.push(input.action);
  }
  const priority = Math.max(action.resource?.priority ?? 0, action.priority);
  graph.synapses.push({ id: graph.synapses.length, priority, action, inputs });
}

/** Remote nodes whose recorded maintenance state is out of date. */
export const nodesWithMaintenanceChange = (cluster: Cluster): Node[] =>
  cluster.nodes.filter((node) => isRemote(node) && node.maintenance !== node.remoteMaintenance);

/** A node cannot be shut down or fenced as long as something on it cannot be stopped. */
function logBlockedShutdown(cluster: Cluster, { resource, node, optional, runnable, task, key }: Action): void {
  if (!resource || !node?.shutdown || resource.maintenance || optional || runnable || task !== 'stop') return;
  if (!cluster.quorate && cluster.options.noQuorumPolicy !== 'ignore') return;
  const what = node.unclean ? 'fence' : 'shut down';
  const why = `${resource.managed ? ' blocked' : ' unmanaged'}${resource.failed ? ' failed' : ''}`;
  note(cluster, 'error', 'pcmk__create_graph', `Cannot ${what} ${node.name} because of ${resource.id}:${why} (${key})`);
}
