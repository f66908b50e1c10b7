import { note } from '../../../cib/cluster/log.js';
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { formatInterval } from '../../../cib/time/interval.js';
import { addOrdering } from '../orderings/order.js';
import { resourceAction } from './create.js';
import { unfenceAgain } from './unfence.js';

/** Turns the action of a recurring operation into its cancellation. */
export function cancelAction(resource: Resource, task: string, intervalMs: number, node: Node | undefined): Action {
  const cancel = resourceAction(resource, 'cancel', node, false, { name: task, intervalMs });
  cancel.task = 'cancel';
  cancel.cancelTask = task;
  cancel.setMeta('operation', task);
  cancel.setMeta('interval', String(intervalMs));
  return cancel;
}

/** Cancels a recurring operation that the history shows as active. */
export function scheduleCancel(
  resource: Resource,
  callId: string | undefined,
  task: string,
  intervalMs: number,
  node: Node,
  reason: string,
): void {
  const { cluster, id } = resource;
  const text = `Recurring ${formatInterval(intervalMs)}-interval ${task} for ${id} will be stopped on ${node.name}: ${reason}`;
  note(cluster, 'info', 'pcmk__schedule_cancel', text);
  const cancel = cancelAction(resource, task, intervalMs, node);
  if (callId !== undefined) cancel.setMeta('call-id', callId);
  addOrdering(cluster, { resource, task: 'stop' }, cancel, OrderingFlag.ordered);
}

/** Reschedules a recurring operation whose parameters have changed. */
export function reschedule(resource: Resource, task: string, intervalMs: number, node: Node): void {
  unfenceAgain(resource, node, 'Device parameters changed (reschedule)');
  resourceAction(resource, task, node, true, { intervalMs }).reschedule = true;
}
