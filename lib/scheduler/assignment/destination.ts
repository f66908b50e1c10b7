import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { kindOf } from '../kinds/kind.js';

/** The assigned node of a resource and its descendants; undefined unless there is exactly one. */
export function assignedNode(resource: Resource): Node | undefined {
  if (resource.children.length === 0) return resource.assigned;
  const nodes = assignedNodes(resource);
  return nodes.length === 1 ? nodes[0] : undefined;
}

/** The assigned nodes of a resource and its descendants. */
export function assignedNodes(resource: Resource): Node[] {
  const found: Node[] = [];
  addAssigned(resource, found);
  return found;
}

function addAssigned(resource: Resource, found: Node[]): void {
  for (const child of resource.children) addAssigned(child, found);
  const { assigned } = resource;
  if (resource.children.length === 0 && assigned && !found.includes(assigned)) found.push(assigned);
}

/** The active node of a resource and its descendants; undefined unless there is exactly one. */
export function currentNode(resource: Resource): Node | undefined {
  const found: Node[] = [];
  addCurrent(resource, found);
  return found.length === 1 ? found[0] : undefined;
}

function addCurrent(resource: Resource, found: Node[]): void {
  for (const child of resource.children) addCurrent(child, found);
  if (resource.children.length > 0) return;
  for (const node of resource.activeNodes) if (!found.includes(node)) found.push(node);
}

/** The node's score at assignment, taken from the first assigned descendant. */
export function assignedScore(resource: Resource): number {
  for (const child of resource.children) {
    const score = child.children.length > 0 || child.assigned ? assignedScore(child) : undefined;
    if (score !== undefined) return score;
  }
  return resource.assignedScore;
}

/** The highest next role among a resource's children. */
export function highestNextRole({ children }: Resource): Role {
  let highest: Role = Role.unknown;
  for (const child of children) {
    const role = kindOf(child).nextRole(child);
    if (role > highest) highest = role;
  }
  return highest;
}
