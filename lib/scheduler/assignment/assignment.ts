/**
 * Where everything will be (Pacemaker's `assign` methods). In: what is active where, and constraints.
 * Out: of each primitive the node it is assigned to, and its next role.
 */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { kindOf } from '../kinds/kind.js';
import { forgetStates } from './nodes.js';
import { recordCapacities } from './score-output.js';
import { sortByUrgency } from './sort-resources.js';

/** Colocations that follow from what resources are: groups, containers and what they launch, bundles. */
export function colocateParts(cluster: Cluster): void {
  for (const resource of cluster.resources) kindOf(resource).colocateParts(resource);
}

/** Choose a node, and a role, for each resource. */
export function assignResources(cluster: Cluster): void {
  if (cluster.options.placementStrategy !== 'default') sortByUrgency(cluster);
  recordCapacities(cluster, 'Original');
  forgetStates(cluster);
  // Connections first: they decide which remote nodes there will be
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
