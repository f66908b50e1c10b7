/** The goal of a command, and whether the cluster has reached it. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { bundleOf, primitivesIn, primitivesOf } from '../../cib/cluster/model/relations.js';
import { Role } from '../../cib/cluster/model/role.js';
import { type Instance, instancesWithin } from '../../cib/cluster/placement/instances.js';
import { promotedOf } from '../../cib/cluster/placement/services.js';
import { targetRole } from '../../cib/cluster/target-role.js';
import {
  activeInstances,
  activeNodes,
  instancesInService,
  instancesNamed,
  isRunning,
  isSamePlacement,
  type NodesByRole,
  nodesByRole,
  servingNodes,
} from '../services/presence.js';

export interface MoveGoal {
  readonly kind: 'move' | 'ban';
  readonly id: string;
  readonly node: string | undefined;
  readonly before: NodesByRole;
}

export type Goal =
  | { readonly kind: 'start' | 'stop' | 'promote' | 'demote'; readonly id: string }
  | { readonly kind: 'standby'; readonly node: string }
  | MoveGoal;

/** @returns a description of the mismatch, or undefined if the goal is reached */
export function missedGoal(cluster: Cluster, goal: Goal): string | undefined {
  switch (goal.kind) {
    case 'start': {
      const stopped = enabledParts(cluster, goal.id).filter((id) => working(cluster, id).length === 0);
      return stopped.length > 0 ? `${stopped.join(', ')} did not start` : undefined;
    }
    case 'stop': {
      const nodes = activeNodes(cluster, goal.id);
      return nodes.length > 0 ? `${goal.id} did not stop on ${nodes.join(', ')}` : undefined;
    }
    case 'promote':
      return promotedOf(working(cluster, goal.id)).length > 0 ? undefined : `${goal.id} was not promoted`;
    case 'demote':
      return promotedOf(activeInstances(cluster, goal.id)).length > 0 ? `${goal.id} was not demoted` : undefined;
    case 'standby':
      return missedStandby(cluster, goal.node);
    default:
      return missedMove(goal, nodesByRole(cluster, goal.id));
  }
}

const working = (cluster: Cluster, id: string): Instance[] =>
  instancesInService(cluster, id).filter(({ state }) => state === 'active');

/** The ids of the primitives in a resource, up to a member that is disabled on its own. */
export function enabledParts(cluster: Cluster, id: string): string[] {
  const [resource] = instancesNamed(cluster, id);
  if (!resource) return [];
  if (bundleOf(resource)) return [resource.xml.child('primitive')?.id ?? id];
  const primitives = primitivesIn([resource]);
  const disabled = primitives.findIndex((each) => targetRole(each) === Role.stopped);
  return [...new Set(primitives.slice(0, disabled > 0 ? disabled : undefined).flatMap(({ xml }) => xml.id ?? []))];
}

/** Reports the resources still active on a standby node, except those configured as unmanaged. */
function missedStandby(cluster: Cluster, node: string): string | undefined {
  const left = primitivesOf(cluster)
    .filter(({ managed, blocked, failed }) => managed || (blocked && failed))
    .filter((primitive) => instancesWithin(primitive).some((each) => each.node === node));
  return left.length > 0 ? `${left.map(({ xml }) => xml.id).join(', ')} did not stop on ${node}` : undefined;
}

function missedMove({ kind, id, node, before }: MoveGoal, after: NodesByRole): string | undefined {
  const serving = servingNodes(after);
  const place = `${id} is ${after.promoted.length > 0 ? 'promoted' : 'running'} on ${serving.join(', ') || 'no node'}`;
  const isThere = (name: string): boolean => serving.some((each) => each.toLowerCase() === name.toLowerCase());
  if (kind === 'ban' && (node === undefined ? servingNodes(before) : [node]).some(isThere)) return place;
  if (servingNodes(before).length === 0) return undefined;
  if (serving.length === 0) return isRunning(after) ? `${id} is promoted on no node` : place;
  if (kind === 'ban') return undefined;
  return (node === undefined ? isSamePlacement(before, after) : !isThere(node)) ? place : undefined;
}
