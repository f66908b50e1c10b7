/** Pending and in-flight actions. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import { isEndedMonitor } from '../../../cib/cluster/history/running.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { MAX_AWAITED_START_DELAY_MS } from '../../../cib/cluster/waits/operations.js';
import { waitLines, waitSummary } from '../../../cib/cluster/waits/wait.js';
import { waitsOf } from '../../../cib/cluster/waits/waits.js';
import type { Element } from '../../../cib/xml/element.js';
import { waitingText } from '../../os/progress.js';
import { instancesNamed } from './state.js';

/** Whether a scheduled cluster has nothing more to do, and nothing is under way. */
export const isSettled = (cluster: Cluster): boolean => !cluster.actions.some(isPending) && !hasActionInFlight(cluster);

function isPending(action: Action): boolean {
  const { optional, pseudo, runnable, task } = action;
  return !optional && !pseudo && runnable && task.toLowerCase() !== 'notify' && !isPostponed(action);
}

/** Whether an action is a recurring monitor with a long start-delay. Transitions do not wait for those either. */
const isPostponed = ({ meta }: Action): boolean =>
  Number(meta.get('interval')) > 0 && Number(meta.get('start-delay')) > MAX_AWAITED_START_DELAY_MS;

const actionText = ({ id, key, node }: Action): string => `\tAction ${id}: ${key}${node ? `\ton ${node.name}` : ''}`;

export const pendingActions = ({ actions }: Cluster): Action[] => actions.filter(isPending);

export const hasActionInFlight = (cluster: Cluster): boolean => operationsInFlight(cluster).length > 0;

export function operationsInFlight({ cib, actions }: Cluster): Element[] {
  // History names the instances of anonymous clones without their numbers.
  const postponed = new Set(actions.filter(isPostponed).flatMap(({ key }) => [key, key.replace(/:\d+/, '')]));
  return operationsIn(cib).filter((entry) => {
    if (entry.get('rc-code') !== '193') return false;
    if (entry.get('operation') !== 'monitor' || (entry.get('interval') ?? '0') === '0') return true;
    const key = keyOf(entry);
    return key === undefined || !(isEndedMonitor(entry) || postponed.has(key));
  });
}

const operationsIn = (cib: Element): Element[] =>
  [...(cib.child('status')?.walk() ?? [])].filter(({ name }) => name === 'lrm_rsc_op');

/** The number and the DC of an operation's transition. */
export function transitionOf(entry: Element): string {
  const [, number, , dc] = entry.get('transition-key')?.split(':') ?? [];
  return `${number}:${dc}`;
}

/**
 * For a cluster that never becomes idle, such as one with a resource that keeps failing. Transitions run one at a time,
 * and only the first one that the status does not show yet can be older than the first call.
 * @returns a function that tells whether the transition that was running at its first call has ended
 */
export function transitionWatch(): (cluster: Cluster) => boolean {
  const seen = new Set<string>();
  let known: number | undefined;
  return ({ cib }) => {
    // A result that no transition asked for has the number -1.
    for (const transition of operationsIn(cib).map(transitionOf)) if (!transition.startsWith('-')) seen.add(transition);
    known ??= seen.size;
    return seen.size >= known + 2;
  };
}

const resourceOf = (entry: Element): string => withoutInstance(entry.parent?.id ?? '');

const partNames = (resource: Resource): string[] => [...within(resource)].map(({ id }) => withoutInstance(id));

/** The recorded operations of a resource and its members. */
export function historyOf(cluster: Cluster, id: string): Element[] {
  const names = new Set(instancesNamed(cluster, id).flatMap(partNames));
  return operationsIn(cluster.cib).filter((entry) => names.has(resourceOf(entry)));
}

/**
 * The given resources that have a scheduled or running action other than a monitor or the deletion of history.
 * A pending stop replaces the record of the start, so such a resource can look stopped before it is.
 */
export function busyAmong(cluster: Cluster, ids: readonly string[]): string[] {
  const scheduled = cluster.actions.filter(
    (action) => isPending(action) && !['monitor', 'delete'].includes(action.task),
  );
  const running = operationsIn(cluster.cib).filter(
    (entry) => entry.get('rc-code') === '193' && entry.get('operation') !== 'monitor',
  );
  const names = new Set([
    ...scheduled.map(({ resource }) => withoutInstance(resource?.id ?? '')),
    ...running.map(resourceOf),
  ]);
  const all = cluster.resources.flatMap((top) => [...within(top)]);
  const busy = new Set(all.filter((each) => partNames(each).some((name) => names.has(name))).map(({ xml }) => xml.id));
  return ids.filter((id) => busy.has(id));
}

const keyOf = (entry: Element): string | undefined => entry.get('operation_key');

/** Lists the pending actions in reverse order, as Pacemaker does. */
export const pendingLines = ({ actions }: Cluster): string[] => [
  'Pending actions:',
  ...actions.filter(isPending).reverse().map(actionText),
];

export const progressText = (cluster: Cluster, elapsedMs: number, given?: string): string =>
  waitingText(elapsedMs, given ?? awaitedText(cluster) ?? scheduledText(cluster));

/** What the cluster is waiting for, with the way out. */
export function awaitedLines(cluster: Cluster): string[] {
  const waits = waitsOf(cluster, { isLive: true });
  return waits.length > 0 || isSettled(cluster) ? waitLines(waits) : [`Waiting for ${scheduledText(cluster)}`];
}

/** The longest-running operation, or else whatever keeps operations from beginning. */
function awaitedText(cluster: Cluster): string | undefined {
  const waits = waitsOf(cluster);
  const operations = waits.filter(({ kind }) => kind === 'operation');
  // Actions that are runnable need neither quorum nor a pending node.
  const ignored = cluster.actions.some(isPending) ? ['quorum', 'corosync-only'] : [];
  const wait = operations[0] ?? waits.find(({ kind }) => !ignored.includes(kind));
  const more = operations.length > 1 ? ` and ${operations.length - 1} more` : '';
  return wait && `${waitSummary(wait)}${more}${waits.some(({ kind }) => kind === 'load') ? ', throttled' : ''}`;
}

function scheduledText({ actions }: Cluster): string {
  const pending = actions.filter(isPending);
  const action = pending.find(({ task }) => task !== 'monitor') ?? pending[0];
  const example = action && [action.task, action.resource?.id, action.node && `on ${action.node.name}`].filter(Boolean);
  const more = pending.length > 1 ? ` and ${pending.length - 1} more` : '';
  return example ? `${example.join(' ')}${more}` : 'running operations';
}
