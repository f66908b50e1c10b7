import { OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { RequiredAction } from '../../../cib/cluster/model/required-action.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { orderActions } from '../orderings/order.js';
import { clearFailures } from './clear.js';
import { resourceAction, stopAction } from './create.js';
import { fenceAction } from './fence.js';

/** Creates the actions that unpacking has queued. */
export function createRequiredActions(cluster: Cluster): void {
  if (cluster.requiredActions.length === 0) return;
  for (const required of cluster.requiredActions.splice(0)) perform(cluster, required);
}

function perform(cluster: Cluster, required: RequiredAction): void {
  const { kind, node } = required;
  switch (kind) {
    case 'stop': {
      const stop = stopAction(required.resource, node, false);
      stop.optional ||= required.optional;
      stop.runnable = required.runnable;
      break;
    }
    case 'demote':
      resourceAction(required.resource, 'demote', node, false).runnable = required.runnable;
      break;
    case 'fence':
      fenceAction(node, cluster, { optional: true, reason: required.reason, priorityDelay: required.priorityDelay });
      break;
    case 'recurring':
      resourceAction(required.resource, required.task, node, true, { intervalMs: required.intervalMs });
      break;
    case 'clear history':
      resourceAction(required.resource, 'lrm_delete', node, false);
      break;
    case 'clear failures': {
      const clear = clearFailures(required.resource, node, required.reason);
      const remote = required.afterFencing ? findNode(cluster, required.resource.id) : undefined;
      if (remote) orderActions(fenceAction(remote, cluster, { optional: true }), clear, OrderingFlag.firstImpliesThen);
    }
  }
}
