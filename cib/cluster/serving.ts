/** Which of two nodes provides the services, and so should survive a split. */
import type { Node } from './model/node.js';
import { bundleOf, cloneOf } from './model/relations.js';
import type { Resource } from './model/resource.js';
import { Role } from './model/role.js';

/** Whether clients lose it with its node. Other instances of a clone run on the peer. */
const serves = (resource: Resource): boolean =>
  resource.role === Role.promoted ||
  !(resource.fenceDevice || resource.isRemoteConnection || cloneOf(resource) || bundleOf(resource)?.child?.promotable);

/** Whether a cluster node runs services, and no other does. A guest's resources count for its host. */
export function servesAlone(node: Node): boolean {
  const isServing = ({ running }: Node): boolean =>
    running.some((resource) => serves(resource) || resource.contained.some(hasServingGuest));
  const nodes = node.running[0]?.cluster.nodes ?? [];
  return isServing(node) && !nodes.some((other) => other !== node && other.kind === 'cluster' && isServing(other));
}

const hasServingGuest = ({ cluster, id, isRemoteConnection }: Resource): boolean =>
  isRemoteConnection && cluster.nodesByName.get(id)?.running.some(serves) === true;
