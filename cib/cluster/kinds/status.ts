/** Queries on the current state of a resource of any kind. */
import type { Node } from '../model/node.js';
import type { Bundle, Replica, Resource } from '../model/resource.js';
import { Role } from '../model/role.js';

/** Whether all of a resource (or any of it) is active somewhere. */
export function isActive(resource: Resource, all: boolean): boolean {
  switch (resource.kind) {
    case 'primitive':
      return resource.activeNodes.some((node) => node.unclean || node.online || !resource.managed);
    case 'group':
    case 'clone': {
      const active = (child: Resource): boolean => isActive(child, all);
      return all ? resource.children.every(active) : resource.children.some(active);
    }
    case 'bundle':
      for (const part of replicaParts(resource)) if (isActive(part, all) !== all) return !all;
      return all;
  }
}

/** The highest role among a resource's descendants. */
export function currentRole(resource: Resource): Role {
  if (resource.kind === 'primitive') return resource.role;
  let highest: Role = Role.unknown;
  if (resource.kind === 'bundle') return highest;
  for (const child of resource.children) {
    const role = currentRole(child);
    if (role > highest) highest = role;
  }
  return highest;
}

/** Where a resource is active: a representative node, and the counts of all nodes and of clean nodes. */
export interface ActiveNodes {
  readonly node: Node | undefined;
  readonly all: number;
  readonly clean: number;
}

export function whereActive(resource: Resource): ActiveNodes {
  if (resource.kind !== 'bundle') return countActive(resource, resource.activeNodes);
  const active = resource.replicas
    .map(({ container }) => container)
    .filter(({ activeNodes }) => activeNodes.length > 0);
  const [only, ...others] = active;
  if (!only) return { node: undefined, all: 0, clean: 0 };
  if (others.length === 0) return whereActive(only);
  return countActive(resource, new Set(active.flatMap(({ activeNodes }) => activeNodes)));
}

/**
 * The representative is the source of a partial migration. Otherwise it is the first clean online node if the resource
 * does not require fencing, or else the first node.
 */
function countActive(resource: Resource, nodes: Iterable<Node>): ActiveNodes {
  let node: Node | undefined;
  let all = 0;
  let clean = 0;
  const needsFencing = resource.requires === 'fencing' || resource.requires === 'unfencing';
  for (const each of nodes) {
    const isHealthy = each.online && !each.unclean;
    all++;
    if (isHealthy) clean++;
    if (resource.migrationSource) {
      if (each === resource.migrationSource) node = each;
    } else if (!needsFencing && isHealthy && (!node?.online || node.unclean)) node = each;
    node ??= each;
  }
  return { node, all, clean };
}

/** How many instances of a resource may be active on one node. */
export function maxPerNode(resource: Resource): number {
  switch (resource.kind) {
    case 'clone':
      return resource.cloneNodeMax;
    case 'bundle':
      return resource.replicasPerHost;
    default:
      return 1;
  }
}

/** Primitives inside a resource, in the order in which they are counted; removed and stopped ones too. */
export function* primitivesIn(resource: Resource): IterableIterator<Resource> {
  if (resource.kind === 'primitive') yield resource;
  else
    for (const part of resource.kind === 'bundle' ? replicaParts(resource) : resource.children)
      yield* primitivesIn(part);
}

/** The resources that the replicas of a bundle are made of. */
export function* replicaParts({ replicas }: Bundle): IterableIterator<Resource> {
  for (const replica of replicas) yield* partsOf(replica);
}

/** The resources that one replica is made of. */
export const partsOf = ({ ip, child, container, remote }: Replica): Resource[] =>
  [ip, child, container, remote].filter((part) => part !== undefined);
