/**
 * A resource without history counts as stopped, as after a cleanup. So the transition restarts its dependants, and may
 * move others. Those stops wait for its probes: one that finds the resource aborts the transition. Pacemaker lets only
 * some of them wait. Stops that have a cause of their own do not wait.
 */
import { awaitedOperations } from '../../../cib/cluster/history/in-flight.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';
import { awaitActions, interrupts, mayChangePlan, overlaps, withAnnouncement } from './deferral.js';
import { urgentActions } from './urgency.js';

export function deferStops(cluster: Cluster, { synapses }: Graph): void {
  if (!cluster.safeguards || !synapses.some(({ action }) => interrupts(action))) return;
  // For a probe in flight, `ties.ts` holds only the stops that it can affect.
  const operations = awaitedOperations(cluster);
  const probes = synapses
    .filter(mayChangePlan)
    .map(({ action }) => action)
    .filter((probe) => !operations.some((operation) => overlaps(operation, probe)));
  if (probes.length === 0) return;
  const urgent = urgentActions(cluster, synapses, interrupts);
  const stops = synapses.filter(({ action }) => interrupts(action) && !action.pseudo && !urgent.has(action));
  if (stops.length === 0) return;
  const deferred = new Set(stops.flatMap(({ action }) => withAnnouncement(action)));
  const waiting = synapses.filter(({ action }) => deferred.has(action) && !urgent.has(action));
  awaitActions(cluster, synapses, 'probes_complete', probes, waiting);
}
