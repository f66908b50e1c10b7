import { int } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import { intervalOf } from './operation.js';

export const timeOf = (entry: Element): number => int(entry.get('last-rc-change'), 0);

/** A recurring monitor stays pending in the history if its first result is a failure, or if another action ends it. */
export function isEndedMonitor(pending: Element): boolean {
  const ends = (entry: Element): boolean => {
    const laterBy = timeOf(entry) - timeOf(pending);
    if (entry.id?.endsWith('_last_0')) return laterBy > 0 || entry.get('operation') === 'stop';
    const isFailure = entry.id?.endsWith('_last_failure_0') === true;
    return isFailure && (laterBy > 0 || entry.get('transition-key') === pending.get('transition-key'));
  };
  return intervalOf(pending) > 0 && pending.parent?.elements().some(ends) === true;
}
