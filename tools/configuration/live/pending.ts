/** What a cluster still has to do. */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Element } from '../../../cib/xml/element.js';

const MAX_AWAITED_START_DELAY_MS = 5 * 60 * 1000;
/** A longer line could wrap, and would then not be replaced. */
const PROGRESS_COLUMNS = 79;

/** Whether a scheduled cluster has nothing more to do, and nothing is under way. */
export const isSettled = (cluster: Cluster): boolean => !cluster.actions.some(isPending) && !isUnderWay(cluster);

function isPending(action: Action): boolean {
  const { optional, pseudo, runnable, task } = action;
  return !optional && !pseudo && runnable && task.toLowerCase() !== 'notify' && !isPostponed(action);
}

/** Transitions do not wait for such a monitor either. */
const isPostponed = ({ meta }: Action): boolean =>
  Number(meta.get('interval')) > 0 && Number(meta.get('start-delay')) > MAX_AWAITED_START_DELAY_MS;

const actionText = ({ id, key, node }: Action): string => `\tAction ${id}: ${key}${node ? `\ton ${node.name}` : ''}`;

/**
 * Whether an operation is under way. A recurring monitor that has failed stays so in the history:
 * nobody waits for it.
 */
export function isUnderWay({ cib, actions }: Cluster): boolean {
  // History names the instances of anonymous clones without their numbers.
  const postponed = new Set(actions.filter(isPostponed).flatMap(({ key }) => [key, key.replace(/:\d+/, '')]));
  const entries = [...(cib.child('status')?.walk() ?? [])].filter(({ name }) => name === 'lrm_rsc_op');
  const failed = new Set(entries.filter(({ id }) => id?.endsWith('_last_failure_0')).map(keyOf));
  return entries.some((entry) => {
    if (entry.get('rc-code') !== '193') return false;
    if (entry.get('operation') !== 'monitor' || (entry.get('interval') ?? '0') === '0') return true;
    const key = keyOf(entry);
    return key === undefined || !(failed.has(key) || postponed.has(key));
  });
}

const keyOf = (entry: Element): string | undefined => entry.get('operation_key');

/** The latest come first, as with Pacemaker. */
export const pendingLines = ({ actions }: Cluster): string[] => [
  'Pending actions:',
  ...actions.filter(isPending).reverse().map(actionText),
];

export function progressText({ actions }: Cluster, elapsedMs: number): string {
  const pending = actions.filter(isPending);
  const shown = pending.find(({ task }) => task !== 'monitor') ?? pending[0];
  const example = shown && [shown.task, shown.resource?.id, shown.node && `on ${shown.node.name}`].filter(Boolean);
  const more = pending.length > 1 ? ` and ${pending.length - 1} more` : '';
  const subject = example ? `${example.join(' ')}${more}` : 'running operations';
  return `Waiting (${Math.floor(elapsedMs / 1000)} s): ${subject}`.slice(0, PROGRESS_COLUMNS);
}
