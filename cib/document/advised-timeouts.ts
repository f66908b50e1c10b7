/** The timeouts that an agent's metadata advises, as nodes record them in the status section. */

/** The attribute of an `lrm_resource`, such as `start=120000 stop=60000`. */
export const ADVISED_TIMEOUTS = 'advised-timeouts';

/** Milliseconds by action. */
export type AdvisedTimeouts = ReadonlyMap<string, number>;

/** Where the timeout of an operation is configured. A template's operations count as the resource's own. */
export type TimeoutOrigin = 'own' | 'op_defaults' | 'none';

/** The timeout of a stop or demotion can get a node fenced, so `op_defaults` cannot make it shorter than the advice. */
export const takesAdvice = (task: string, origin: TimeoutOrigin): boolean =>
  origin === 'none' || (origin === 'op_defaults' && (task === 'stop' || task === 'demote'));

const TASKS = new Set([
  'start',
  'stop',
  'monitor',
  'promote',
  'demote',
  'migrate_to',
  'migrate_from',
  'reload',
  'notify',
]);
const MAX_TIMEOUT_MS = 2_147_483_647;

const nameOf = (task: string): string => (task === 'reload-agent' ? 'reload' : task);

/** The longest valid timeout of each action that the cluster runs. An agent may advise several, as for its roles. */
export function longestAdvice(timeouts: Iterable<readonly [task: string, ms: number]>): AdvisedTimeouts {
  const longest = new Map<string, number>();
  for (const [task, ms] of timeouts) {
    const name = nameOf(task);
    if (TASKS.has(name) && ms > (longest.get(name) ?? 0)) longest.set(name, Math.min(Math.ceil(ms), MAX_TIMEOUT_MS));
  }
  return longest;
}

/** @returns 0 if there is no advice */
export const adviceFor = (advice: AdvisedTimeouts | undefined, task: string): number => advice?.get(nameOf(task)) ?? 0;

export const adviceText = (advice: AdvisedTimeouts): string =>
  [...advice].map(([task, ms]) => `${task}=${ms}`).join(' ');

export const readAdvice = (text: string): AdvisedTimeouts =>
  longestAdvice([...text.matchAll(/(\S+)=(\d+)/g)].map(([, task = '', ms]) => [task, Number(ms)]));
