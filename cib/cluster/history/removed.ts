import type { Element } from '../../xml/element.js';
import { findResource, register } from '../find.js';
import { isRemoteConnection } from '../implicit.js';
import { forbidEverywhere } from '../model/candidates.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { Resource } from '../model/resource.js';
import { createNode, findNode } from '../nodes.js';
import { unpackResource } from '../resource.js';
import { contain, linkRemoteNode } from '../resources.js';

/** Creates an orphaned resource for a history entry that matches no configured primitive. */
export function removedResource(cluster: Cluster, id: string, entry: Element): Resource | undefined {
  const xml = entry.cloneShallow();
  xml.name = 'primitive';
  xml.set('id', id);
  const resource = unpackResource(cluster, xml);
  if (!resource) return undefined;
  if (isRemoteConnection(xml)) {
    const node: Node = findNode(cluster, id) ?? createNode(cluster, id, id, 'remote');
    linkRemoteNode(resource);
    node.shutdown = true;
    // Its state may be purged already, and it does not await a first contact.
    if (cluster.safeguards && !node.seen) node.unclean = false;
  }
  resource.removedContained = entry.has('container');
  resource.removed = true;
  cluster.resources.push(resource);
  register(cluster, resource);
  if (cluster.options.stopRemovedResources) forbidEverywhere(resource, { source: 'removed' });
  else resource.managed = false;
  return resource;
}

/** Links each removed resource to its container, if that is still configured. */
export function findContainersOfRemoved(cluster: Cluster, entries: Iterable<Element>): void {
  for (const entry of entries) {
    const id = entry.get('container');
    if (id === undefined || entry.id === undefined) continue;
    const container = findResource(cluster, id);
    const resource = findResource(cluster, entry.id);
    if (container && resource?.removedContained && !resource.container) contain(container, resource);
  }
}
