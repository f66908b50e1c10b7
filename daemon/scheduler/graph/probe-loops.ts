/**
 * Stops wait for the probes of related resources, so that nothing is stopped needlessly or out of order. A probe on a
 * remote node waits for the connection, which in turn may have to restart or move after those stops. Pacemaker leaves
 * this loop in the graph, and the cluster never recovers. Here the stops go first. Starts still wait for the probes.
 */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Graph, Synapse } from '../../../cib/cluster/model/graph.js';
import { isRemote } from '../../../cib/cluster/model/node.js';

const isRemoteProbe = ({ task, node, meta }: Action): boolean =>
  task === 'monitor' && node !== undefined && isRemote(node) && Number(meta.get('interval') ?? 0) === 0;

const STOPPING = new Set(['stop', 'stopped', 'demote', 'demoted']);

export function breakProbeLoops({ synapses }: Graph): void {
  if (!synapses.some(({ action }) => isRemoteProbe(action))) return;
  const blocked = blockedByLoops(synapses);
  for (const [stop, synapse] of blocked) {
    if (!STOPPING.has(stop.task)) continue;
    const probes = synapse.inputs.filter((input) => blocked.has(input) && isRemoteProbe(input));
    if (probes.length === 0) continue;
    const looping = new Set(probes.filter((probe) => waitsFor(probe, stop, blocked)));
    for (const relation of stop.before) if (looping.has(relation.action)) relation.inGraph = false;
    synapses[synapse.id] = { ...synapse, inputs: synapse.inputs.filter((input) => !looping.has(input)) };
  }
}

/** The actions that are in a loop, or wait for one. */
function blockedByLoops(synapses: readonly Synapse[]): ReadonlyMap<Action, Synapse> {
  const blocked = new Map(synapses.map((synapse) => [synapse.action, synapse]));
  const missing = new Map<Action, number>();
  const dependants = new Map<Action, Action[]>(synapses.map(({ action }) => [action, []]));
  const ready: Action[] = [];
  for (const { action, inputs } of synapses) {
    const present = inputs.filter((input) => blocked.has(input));
    for (const input of present) dependants.get(input)?.push(action);
    missing.set(action, present.length);
    if (present.length === 0) ready.push(action);
  }
  for (const action of ready) {
    blocked.delete(action);
    for (const next of dependants.get(action) ?? []) {
      const count = (missing.get(next) ?? 0) - 1;
      missing.set(next, count);
      if (count === 0) ready.push(next);
    }
  }
  return blocked;
}

function waitsFor(action: Action, first: Action, blocked: ReadonlyMap<Action, Synapse>): boolean {
  const reached = new Set([action]);
  for (const next of reached) {
    if (next === first) return true;
    for (const input of blocked.get(next)?.inputs ?? []) reached.add(input);
  }
  return false;
}
