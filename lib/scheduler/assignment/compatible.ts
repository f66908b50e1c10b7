import { currentRole } from '../../../cib/cluster/kinds/status.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Clone, Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { kindOf } from '../kinds/kind.js';
import { attributeClass, attributeClasses } from './attribute.js';
import { assignedNode, currentNode } from './destination.js';
import { bestCandidate } from './nodes.js';

/** Criteria for a compatible instance. */
export interface InstanceCriteria {
  /** `Role.unknown` matches any role. */
  readonly role: Role;
  /** Compare the current node and role instead of the assigned ones. */
  readonly current: boolean;
  /** Match nodes by this attribute instead of by identity. */
  readonly attribute?: string;
}

/** Whether an instance is, or will be, on a node in a role. */
export function matches(instance: Resource, node: Node, { role, current, attribute }: InstanceCriteria): boolean {
  const kind = kindOf(instance);
  if (role !== Role.unknown && role !== (current ? currentRole(instance) : kind.nextRole(instance))) return false;
  if (isBlocked(instance)) return false;
  const where = whereIs(instance, { current });
  if (!where) return false;
  if (attribute === undefined) return where === node;
  const classes = attributeClasses(instance.cluster, attribute);
  return attributeClass(where, classes, instance) === attributeClass(node, classes, instance);
}

/** Whether a resource, or anything inside it, is blocked. */
export const isBlocked = (resource: Resource): boolean => resource.blocked || resource.children.some(isBlocked);

/**
 * The clone instance or bundle container on a resource's node. If the resource has no node,
 * the instance on its best allowed node that has one.
 */
export function compatibleInstance(
  resource: Resource,
  instances: readonly Resource[],
  match: InstanceCriteria,
): Resource | undefined {
  const node = whereIs(resource, match);
  if (node) return instances.find((instance) => matches(instance, node, match));
  const { cluster, candidates } = resource;
  const instanceOn = (on: Node) => instances.find((instance) => matches(instance, on, match));
  // Instances usually occupy few nodes, so filter by those first.
  const occupied = match.attribute === undefined ? new Set(instances.map((each) => whereIs(each, match))) : undefined;
  const best = bestCandidate(cluster, candidates, undefined, (each) => {
    return occupied?.has(each) !== false && instanceOn(each) !== undefined;
  });
  return best && instanceOn(best.node);
}

const whereIs = (resource: Resource, { current }: Pick<InstanceCriteria, 'current'>): Node | undefined =>
  current ? currentNode(resource) : assignedNode(resource);

/** An index of instances by node, regardless of role, for interleaving large clones. */
export class InstancesByNode {
  private readonly byNode = new Map<Node, Resource>();

  constructor(
    private readonly instances: readonly Resource[],
    private readonly match: Pick<InstanceCriteria, 'current'>,
  ) {
    for (const instance of instances) {
      const node = whereIs(instance, match);
      if (node && !isBlocked(instance) && !this.byNode.has(node)) this.byNode.set(node, instance);
    }
  }

  /** As `compatibleInstance`. */
  compatibleWith(resource: Resource): Resource | undefined {
    const node = whereIs(resource, this.match);
    const found = node && this.byNode.get(node);
    if (node && (!found || whereIs(found, this.match) === node)) return found;
    // The indexed instance has since been unassigned.
    if (node) return compatibleInstance(resource, this.instances, { role: Role.unknown, ...this.match });
    const { cluster, candidates } = resource;
    const best = bestCandidate(cluster, candidates, undefined, (each) => this.byNode.has(each));
    return best && this.byNode.get(best.node);
  }
}

interface CacheEntry {
  /** The value of `cluster.placements` when this was cached. */
  readonly at: number;
  readonly byNode: InstancesByNode;
}

const known = new WeakMap<Resource, CacheEntry>();

/** A cached index of an assigned clone's instances. */
export function placedInstances(clone: Clone): InstancesByNode {
  const { placements } = clone.cluster;
  let found = known.get(clone);
  if (found?.at !== placements) {
    found = { at: placements, byNode: new InstancesByNode(clone.children, { current: false }) };
    known.set(clone, found);
  }
  return found.byNode;
}
