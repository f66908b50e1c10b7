import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';

/**
 * An id or history id always matches. `anonymous` also matches anonymous instances without `:N`, and `basename` all
 * instances.
 */
export type Match = 'history' | 'anonymous' | 'basename';

/** The first resource, in configuration order, that matches a name. */
export const lookup = (cluster: Cluster, id: string, match: Match): Resource | undefined =>
  cluster.resources.flatMap((top) => [...within(top)]).find((resource) => isNamed(resource, id, match));

function isNamed(resource: Resource, id: string, match: Match): boolean {
  if (resource.id === id || resource.historyId === id) return true;
  const bare = match === 'basename' || (match === 'anonymous' && !resource.unique);
  return bare && withoutInstance(resource.id) === id;
}
