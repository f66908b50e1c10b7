import type { Cluster } from './cluster.js';
import type { Node } from './node.js';
import type { Bundle, Clone, Group, Primitive, Resource } from './resource.js';

/** The top-level ancestor, excluding a bundle. */
export function topResource(resource: Resource): Resource {
  let top = resource;
  while (top.parent && top.parent.kind !== 'bundle') top = top.parent;
  return top;
}

/** The top-level ancestor, including a bundle. */
export function outermost(resource: Resource): Resource {
  let top = resource;
  while (top.parent) top = top.parent;
  return top;
}

export function* withAncestors(resource: Resource): IterableIterator<Resource> {
  for (let up: Resource | undefined = resource; up; up = up.parent) yield up;
}

export const isPrimitive = (resource: Resource | undefined): resource is Primitive => resource?.kind === 'primitive';

export const isGroup = (resource: Resource | undefined): resource is Group => resource?.kind === 'group';

export const isClone = (resource: Resource | undefined): resource is Clone => resource?.kind === 'clone';

export const isAnonymousClone = (resource: Resource | undefined): resource is Clone =>
  isClone(resource) && !resource.unique;

/** Whether a resource is made of instances: a clone's, or the replicas of a bundle. */
export const isCollective = ({ kind }: Resource): boolean => kind === 'clone' || kind === 'bundle';

/** Instances of a clone; containers of a bundle. */
export const instancesOf = (resource: Resource): readonly Resource[] =>
  resource.kind === 'bundle' ? resource.replicas.map(({ container }) => container) : resource.children;

/** The group that a resource is a member of. */
export const groupOf = ({ parent }: Resource): Group | undefined => (isGroup(parent) ? parent : undefined);

/** The clone that a resource is, or is inside of. */
export function cloneOf(resource: Resource): Clone | undefined {
  const top = topResource(resource);
  return isClone(top) ? top : undefined;
}

/** The bundle that a resource is, or is inside of. */
export function bundleOf(resource: Resource): Bundle | undefined {
  const top = outermost(resource);
  return top.kind === 'bundle' ? top : undefined;
}

/** The bundled instance that a replica's container runs. */
export const contentOf = (container: Resource): Resource | undefined =>
  bundleOf(container)?.replicas.find((replica) => replica.container === container)?.child;

/** A guest node's connection has a container, such as a virtual machine. */
export const isGuest = (node: Node): node is Node & { remote: Resource & { container: Resource } } =>
  node.kind !== 'cluster' && node.remote?.container !== undefined;

/** A remote node proper: reached through a connection resource that has no container. */
export const isRemoteNode = (node: Node | undefined): boolean =>
  node !== undefined && node.kind !== 'cluster' && node.remote?.container === undefined;

/** The id for display: without `:N` for instances of anonymous clones. */
export const printableId = (resource: Resource): string =>
  resource.unique ? resource.id : (resource.xml.id ?? resource.id);

/** A resource and its descendants, in pre-order. */
export function* within(resource: Resource): IterableIterator<Resource> {
  yield resource;
  for (const child of resource.children) yield* within(child);
}

export const withinAll = (resources: readonly Resource[]): Resource[] => resources.flatMap((each) => [...within(each)]);

/** Every primitive of a cluster, with each instance of a clone. */
export const primitivesOf = ({ resources }: Cluster): Primitive[] => primitivesIn(resources);

export function primitivesIn(resources: readonly Resource[]): Primitive[] {
  const found: Primitive[] = [];
  const visit = (resource: Resource): void => {
    if (isPrimitive(resource)) found.push(resource);
    else resource.children.forEach(visit);
  };
  resources.forEach(visit);
  return found;
}
