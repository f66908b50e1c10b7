import { withoutEndedHolds } from '../../../cib/merge/holds.js';
import { invertRenames, parseRenames } from '../../../cib/merge/recorded.js';
import { readPatchset } from '../../../cib/patch/patchset.js';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { CibClient, JournalEntry } from '../../clients/cib/client.js';
import { type CommitRequest, commitReviewed } from '../commit/reviewed.js';
import type { Edits } from '../workspace/merge.js';
import { Conflicting } from '../workspace/merge-conflict.js';
import { writeChange } from '../workspace/write.js';
import { isStatusChange } from './gaps.js';
import { entryOf, type Journal, lastGap, notInHistory, readJournal, versionsAround } from './past.js';

/**
 * The edits that revert the configuration change that led to a revision.
 * @throws CibError `ENXIO` if there is no such revision
 */
export function undoEdits(journal: Journal, revision: string): Edits {
  const entry = undoable(journal, revision);
  const { before, after } = versionsAround(journal, entry);
  return {
    base: after,
    cib: withoutEndedHolds(before, after),
    renames: invertRenames(parseRenames(entry.renames)),
    purpose: 'undo',
  };
}

/** @throws CibError unless the journal can revert the change that led to a revision */
export function undoable({ entries }: Journal, revision: string): JournalEntry {
  const entry = entryOf(entries, revision);
  if (!entry) throw notInHistory(revision, entries);
  if (entry.undo === undefined)
    throw new CibError('ENOTSUP', `the history has no undo data for ${revision}`, {}, lastGap(entries));
  return entry;
}

/**
 * Revert the change that led to a revision; later ones stay.
 * @throws CibError `old_data` if a later change conflicts with that, `ENXIO` if there is no such revision
 */
export async function undoChange(client: CibClient, revision: string, request: CommitRequest): Promise<void> {
  const journal = await readJournal(client);
  const entry = undoable(journal, revision);
  if (isStatusChange(entry)) {
    const later = journal.entries.slice(journal.entries.indexOf(entry) + 1);
    const patches = later.map(({ patch }) => readPatchset(parseXml(patch)));
    await writeChange(client, readPatchset(parseXml(entry.undo as string)), () => patches);
  } else if (!(await commitReviewed(client, undoEdits(journal, revision), request)) && !request.prefer) {
    throw new Conflicting(`conflict with a concurrent CIB change: later changes have already reverted ${revision}`);
  }
}
