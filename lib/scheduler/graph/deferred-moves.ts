/**
 * A remote node is assigned resources as soon as its connection may start, but the node may be off. So nothing healthy
 * is interrupted for an action behind that start until the connection works. Pacemaker delays only some stops.
 */
import { awaitedOperations } from '../../../cib/cluster/history/in-flight.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { awaitActions, interrupts } from './deferral.js';
import { Flow } from './flow.js';
import { recoveryActions, withInputs } from './urgency.js';

const connects = ({ task, resource, pseudo }: Action): boolean =>
  task === 'start' && !pseudo && resource?.isRemoteConnection === true && !resource.container;

export function deferMoves(cluster: Cluster, { synapses }: Graph): void {
  const starts = synapses.map(({ action }) => action).filter(connects);
  if (starts.length === 0 || !synapses.some(({ action }) => interrupts(action))) return;
  const flow = new Flow(synapses);
  const urgent = recoveryActions(synapses);
  const needed = withInputs(synapses, starts);
  const behind = new Set(starts);
  const deferred = new Set<Action>();
  for (const action of behind) {
    for (const next of flow.after(action)) behind.add(next);
    for (const preparation of flow.preparationsOf(action, urgent)) {
      if (needed.has(preparation) || behind.has(preparation)) continue;
      deferred.add(preparation);
      behind.add(preparation);
    }
  }
  const waiting = synapses.filter(({ action }) => deferred.has(action));
  if (waiting.length > 0) awaitActions(cluster, synapses, 'remote_nodes_connected', starts, waiting);
}

/** Nothing runs on a fenced remote node. While an attempt to connect to it lasts, no recovery waits for that node. */
export function passOverFencedRemotes(cluster: Cluster): void {
  for (const { task, resource } of awaitedOperations(cluster)) {
    const node = task === 'start' && resource?.isRemoteConnection ? findNode(cluster, resource.id) : undefined;
    if (node?.kind !== 'remote' || !node.remoteFenced) continue;
    node.standby = true;
    node.probesAllowed = false;
  }
}
