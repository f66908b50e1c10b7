/**
 * A monitor that succeeds again ends the recovery from its failure, but the cancellation of that monitor erases its
 * entry. So the `lrm_resource` names that failure. On the failure's own entry, the DC would count the change as a new
 * failure.
 */
import type { Element } from '../../xml/element.js';

export const PASSED_FAILURE = 'passed-failure';

/** Later failures use the same entry. Those of one monitor share a transition key, but differ in time. */
export const failureIdentity = (failure: Element): string =>
  `${failure.get('last-rc-change')};${failure.get('transition-key')}`;

export function hasPassed(entry: Element): boolean {
  const passed = entry.parent?.get(PASSED_FAILURE);
  return passed !== undefined && passed === failureIdentity(entry);
}
