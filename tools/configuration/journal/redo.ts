import { droppedChangeId, resolveRequest } from '../../../cib/document/dropped.js';
import { applyPatch } from '../../../cib/patch/apply.js';
import { readPatchset } from '../../../cib/patch/patchset.js';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { JournalEntry, LiveClient } from '../../../daemon/clients/cib/client.js';
import { type CommitRequest, commitReviewed } from '../commit/commit.js';
import type { Edits } from '../commit/conflicts.js';
import { writeChange } from '../workspace/commit.js';
import { droppedChanges } from './dropped.js';
import { isOfStatus, type Journal, notInHistory, readJournal, revisionOf, versionsAround } from './past.js';
import { isStatusChange } from './undo.js';

/**
 * Apply a change again: the dropped one with this revision if there is one, else the oldest in the history.
 * @throws CibError `ENXIO` if this node does not have it
 */
export async function redoChange(client: LiveClient, revision: string, request: CommitRequest): Promise<void> {
  const journal = await readJournal(client);
  const notices = (await droppedChanges(client)).filter((change) => change.revision === revision);
  if (notices.length === 0) {
    const entry = journal.entries.find(({ to }) => revisionOf(to) === revision);
    if (!entry) throw notInHistory(revision);
    if (isStatusChange(entry)) await writeChange(client, readPatchset(parseXml(entry.patch)), () => []);
    else await commitReviewed(client, redoEdits(journal, entry), request);
    return;
  }
  for (const entry of await client.history({ dropped: true })) {
    const id = droppedChangeId(revisionOf(entry.to), entry.time);
    if (!notices.some((notice) => notice.id === id)) continue;
    await commitReviewed(client, redoEdits(journal, entry), request);
    await client.call(resolveRequest([id], 'redone'));
    return;
  }
  throw new CibError('ENXIO', `Dropped change ${revision} is stored on ${notices[0]?.node}: run this command there`);
}

/** Without the configuration that a change was made to, only its patchset is left to apply. */
function redoEdits(journal: Journal, { to, time, patch }: JournalEntry): Edits {
  const entry = journal.entries.find((each) => each.time === time && revisionOf(each.to) === revisionOf(to));
  if (entry?.undo !== undefined) {
    const { before, after } = versionsAround(journal, entry);
    return { base: before, cib: after };
  }
  const changes = readPatchset(parseXml(patch)).changes.filter((change) => !isOfStatus(change));
  return { base: journal.cib, cib: applyPatch(journal.cib.clone(), { changes }) };
}
