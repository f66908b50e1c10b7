/** Pending and in-flight actions. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { readEntry } from '../../cib/cluster/history/record.js';
import type { Action } from '../../cib/cluster/model/action.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { mayFindActive } from '../../cib/cluster/placement/probes.js';
import { MAX_AWAITED_START_DELAY_MS, operationWaits, publishedActions } from '../../cib/cluster/waits/operations.js';
import { waitLines, waitSummary } from '../../cib/cluster/waits/wait.js';
import { waitsOf } from '../../cib/cluster/waits/waits.js';
import type { Element } from '../../cib/xml/element.js';
import { waitingText } from '../os/progress.js';
import { partsOf } from './state.js';

/** Whether a scheduled cluster has nothing more to do, and nothing is under way. */
export const isSettled = (cluster: Cluster): boolean =>
  pendingActions(cluster).length === 0 && resourcesInFlight(cluster).length === 0;

/** The actions that are due, also those that wait for an operation in flight. */
export const pendingActions = ({ actions, graph }: Cluster): Action[] =>
  actions.filter((action) => {
    const { optional, pseudo, runnable, task } = action;
    const canRun = runnable || graph?.waiting?.has(action);
    return !optional && !pseudo && canRun && task.toLowerCase() !== 'notify' && !isPostponed(action);
  });

/** Whether an action is a recurring monitor with a long start-delay. Transitions do not wait for those either. */
const isPostponed = ({ meta }: Action): boolean =>
  Number(meta.get('interval')) > 0 && Number(meta.get('start-delay')) > MAX_AWAITED_START_DELAY_MS;

export const subjectOf = ({ resource }: Action): string => withoutInstance(resource?.id ?? '');

const actionText = ({ id, key, node }: Action): string => `\tAction ${id}: ${key}${node ? `\ton ${node.name}` : ''}`;

/** The primitives that have a running action. */
export const resourcesInFlight = (cluster: Cluster): string[] =>
  operationWaits(cluster).flatMap(({ resource }) => resource ?? []);

const operationsIn = (cib: Element): Element[] =>
  [...(cib.child('status')?.walk() ?? [])].filter(({ name }) => name === 'lrm_rsc_op');

/** By then the DC has seen a change, and has published the actions that it began before. */
const PUBLICATION_MS = 8000;

/**
 * For a cluster that does not become idle, because a resource keeps failing or an action is slow. Only the first
 * transition that the status does not show yet can be older than the first call.
 * @returns a function that tells whether the CIB shows the actions that were running at its first call
 */
export function sentActionsWatch(): (cluster: Cluster) => boolean {
  const seen = new Set<string>();
  let known: number | undefined;
  let start: number | undefined;
  return (cluster) => {
    const { cib, run } = cluster;
    start ??= run.now;
    if (run.now - start >= PUBLICATION_MS && publishedActions(cluster).length > 0) return true;
    // A result that no transition asked for has the number -1.
    for (const { transition, term } of operationsIn(cib).map(readEntry))
      if (transition !== -1) seen.add(`${transition}:${term}`);
    known ??= seen.size;
    return seen.size >= known + 2;
  };
}

/** The names under which the history lists a resource and its members. */
export const partNames = (cluster: Cluster, id: string): string[] =>
  partsOf(cluster, [id]).map((part) => withoutInstance(part.id));

/** The recorded operations of a resource and its members. */
export function historyOf(cluster: Cluster, id: string): Element[] {
  const names = new Set(partNames(cluster, id));
  return operationsIn(cluster.cib).filter(({ parent }) => names.has(withoutInstance(parent?.id ?? '')));
}

/**
 * The given resources that have a scheduled or running action other than a recurring monitor or the deletion of history.
 * Such a resource can look stopped, but be active: a probe has no result yet, or a stop has replaced the start's record.
 */
export function busyAmong(cluster: Cluster, ids: readonly string[]): string[] {
  // Pacemaker may never run a probe that this scheduler expects.
  const scheduled = pendingActions(cluster).filter(
    (action) => (cluster.safeguards && mayFindActive(action)) || !['monitor', 'delete'].includes(action.task),
  );
  const running = operationWaits(cluster).filter(({ task = '' }) => !['probe', 'monitor', 'delete'].includes(task));
  const names = new Set([...scheduled.map(subjectOf), ...running.map(({ resource }) => resource)]);
  return ids.filter((id) => partNames(cluster, id).some((name) => names.has(name)));
}

/** Lists the pending actions in reverse order, as Pacemaker does. */
export const pendingLines = (cluster: Cluster): string[] => [
  'Pending actions:',
  ...pendingActions(cluster).reverse().map(actionText),
];

export const progressText = (cluster: Cluster, elapsedMs: number, given?: string): string =>
  waitingText(elapsedMs, given ?? awaitedText(cluster) ?? scheduledText(cluster));

/** What the cluster is waiting for, with the way out. */
export function awaitedLines(cluster: Cluster): string[] {
  const waits = waitsOf(cluster, { isLive: true }).filter(({ kind }) => kind !== 'provisional');
  return waits.length > 0 || isSettled(cluster) ? waitLines(waits) : [`Waiting for ${scheduledText(cluster)}`];
}

/** The longest-running operation, or else whatever keeps operations from beginning. */
function awaitedText(cluster: Cluster): string | undefined {
  const waits = waitsOf(cluster).filter(({ kind }) => kind !== 'hold' && kind !== 'provisional');
  const operations = waits.filter(({ kind }) => kind === 'operation');
  // Actions that are runnable need neither quorum nor a pending node.
  const ignored = pendingActions(cluster).length > 0 ? ['quorum', 'corosync-only'] : [];
  const wait = operations[0] ?? waits.find(({ kind }) => !ignored.includes(kind));
  const more = operations.length > 1 ? ` and ${operations.length - 1} more` : '';
  return wait && `${waitSummary(wait)}${more}${waits.some(({ kind }) => kind === 'load') ? ', throttled' : ''}`;
}

function scheduledText(cluster: Cluster): string {
  const pending = pendingActions(cluster);
  const action = pending.find(({ task }) => task !== 'monitor') ?? pending[0];
  const example = action && [action.task, action.resource?.id, action.node && `on ${action.node.name}`].filter(Boolean);
  const more = pending.length > 1 ? ` and ${pending.length - 1} more` : '';
  return example ? `${example.join(' ')}${more}` : 'running operations';
}
