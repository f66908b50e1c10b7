import { note } from '../../../cib/cluster/log.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import { bundleOf, isClone, isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';

/** The completion action of each task of a collective resource. */
const COMPLETION_BY_TASK = new Map([
  ['start', 'running'],
  ['stop', 'stopped'],
  ['promote', 'promoted'],
  ['demote', 'demoted'],
]);
const COMPLETION_TASKS = new Set(COMPLETION_BY_TASK.values());
/** Tasks without a completion action. */
const WITHOUT_COMPLETION = new Set(['monitor', 'do_shutdown', 'stonith']);

/**
 * The completion action for an action of a group, clone or bundle, or its final notification
 * if `notify` is on. Other actions are returned unchanged.
 */
export function completionAction(action: Action, resource: Resource): Action {
  if (isPrimitive(resource) || action.intervalMs > 0 || action.key.includes('notify')) return action;
  const done = COMPLETION_BY_TASK.get(action.task) ?? (COMPLETION_TASKS.has(action.task) ? action.task : undefined);
  if (done === undefined) {
    if (WITHOUT_COMPLETION.has(action.task)) return action;
    note(resource.cluster, 'error', 'action_uuid_for_ordering', `Unknown action '${action.task}' in ordering`);
    return action;
  }
  const notifies = resource.notify && (isClone(resource) || bundleOf(resource) !== undefined);
  const key = notifies ? `confirmed-post_notify_${done}` : done;
  const found = resource.actionsByTask.get(key)?.at(-1);
  if (found) return found;
  const text = `Not remapping ${action.key} to ${resource.id}_${key}_0 because ${resource.id} does not have remapped action`;
  note(resource.cluster, 'warning', 'action_for_ordering', text);
  return action;
}
