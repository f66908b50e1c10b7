/** Where resources ran before the restart that is now starting them. See docs/design/holds.md. */
import { epoch, recheckBy } from '../../../cib/cluster/context.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { printableId } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { holdsIn, placeKey, returnOf } from '../../../cib/merge/holds.js';
import { assignedNode } from './destination.js';

const known = new WeakMap<Cluster, ReadonlySet<string>>();

function placesIn(cluster: Cluster): ReadonlySet<string> {
  let places = known.get(cluster);
  if (!places) {
    const returns = holdsIn(cluster.cib).flatMap((pair) => returnOf(pair) ?? []);
    for (const { until } of returns) recheckBy(cluster, until);
    places = new Set(returns.flatMap((each) => (each.until > epoch(cluster) ? each.places : [])));
    known.set(cluster, places);
  }
  return places;
}

/** The allowed nodes on which a stopped resource ran. For an anonymous instance, those of its whole clone. */
export function formerNodes(resource: Resource): Node[] {
  const { cluster, activeNodes, candidates } = resource;
  if (activeNodes.length > 0 || placesIn(cluster).size === 0) return [];
  return candidates.nodes.filter(({ name }) => placesIn(cluster).has(placeKey(printableId(resource), name)));
}

/** Whether an instance is assigned to the node of a former primary. */
export function wasPromoted(instance: Resource): boolean {
  const places = placesIn(instance.cluster);
  const node = places.size > 0 && assignedNode(instance);
  return node ? places.has(placeKey(printableId(instance), node.name, true)) : false;
}
