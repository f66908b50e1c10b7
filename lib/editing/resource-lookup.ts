import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Resource } from '../../cib/cluster/model/resource.js';

/**
 * An id or history id always matches. `anonymous` also matches anonymous instances without `:N`, and `basename` all
 * instances.
 */
export type Match = 'history' | 'anonymous' | 'basename';

/** The first resource, in configuration order, that matches a name. */
export const lookup = (cluster: Cluster, id: string, match: Match): Resource | undefined =>
  search(cluster.resources, id, match);

function search(resources: readonly Resource[], id: string, match: Match): Resource | undefined {
  for (const resource of resources) {
    if (isNamed(resource, id, match)) return resource;
    const inside = search(resource.children, id, match);
    if (inside) return inside;
  }
  return undefined;
}

function isNamed(resource: Resource, id: string, match: Match): boolean {
  if (resource.id === id || resource.historyId === id) return true;
  const bare = match === 'basename' || (match === 'anonymous' && !resource.unique);
  return bare && withoutInstance(resource.id) === id;
}
