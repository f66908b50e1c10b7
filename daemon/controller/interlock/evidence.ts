/** What an action and its result say of a resource's role. They are judged alone, without the resource history. */
import { Exit } from '../../../cib/cluster/history/operation.js';
import type { ActionResult } from '../../clients/executor/executor.js';
import type { Role } from './holdings.js';

const ROLES: readonly Role[] = ['stopped', 'started', 'promoted'];

export const highest = (...roles: readonly Role[]): Role =>
  ROLES[Math.max(...roles.map((role) => ROLES.indexOf(role)))] as Role;

/** The role that a resource may have as soon as an action begins; undefined if the action activates nothing. */
export function roleEntered(task: string): Role | undefined {
  if (task === 'promote') return 'promoted';
  return task === 'start' || task === 'migrate_from' ? 'started' : undefined;
}

const MONITORED: ReadonlyMap<number, Role> = new Map([
  [Exit.ok, 'started'],
  [Exit.degraded, 'started'],
  [Exit.notRunning, 'stopped'],
  [Exit.runningPromoted, 'promoted'],
  [Exit.degradedPromoted, 'promoted'],
  [Exit.failedPromoted, 'promoted'],
]);

/** The role after a result. A failure leaves it as it was, unless `on-fail=ignore` declares it a success. */
export function roleAfter({ request, status, exitStatus }: ActionResult, before: Role): Role {
  if (status === 'cancelled') return before;
  const { action, interval, parameters } = request;
  const exit = status === 'done' || status === 'error' ? exitStatus : undefined;
  const isIgnored = parameters['CRM_meta_on_fail']?.toLowerCase() === 'ignore';
  const hasSucceeded = exit === Exit.ok || isIgnored;
  switch (action) {
    case 'stop':
      return hasSucceeded || exit === Exit.notRunning ? 'stopped' : before;
    case 'demote':
      if (exit === Exit.notRunning) return 'stopped';
      return hasSucceeded && before === 'promoted' ? 'started' : before;
    case 'monitor': {
      const cannotRunHere = status === 'notInstalled' || exit === Exit.notInstalled || exit === Exit.invalidParameter;
      return MONITORED.get(exit ?? Exit.error) ?? (interval === 0 && (cannotRunHere || isIgnored) ? 'stopped' : before);
    }
    default:
      return highest(before, roleEntered(action) ?? 'stopped');
  }
}
