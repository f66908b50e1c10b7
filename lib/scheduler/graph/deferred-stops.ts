/**
 * A resource without history counts as stopped, as after a cleanup. So the transition restarts its dependants, may move
 * others, and stops its base without it. Those stops wait for its probes: one that finds the resource aborts the
 * transition. Pacemaker lets only some of them wait.
 */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph, Synapse } from '../../../cib/cluster/model/graph.js';
import { mayFindActive } from '../../../cib/cluster/placement/probes.js';
import { addTo } from '../../../cib/order/lists.js';
import { awaitActions, interrupts, mayChangePlan, withAnnouncement } from './deferral.js';
import { addInputs } from './inputs.js';
import { basesOfProbes, effectsOfProbes } from './probe-effects.js';
import { urgentActions } from './urgency.js';

export function deferStops(cluster: Cluster, { synapses }: Graph): void {
  const stops = synapses.map(({ action }) => action).filter((action) => interrupts(action) && !action.pseudo);
  if (!cluster.safeguards || stops.length === 0) return;
  const due = synapses.flatMap((synapse) => (!synapse.action.begun && mayChangePlan(synapse) ? synapse.action : []));
  const running = synapses.flatMap(({ action }) => (action.begun && mayFindActive(action) ? action : []));
  if (due.length + running.length === 0) return;
  const urgent = urgentActions(cluster, synapses, interrupts);
  const needless = stops.filter((stop) => !urgent.has(stop));

  // Those with a cause of their own wait only for what may have to stop first. A running probe can be slow, so it
  // holds only what it can affect.
  const guards = new Map<Action, Action[]>();
  const basesOf = basesOfProbes(cluster);
  for (const probe of urgent.size > 0 ? due : [])
    for (const stop of basesOf(probe)) if (urgent.has(stop)) addTo(guards, stop, probe);
  if (running.length > 0) {
    const effectsOf = effectsOfProbes(cluster, needless);
    for (const probe of running)
      for (const stop of [...basesOf(probe), ...effectsOf(probe)]) addTo(guards, stop, probe);
  }
  for (const synapse of synapses) {
    const probes = synapse.action.pseudo ? undefined : guards.get(synapse.action);
    if (probes) addInputs(synapses, synapse, new Set(probes));
  }

  if (due.length === 0 || needless.length === 0) return;
  const deferred = new Set(needless.flatMap(withAnnouncement));
  const isDeferred = ({ action }: Synapse): boolean => deferred.has(action) && !urgent.has(action);
  awaitActions(cluster, synapses, 'probes_complete', due, synapses.filter(isDeferred));
}
