/** The interlock's last refusal on each node, kept in a transient node attribute for the status displays. */
import type { Element } from '../xml/element.js';
import { noticeTime } from './notices.js';

export const REFUSAL_ATTRIBUTE = '#interlock-refusal';

export interface Refusal {
  readonly action: string;
  readonly resource: string;
  /** Node names. */
  readonly target: string;
  readonly holders: readonly string[];
}

export function describeRefusal({ action, resource, target, holders }: Refusal): string {
  const role = action === 'promote' ? 'promoted' : 'active';
  return `${action} of ${resource} on ${target}: it may still be ${role} on ${holders.join(', ')}`;
}

/** @param now milliseconds since 1970 */
export const refusalValue = (refusal: Refusal, now: number): string => `${noticeTime(now)} ${describeRefusal(refusal)}`;

/** @param states `node_state` elements */
export function refusalWarnings(states: readonly Element[]): string[] {
  return states.flatMap((state) => {
    const pairs = [...(state.child('transient_attributes')?.walk() ?? [])];
    const value = pairs.find((pair) => pair.get('name') === REFUSAL_ATTRIBUTE)?.get('value');
    if (!value) return [];
    const [time, ...words] = value.split(' ');
    const command = `attrd_updater --node ${state.get('uname')} --name '${REFUSAL_ATTRIBUTE}' --delete`;
    return [`At ${time} the interlock refused the ${words.join(' ')}`, `To clear this notice, run: ${command}`];
  });
}
