import { int } from '../../number/int.js';
import type { Element } from '../../xml/element.js';
import { intervalOf, isFailureEntry, isLastEntry } from './operation.js';

export const timeOf = (entry: Element): number => int(entry.get('last-rc-change'), 0);

/** A recurring monitor stays pending in the history if its first result is a failure, or if another action ends it. */
export function isEndedMonitor(pending: Element): boolean {
  const ends = (entry: Element): boolean => {
    const laterBy = timeOf(entry) - timeOf(pending);
    if (isLastEntry(entry)) return laterBy > 0 || entry.get('operation') === 'stop';
    return isFailureEntry(entry) && (laterBy > 0 || entry.get('transition-key') === pending.get('transition-key'));
  };
  return intervalOf(pending) > 0 && pending.parent?.elements().some(ends) === true;
}
