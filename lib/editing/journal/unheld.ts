import { holdsIn, isRemovalHold, tokenOf, withoutEndedHolds } from '../../../cib/merge/holds.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { JournalEntry } from '../../clients/cib/client.js';
import { type Journal, patched, versionsAround } from './past.js';

/**
 * Like `versionsAround`, but `before` lacks the holds that the change ended. In a journal of 0.9.0, the hold of a
 * removal may also have dropped constraints and reordered groups, so its whole write is reverted.
 */
export function unheldVersionsAround(journal: Journal, entry: JournalEntry): Record<'before' | 'after', Element> {
  const { before, after } = versionsAround(journal, entry);
  const ended = new Set(holdsIn(before).filter(isRemovalHold).map(tokenOf));
  for (const pair of holdsIn(after)) ended.delete(tokenOf(pair));
  let cib = before;
  for (const { from, patch, undo } of journal.entries.slice(0, journal.entries.indexOf(entry)).toReversed()) {
    const token = `removal-${from.epoch}`;
    if (undo === undefined || !patch.includes(token) || !ended.delete(token)) continue;
    cib = tryOrUndefined(() => patched(cib, undo)) ?? cib;
  }
  return { before: withoutEndedHolds(cib, after), after };
}
