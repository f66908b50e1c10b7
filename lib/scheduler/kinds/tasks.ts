import type { Resource } from '../../../cib/cluster/model/resource.js';

const BEGINNING = new Map([
  ['running', 'start'],
  ['stopped', 'stop'],
  ['promoted', 'promote'],
  ['demoted', 'demote'],
]);

/** Tasks that can be ordered between a collective resource and its children. */
const KNOWN = new Set([
  ...BEGINNING.keys(),
  ...BEGINNING.values(),
  'monitor',
  'notify',
  'notified',
  'do_shutdown',
  'stonith',
]);

/** Maps a parent's task to a child's. Primitives have no completion actions such as `running`. */
export function taskOfPart(part: Resource, task: string): string {
  if (!KNOWN.has(task)) return 'no_action';
  return part.kind === 'primitive' ? (BEGINNING.get(task) ?? task) : task;
}
