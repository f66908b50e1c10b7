import type { Cluster } from './model/cluster.js';
import type { Resource } from './model/resource.js';

/** Indexes a resource and its descendants by id. */
export function register(cluster: Cluster, resource: Resource): void {
  if (!cluster.resourcesById.has(resource.id)) cluster.resourcesById.set(resource.id, resource);
  for (const child of resource.children) register(cluster, child);
}

/** Sets the id under which the history lists a resource. */
export function renameInHistory(cluster: Cluster, resource: Resource, name: string | undefined): void {
  const { historyId } = resource;
  if (historyId !== undefined) cluster.resourcesByHistoryId.get(historyId)?.delete(resource);
  resource.historyId = name;
  if (name === undefined) return;
  const named = cluster.resourcesByHistoryId.get(name) ?? new Set();
  cluster.resourcesByHistoryId.set(name, named.add(resource));
}

/** Finds a resource by id or history id. Configured resources take precedence over removed ones. */
export function findResource(cluster: Cluster, id: string): Resource | undefined {
  const byId = cluster.resourcesById.get(id);
  if (byId && !byId.removed) return byId;
  const named = [...(cluster.resourcesByHistoryId.get(id) ?? [])];
  return named.find(({ removed }) => !removed) ?? byId ?? named[0];
}

/** An id without the `:N` of an instance. */
export const withoutInstance = (id: string): string => id.replace(/:\d+$/, '');

/** The name in logs and records. Anonymous instances share it, since each scheduler run numbers them anew. */
export const recordedId = ({ id, unique }: Resource): string => (unique ? id : withoutInstance(id));
