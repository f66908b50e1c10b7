/**
 * A shutdown waits for the probes on its node, because they may find resources that must stop. A promotion waits for
 * the probes of all instances, which may find a primary. A guest whose container counts as stopped is fenced without a
 * stop, so that waits for the container's probes. Pacemaker has none of these orderings.
 */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { isRecurring } from '../orderings/remote.js';
import { addInputs } from './inputs.js';

type Inputs = ReadonlyMap<Action, readonly Action[]>;

export const isProbe = (action: Action): boolean => action.task === 'monitor' && !isRecurring(action);
const nodeScope = ({ node }: Action): string => `node ${node?.id}`;
const resourceScope = (resource: Resource | undefined): string => `resource ${withoutInstance(resource?.id ?? '')}`;

function guardedScope(action: Action): string | undefined {
  if (action.task === 'do_shutdown') return nodeScope(action);
  const container = action.task === 'stonith' && action.pseudo ? action.node?.remote?.container : undefined;
  if (container?.activeNodes.length === 0) return resourceScope(container);
  return action.task === 'promote' && !action.pseudo ? resourceScope(action.resource) : undefined;
}

export function addProbeGuards(cluster: Cluster, { synapses }: Graph): void {
  if (!cluster.safeguards || !synapses.some(({ action }) => guardedScope(action))) return;
  const probes = probesByScope(synapses.map(({ action }) => action));
  const inputs = new Map(synapses.map(({ action, inputs }) => [action, inputs]));
  for (const synapse of synapses) {
    const { action } = synapse;
    const guards = new Set(probes.get(guardedScope(action))?.filter((probe) => canPrecede(probe, action, inputs)));
    if (guards.size === 0) continue;
    inputs.set(action, addInputs(synapses, synapse, guards));
  }
}

/**
 * A migration's remote target is fenced if its connection is not active and cannot start. A probe may yet find that
 * connection, which aborts the transition. The source waits too, because its fencing erases the record of the migration.
 */
export function probeBeforeFencingTargets({ nodes }: Cluster, { synapses }: Graph): void {
  for (const target of nodes) {
    const { remote, unclean, seen, arriving } = target;
    if (!remote || remote.container || !unclean || seen) continue;
    const sources = [...arriving.values()].flat().filter((source) => source.unclean || source.remoteReset);
    if (sources.length === 0) continue;
    // Only probes without inputs qualify, so that the fencing waits for nothing else.
    const ready = synapses.filter(({ inputs }) => inputs.length === 0).map(({ action }) => action);
    const guards = new Set(ready.filter((action) => action.resource === remote && isProbe(action)));
    for (const synapse of synapses) {
      const { task, node } = synapse.action;
      if (task === 'stonith' && node && [target, ...sources].includes(node)) addInputs(synapses, synapse, guards);
    }
  }
}

function probesByScope(actions: readonly Action[]): ReadonlyMap<string | undefined, readonly Action[]> {
  const probes = new Map<string, Action[]>();
  for (const action of actions) {
    if (!isProbe(action)) continue;
    for (const scope of [nodeScope(action), resourceScope(action.resource)]) {
      const scopeProbes = probes.get(scope);
      if (scopeProbes) scopeProbes.push(action);
      else probes.set(scope, [action]);
    }
  }
  return probes;
}

/** False if the probe waits for the action, or for one that is not in the graph. */
function canPrecede(probe: Action, action: Action, inputs: Inputs): boolean {
  const awaited = new Set([probe]);
  for (const next of awaited) {
    const before = inputs.get(next);
    if (next === action || !before) return false;
    for (const input of before) awaited.add(input);
  }
  return true;
}
