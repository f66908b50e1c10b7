/**
 * A demotion replaces the only entry that shows the parameters with which an instance runs. So its entry keeps the
 * digests of the replaced one, and the scheduler can still tell that a restart or reload is due.
 */
import type { Element } from '../../xml/element.js';
import type { Node } from '../model/node.js';
import type { Resource } from '../model/resource.js';
import { calculateDigests } from '../operations/digest.js';
import { Execution, Exit } from './operation.js';

/**
 * `TASK;KEY`: the operation that the digests are from, and the transition key of the demotion. The CIB merges later
 * results into the same entry, so the key shows whether the attribute still applies.
 */
const DIGESTS_FROM = 'digests-from';
const DIGESTS = ['op-digest', 'op-restart-digest', 'op-force-restart', 'op-secure-digest', 'op-secure-params'];

/**
 * Meta-attribute of a `migrate_from` whose resource has yet to be reloaded. Its entry then gets an `op-digest` that
 * matches no parameters.
 */
export const RELOAD_DUE = 'reload_due';

/** The non-recurring operations whose digests show the parameters of a running resource. */
export const DIGEST_TASKS = /^(?:monitor|start|promote|migrate_from)$/i;

/** Pending or successful. The digests of a failure must show the parameters that failed. */
function isSoundDemotion(entry: Element): boolean {
  if (entry.get('operation') !== 'demote') return false;
  const status = Number(entry.get('op-status'));
  return status === Execution.pending || (status === Execution.done && Number(entry.get('rc-code')) === Exit.ok);
}

/** The operation whose parameters an entry's digests cover. */
export function digestTask(entry: Element): string {
  const own = entry.get('operation') ?? '';
  if (!isSoundDemotion(entry) || !entry.has('op-digest')) return own;
  const [task, key] = entry.get(DIGESTS_FROM)?.split(';') ?? [];
  return task && key === entry.get('transition-key') ? task : own;
}

/**
 * The operation to compare an entry with. Kept digests that equal those of a start are current, even if their own
 * operation has gained parameters since, such as `trace_ra`.
 */
export function comparedTask(resource: Resource, node: Node, entry: Element): string {
  const task = digestTask(entry);
  const isDigestOf = (other: string): boolean =>
    calculateDigests(resource, node, { task: other, intervalMs: 0 }).all === entry.get('op-digest');
  if (task !== (entry.get('operation') ?? '')) return isDigestOf('start') ? 'start' : task;
  // Pacemaker's entry has the digests of the demotion itself, which show at least the changes since then.
  return isSoundDemotion(entry) && entry.has('op-digest') && !isDigestOf('demote') ? 'start' : task;
}

/** If `entry` is a demotion, gives it the digests of the entry that it replaces. */
export function keepDigests(entry: Element, replaced: Element | undefined): void {
  if (!isSoundDemotion(entry) || !replaced?.has('op-digest') || !DIGEST_TASKS.test(digestTask(replaced))) return;
  entry.set(DIGESTS_FROM, `${digestTask(replaced)};${entry.get('transition-key')}`);
  for (const name of DIGESTS) {
    const value = replaced.get(name);
    if (value === undefined) entry.unset(name);
    else entry.set(name, value);
  }
}

/**
 * Like `keepDigests`, if only the CIB has the replaced entry. The CIB merges the demotion into that entry, so its
 * digests stay if the demotion has none.
 */
export function leaveDigests(entry: Element): void {
  if (!isSoundDemotion(entry)) return;
  entry.set(DIGESTS_FROM, `promote;${entry.get('transition-key')}`);
  for (const name of DIGESTS) entry.unset(name);
}
