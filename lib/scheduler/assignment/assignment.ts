/**
 * Resource assignment (Pacemaker's `assign` methods). Uses the current state and the constraints
 * to choose the node and next role of each primitive.
 */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { kindOf } from '../kinds/kind.js';
import { invalidateNodeStates } from './nodes.js';
import { recordCapacities } from './score-output.js';
import { sortForAssignment } from './sort-resources.js';

/** Adds the implicit colocations of groups, containers and bundles. */
export function colocateParts(cluster: Cluster): void {
  for (const resource of cluster.resources) kindOf(resource).colocateParts(resource);
}

/** Choose a node, and a role, for each resource. */
export function assignResources(cluster: Cluster): void {
  if (cluster.options.placementStrategy !== 'default') sortForAssignment(cluster);
  recordCapacities(cluster, 'Original');
  invalidateNodeStates(cluster);
  // Connections go first, because they determine which remote nodes are available.
  if (cluster.haveRemoteNodes) {
    for (const resource of [...cluster.resources]) {
      if (resource.isRemoteConnection) kindOf(resource).assign(resource, resource.migrationTarget, true);
    }
  }
  for (const resource of [...cluster.resources]) {
    cluster.run.beforeAssignment?.(resource);
    if (!resource.isRemoteConnection) kindOf(resource).assign(resource, undefined, true);
  }
  recordCapacities(cluster, 'Remaining');
}
