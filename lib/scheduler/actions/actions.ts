/**
 * The actions that lead from where resources are to where they are assigned. In: assignments. Out:
 * actions on the cluster and its resources, not yet in order; some of them only mark points of the transition.
 */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { compareDigests } from '../../../cib/cluster/operations/digest.js';
import { kindOf } from '../kinds/kind.js';
import { checkActive } from './changes.js';
import { clearFailures, clearFailuresOfRemoved } from './clear.js';
import { scheduleProbes } from './probe.js';

/** Make the actions that lead to where resources were assigned. */
export function createActions(cluster: Cluster): void {
  checkParameters(cluster);
  if (cluster.options.startupProbes) scheduleProbes(cluster);
  if (cluster.options.stopRemovedResources) clearFailuresOfRemoved(cluster);
  for (const resource of cluster.resources) kindOf(resource).createActions(resource);
}

/** Compare parameters that depend on where a container is to run, now that this is decided. */
export function checkParameters(cluster: Cluster): void {
  for (const { resource, node, operation, isActive } of cluster.parameterChecks.splice(0).reverse()) {
    if (isActive) checkActive(resource, node, operation);
    else {
      const { verdict } = compareDigests(resource, node, operation);
      if (verdict !== 'match' && verdict !== 'unknown') {
        clearFailures(resource, node, 'resource parameters have changed');
      }
    }
  }
}
