import type { Element } from '../xml/element.js';
import { findResource, register } from './find.js';
import { configError } from './log.js';
import type { Cluster } from './model/cluster.js';
import { isRemote } from './model/node.js';
import type { Resource } from './model/resource.js';
import { applyStartupFencing, findNode } from './nodes.js';
import { unpackResource } from './resource.js';

const SOURCE = 'unpack_resources';

/**
 * Unpacks all resources and sorts them by priority.
 * @param connections the implicit connection resources of guest nodes
 */
export function unpackResources(cluster: Cluster, section: Element | undefined, connections: readonly Element[]): void {
  for (const element of [...(section?.elements() ?? []), ...connections]) {
    const { id, name } = element;
    if (!id) {
      configError(cluster, SOURCE, `Ignoring <${name}> resource without ID`, { code: 'resource-ignored' });
    } else if (name === 'template') {
      if (!cluster.templates.has(id)) cluster.templates.set(id, { id, members: [] });
    } else {
      const resource = unpackResource(cluster, element);
      if (resource) {
        cluster.resources.push(resource);
        register(cluster, resource);
      } else {
        configError(cluster, SOURCE, `Ignoring <${name}> resource '${id}' because configuration is invalid`, {
          code: 'resource-ignored',
          id,
        });
      }
    }
  }
  for (const resource of cluster.resources) {
    findContainer(resource);
    if (!cluster.run.locationOnly) linkRemoteNode(resource);
  }
  cluster.resources.sort((a, b) => b.priority - a.priority);
  if (!cluster.run.locationOnly && cluster.options.fencingEnabled && !cluster.haveFencing) {
    configError(cluster, SOURCE, NEEDS_FENCING, { code: 'fence-device-missing' });
  }
}

/** The error for a cluster that has fencing enabled but no fence device. */
const NEEDS_FENCING =
  'Resource start-up disabled since no fencing resources have been defined. Either configure some or disable fencing with the fencing-enabled option. NOTE: Clusters with shared data need fencing to ensure data integrity.';

function findContainer(resource: Resource): void {
  if (resource.children.length > 0) {
    for (const child of resource.children) findContainer(child);
    return;
  }
  const id = resource.meta.get('container');
  if (id === undefined || id === resource.id) return;
  const container = findResource(resource.cluster, id);
  if (container) contain(container, resource);
  else
    configError(resource.cluster, 'unpack_launcher', `Resource ${resource.id}: Unknown container ${id}`, {
      code: 'reference-missing',
      id: resource.xml.id,
      word: id,
    });
}

/** Links a resource to its container, unless that would create a cycle. */
export function contain(container: Resource, resource: Resource): void {
  for (let at: Resource | undefined = container; at; at = at.container) if (at === resource) return;
  resource.container = container;
  container.contained.push(resource);
  const node = resource.isRemoteConnection ? findNode(resource.cluster, resource.id) : undefined;
  if (node && node.remote === resource && isRemote(node)) node.kind = 'guest';
}

/** Links a remote node to its connection resource. */
export function linkRemoteNode(connection: Resource): void {
  if (!connection.isRemoteConnection) return;
  const { cluster } = connection;
  const node = findNode(cluster, connection.id);
  if (!node) return;
  node.remote = connection;
  // A configured cluster node keeps its kind.
  if (isRemote(node)) node.kind = connection.container ? 'guest' : 'remote';
  if (connection.container) node.attributes.set('#kind', 'container');
  else applyStartupFencing(cluster, node);
}
