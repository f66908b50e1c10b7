/**
 * Compares the pending actions of a lab copy and its original. They can differ because the copy's operation history
 * begins with probes.
 */
import { changesRole } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { type Fault, matchesOperation } from '../../agents/stand-ins/model.js';
import { recordedId } from '../../scenarios/observed/resources.js';

function pendingActions(cluster: Cluster, faults: readonly Fault[]): Set<string> {
  const operations = primitivesOf(cluster)
    .filter(({ removed }) => !removed)
    .flatMap((primitive) =>
      primitive.actions.flatMap(({ task: action, node, runnable, optional, pseudo }) =>
        node && runnable && !optional && !pseudo && changesRole(action)
          ? { resource: recordedId(primitive), action, node: node.name }
          : [],
      ),
    )
    // The copy learns of a missing agent only from a failed start.
    .filter((operation) => !faults.some((fault) => matchesOperation(fault, operation)));
  return new Set(operations.map(({ resource, action, node }) => `${action} of ${resource} on ${node}`));
}

/**
 * Both clusters must already be scheduled.
 * @returns the first difference, worded like `CopyPlan.lostState`
 */
export function pendingDifference(original: Cluster, copy: Cluster, faults: readonly Fault[]): string | undefined {
  const expected = pendingActions(original, faults);
  const actual = pendingActions(copy, faults);
  const missing = [...expected].find((action) => !actual.has(action));
  const extra = [...actual].find((action) => !expected.has(action));
  return missing ? `the pending ${missing}` : extra && `the state that prevents the ${extra}`;
}
