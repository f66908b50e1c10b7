/** Finds the revision that a user means. */
import type { JournalEntry } from '../../clients/cib/client.js';
import { clusterEntries, isStatusChange } from './gaps.js';
import { type Journal, notInHistory, revisionIn, revisionOf } from './past.js';

/** `admin_epoch.epoch.num_updates`, of which only the epoch is required. */
const REVISION = /^(?:(\d+)\.)?(\d+)(?:\.\d+)?$/;

export const isRevision = (text: string): boolean => REVISION.test(text);

/**
 * The revision in the journal that has the same configuration. Status updates raise the last number, so the CIB
 * rarely shows a revision exactly as the journal has it.
 * @throws CibError `ENXIO` if the journal does not reach back to it
 */
export function knownRevision({ cib, entries }: Journal, text: string): string {
  const [first] = entries;
  const known = [
    ...(first ? [revisionOf(first.from)] : []),
    ...clusterEntries(entries).map(({ to }) => revisionOf(to)),
    revisionIn(cib),
  ];
  const [, adminEpoch = cib.get('admin_epoch') ?? '0', epoch] = REVISION.exec(text) ?? [];
  const among = (revisions: readonly string[]): string | undefined =>
    revisions.includes(text) ? text : revisions.find((each) => each.startsWith(`${adminEpoch}.${epoch}.`));
  const found = among(known) ?? among(entries.map(({ to }) => revisionOf(to)));
  if (found === undefined) throw notInHistory(text, entries);
  return found;
}

/**
 * The last change of the configuration up to a time.
 * @param time milliseconds since 1970
 * @returns undefined if the journal begins later
 */
export const changeAsOf = ({ entries }: Journal, time: number): JournalEntry | undefined =>
  entries.findLast((entry) => entry.time <= time && !isStatusChange(entry));
