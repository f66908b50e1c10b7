import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Location } from '../../cib/cluster/model/constraint.js';
import type { Candidate } from '../../cib/cluster/model/node.js';
import { printableId, topResource } from '../../cib/cluster/model/relations.js';
import { includes, type View } from './view.js';

export interface ShownBan {
  readonly location: Location;
  readonly candidate: Candidate;
}

/** The negative location constraints, with one entry for each node. */
export function shownBans(cluster: Cluster, { banPrefix, onlyResources }: View): ShownBan[] {
  return cluster.locations.flatMap((location) => {
    const { id, resource, nodes } = location;
    if (banPrefix !== undefined && !id.startsWith(banPrefix)) return [];
    const named = [resource, topResource(resource)].some((each) => includes(onlyResources, printableId(each)));
    if (!named) return [];
    return nodes.filter(({ score }) => score < 0).map((candidate) => ({ location, candidate }));
  });
}
