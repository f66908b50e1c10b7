import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { withinAll } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';

/**
 * An id or history id always matches. `anonymous` also matches anonymous instances without `:N`, and `basename` all
 * instances.
 */
export type Match = 'history' | 'anonymous' | 'basename';

/** The first resource, in configuration order, that matches a name. */
export const lookup = (cluster: Cluster, id: string, match: Match): Resource | undefined =>
  namesakes(cluster, id).find((resource) => isNamed(resource, id, match));

/** A selection can name every resource, so each cluster is indexed once. */
const indexes = new WeakMap<Cluster, ReadonlyMap<string, readonly Resource[]>>();

/** The resources that have a name in any of its forms, in configuration order. */
export function namesakes(cluster: Cluster, name: string): readonly Resource[] {
  const known = indexes.get(cluster);
  if (known) return known.get(withoutInstance(name)) ?? [];
  const index = new Map<string, Resource[]>();
  for (const resource of withinAll(cluster.resources)) {
    const { id, historyId = id, xml } = resource;
    for (const key of new Set([id, historyId, xml.id ?? id].map(withoutInstance)))
      index.set(key, [...(index.get(key) ?? []), resource]);
  }
  indexes.set(cluster, index);
  return namesakes(cluster, name);
}

function isNamed(resource: Resource, id: string, match: Match): boolean {
  if (resource.id === id || resource.historyId === id) return true;
  const bare = match === 'basename' || (match === 'anonymous' && !resource.unique);
  return bare && withoutInstance(resource.id) === id;
}
