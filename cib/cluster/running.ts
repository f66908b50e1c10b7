import { INFINITY_SCORE } from '../number/score.js';
import { whereActive } from './kinds/status.js';
import { note } from './log.js';
import { candidatesWith, prefer } from './model/candidates.js';
import type { Node } from './model/node.js';
import { isClone, isGuest, isPrimitive } from './model/relations.js';
import type { Resource } from './model/resource.js';
import { Role } from './model/role.js';

/** Marks a resource and its ancestors as active on a node. */
export function addRunning(resource: Resource, node: Node, failed: boolean): void {
  if (resource.activeNodes.includes(node)) return;
  resource.activeNodes.push(node);
  if (isPrimitive(resource)) {
    node.running.push(resource);
    if (!failed) addPriority(resource, node);
    if (node.maintenance) {
      resource.managed = false;
      resource.maintenance = true;
    }
    if (resource.maintenance && resource.activeNodes.length > 1) leaveGuestAlone(resource);
  }
  if (!resource.managed) {
    note(resource.cluster, 'info', 'native_add_running', `resource ${resource.id} isn't managed`);
    prefer(resource, node, INFINITY_SCORE, { source: 'unmanaged' });
    for (let up = resource.parent; up; up = up.parent) up.activeNodes.push(node);
    return;
  }
  const isMigrating = resource.migrationTarget && resource.activeNodes.length === 2 && resource.cluster.safeguards;
  if (isMultiplyActive(resource) && !isMigrating) applyMultipleActive(resource);
  if (resource.parent) addRunning(resource.parent, node, false);
}

/**
 * Only one host of a migrating container may be in maintenance mode. Pacemaker then still recovers the connection, and
 * assigns resources to a guest that cannot be restarted.
 */
function leaveGuestAlone({ cluster, contained }: Resource): void {
  if (!cluster.safeguards) return;
  for (const connection of contained.filter(({ isRemoteConnection }) => isRemoteConnection)) {
    connection.managed = false;
    connection.maintenance = true;
  }
}

/** Adds a resource's priority to its node, and to a guest node's host, for priority-fencing-delay. */
function addPriority({ priority, role }: Resource, node: Node): void {
  if (priority === 0) return;
  const weight = role === Role.promoted ? priority + 1 : priority;
  node.priority += weight;
  if (isGuest(node)) for (const host of node.remote.container.activeNodes) host.priority += weight;
}

export function isMultiplyActive(resource: Resource): boolean {
  if (!isPrimitive(resource) || resource.activeNodes.length < 2) return false;
  const { all, clean } = whereActive(resource);
  const needsFencing = resource.requires === 'fencing' || resource.requires === 'unfencing';
  return (needsFencing ? all : clean) > 1;
}

function applyMultipleActive(resource: Resource): void {
  if (resource.multipleActive === 'stop_only') {
    resource.candidates = candidatesWith(resource.cluster.nodes, -INFINITY_SCORE);
    resource.cluster.scoreTrace?.forbidEverywhere(resource, { source: 'multiple' });
  } else if (resource.multipleActive === 'block') {
    block(resource);
    const { parent } = resource;
    if (parent && !isClone(parent) && parent.multipleActive === 'block') {
      for (const child of parent.children) block(child);
    }
  }
}

/** Blocks further actions on a resource that cannot be recovered. */
export function block(resource: Resource): void {
  resource.managed = false;
  resource.blocked = true;
}
