import { isNamed, nameOf, resolveRequest } from '../../../cib/document/dropped.js';
import { parseRenames } from '../../../cib/merge/recorded.js';
import { readPatchset } from '../../../cib/patch/patchset.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { type CibClient, type JournalEntry, liveSource } from '../../clients/cib/client.js';
import { changeSecrets, readSecrets } from '../../clients/cib/secrets.js';
import type { CommitEdits, Edits } from '../workspace/merge.js';
import { writeChange } from '../workspace/write.js';
import { droppedChanges, storedEntry } from './dropped.js';
import { isStatusChange } from './gaps.js';
import { entryOf, type Journal, notInHistory, patched, readJournal, revisionOf } from './past.js';
import { refuseSecret } from './undo.js';
import { unheldVersionsAround } from './unheld.js';

export interface SecretOptions {
  /** Replace a value that is newer than the dropped one, and send it without encryption. */
  readonly isForced?: boolean;
  /** Is called before a secret is set, which has no plan. It returns false to leave the secret alone. */
  admit?(): boolean;
}

/**
 * Reapply the change with this revision. A dropped change takes precedence over the oldest match in the history.
 * @throws CibError `ENXIO` if this node does not have it
 */
export async function redoChange(
  client: CibClient,
  revision: string,
  commit: CommitEdits,
  options: SecretOptions = {},
): Promise<void> {
  const journal = await readJournal(client);
  const announced = (await droppedChanges(client)).filter((change) => isNamed(change, revision));
  const notices = announced.filter(({ scope }) => !scope);
  if (notices.length === 0 && announced[0] && !entryOf(journal.entries, revision))
    throw new CibError(
      'EINVAL',
      `${revision} is a whole dropped configuration: run 'crm cib restore ${nameOf(announced[0])}'`,
    );
  if (notices.length === 0) {
    const entry = journal.entries.find(({ to }) => revisionOf(to) === revision);
    if (!entry) throw notInHistory(revision, journal.entries);
    refuseSecret(entry, revision);
    if (isStatusChange(entry)) await writeChange(client, readPatchset(parseXml(entry.patch)), () => []);
    else await commit(redoEdits(journal, entry));
    return;
  }
  const entry = await storedEntry(client, notices);
  if (entry.secrets) await redoSecrets(client, entry, options);
  else {
    refuseSecret(entry, revision);
    await commit(droppedEdits(journal, entry));
  }
  await client.call(resolveRequest([entry.id], 'redone'));
}

/** The CIB manager has kept the values, and no client sees them. */
async function redoSecrets(
  client: CibClient,
  { secrets = [], time }: JournalEntry,
  { isForced = false, admit }: SecretOptions,
): Promise<void> {
  const stored = (await readSecrets(liveSource(client) ?? client, { step: 'list' })).secrets ?? [];
  for (const { resource, name } of isForced ? [] : secrets)
    if (stored.some((each) => each.resource === resource && each.name === name && each.time > time))
      throw new CibError(
        'EEXIST',
        `The secret ${name} of ${resource} has got a newer value; use --force to replace it`,
      );
  if (admit?.() === false) return;
  for (const secret of secrets) await changeSecrets(client, { step: 'set', ...secret, droppedAt: time, isForced });
}

function redoEdits(journal: Journal, entry: JournalEntry): Edits {
  if (entry.undo === undefined) return { base: journal.cib, cib: patched(journal.cib, entry.patch) };
  const { before, after } = unheldVersionsAround(journal, entry);
  return { base: before, cib: after, renames: parseRenames(entry.renames) };
}

/** A dropped change's base configuration is gone, so rebuild it from the old values in the undo data. */
function droppedEdits({ cib: current }: Journal, { patch, undo }: JournalEntry): Edits {
  const withCurrentRoot = (cib: Element): Element => new Element('cib', [...current.flat], cib.elements());
  const cib = patched(current, patch);
  return { base: undo === undefined ? current : withCurrentRoot(patched(cib, undo)), cib: withCurrentRoot(cib) };
}
