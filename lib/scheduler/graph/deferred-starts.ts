/**
 * While a resource has no history, a stopped one may get its capacity, or a place that a colocation otherwise rules out.
 * Once the probe has found the resource, one of them would have to stop. So a start or promotion waits for the probes
 * of the resources that its placement depends on. A recovery does not wait.
 */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';
import { within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { groupBy } from '../../../cib/order/lists.js';
import { activates, awaitActions, interrupts, mayChangePlan, ownerOf, withAnnouncement } from './deferral.js';
import { urgentActions, withColocated } from './urgency.js';

export function deferStarts(cluster: Cluster, { synapses }: Graph): void {
  if (!cluster.safeguards || !synapses.some(({ action }) => activates(action))) return;
  const probes = synapses.filter(mayChangePlan).map(({ action }) => action);
  if (probes.length === 0) return;
  const leaders = leadersOf(cluster);
  const leaderOf = (action: Action): Resource => leaders.get(ownerOf(action)) as Resource;
  const urgent = urgentActions(cluster, synapses, (action) => activates(action) || interrupts(action));
  const actions = synapses.map(({ action }) => action);
  const starts = groupBy(
    actions.filter((action) => activates(action) && !urgent.has(action)),
    leaderOf,
  );
  const ids = new Map(synapses.map(({ action, id }) => [action, id]));
  for (const [leader, linked] of groupBy(probes, leaderOf)) {
    const probed = new Set(linked.map(ownerOf));
    // A resource's own probes precede its start anyway.
    const own = (starts.get(leader) ?? []).filter((start) => probed.size > 1 || !probed.has(ownerOf(start)));
    const deferred = [...new Set(own.flatMap(withAnnouncement))].filter((action) => !urgent.has(action));
    const waiting = deferred.flatMap((action) => synapses[ids.get(action) ?? -1] ?? []);
    if (waiting.length > 0) awaitActions(cluster, synapses, `probes_complete_${leader.id}`, linked, waiting);
  }
}

/** Resources that colocations or capacity link, directly or not, map to the same one of them. */
export function leadersOf({ resources, options }: Cluster): Map<Resource, Resource> {
  const leaders = new Map<Resource, Resource>();
  const link = (first: readonly Resource[]): void => {
    for (const resource of withColocated(first, Number.NEGATIVE_INFINITY)) leaders.set(resource, first[0] as Resource);
  };
  if (options.placementStrategy !== 'default') link(resources.filter(needsCapacity));
  for (const resource of resources) if (!leaders.has(resource)) link([resource]);
  return leaders;
}

const needsCapacity = (resource: Resource): boolean =>
  [...within(resource)].some(({ utilization }) => utilization.size > 0);
