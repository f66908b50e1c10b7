import type { Resource } from '../../../cib/cluster/model/resource.js';

const TASK_BY_COMPLETION = new Map([
  ['running', 'start'],
  ['stopped', 'stop'],
  ['promoted', 'promote'],
  ['demoted', 'demote'],
]);

/** Tasks that can be ordered between a collective resource and its children. */
const ORDERABLE_TASKS = new Set([
  ...TASK_BY_COMPLETION.keys(),
  ...TASK_BY_COMPLETION.values(),
  'monitor',
  'notify',
  'notified',
  'do_shutdown',
  'stonith',
]);

/** Maps a parent's task to a child's. Primitives have no completion actions such as `running`. */
export function taskOfChild(part: Resource, task: string): string {
  if (!ORDERABLE_TASKS.has(task)) return 'no_action';
  return part.kind === 'primitive' ? (TASK_BY_COMPLETION.get(task) ?? task) : task;
}
