import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { withinAll } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { addTo } from '../../cib/order/lists.js';
import { memoized } from '../../cib/order/memo.js';

/**
 * An id or history id always matches. `anonymous` also matches anonymous instances without `:N`, and `basename` all
 * instances.
 */
export type Match = 'history' | 'anonymous' | 'basename';

/** The first resource, in configuration order, that matches a name. */
export const lookup = (cluster: Cluster, id: string, match: Match): Resource | undefined =>
  indexOf(cluster)
    .get(withoutInstance(id))
    ?.find((resource) => isNamed(resource, id, match));

/** A selection can name every resource, so each cluster is indexed once. */
const indexOf = memoized(({ resources }: Cluster): ReadonlyMap<string, readonly Resource[]> => {
  const index = new Map<string, Resource[]>();
  for (const resource of withinAll(resources)) {
    const { id, historyId = id } = resource;
    for (const key of new Set([id, historyId].map(withoutInstance))) addTo(index, key, resource);
  }
  return index;
});

function isNamed(resource: Resource, id: string, match: Match): boolean {
  if (resource.id === id || resource.historyId === id) return true;
  const bare = match === 'basename' || (match === 'anonymous' && !resource.unique);
  return bare && withoutInstance(resource.id) === id;
}
