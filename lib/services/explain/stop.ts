import { isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { isMultiplyActive } from '../../../cib/cluster/running.js';
import { targetRole } from '../../../cib/cluster/target-role.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';

/**
 * Pacemaker's reason for every stop of an unassigned resource is "node availability", even if all nodes are available.
 * @returns a clause to show instead; undefined for any other reason
 */
export function stopCause(resource: Resource, reason: string | undefined): string | undefined {
  if (reason !== 'node availability') return undefined;
  const [node] = resource.activeNodes;
  if (resource.removed) return 'it is orphaned';
  if (resource.cluster.options.stopAll) return 'stop-all-resources is true';
  if (targetRole(resource) === Role.stopped) return 'target-role is Stopped';
  if (node?.unclean) return `${node.name} is unclean`;
  if (node?.shutdown) return `${node.name} is shutting down`;
  if (node?.standby && !node.pending) return `${node.name} is in standby`;
  const needed = resource.thisWithColocations.find(
    ({ score, primary }) => score >= INFINITY_SCORE && primary.children.length === 0 && !primary.assigned,
  );
  return needed ? `it must run with ${needed.primary.id}` : 'no node is allowed to run it';
}

/** Whether `multiple-active` applies. A live migration is active on two nodes too. */
export const hasExtraCopies = (resource: Resource): boolean =>
  isPrimitive(resource) && !resource.migrationTarget && isMultiplyActive(resource);
