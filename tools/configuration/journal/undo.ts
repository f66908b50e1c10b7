import { readPatchset } from '../../../cib/patch/patchset.js';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { CibClient, LiveClient } from '../../../daemon/clients/cib/client.js';
import { writeChange } from '../workspace/commit.js';
import { revisionOf } from './past.js';

/**
 * Take back the change that led to a revision; later ones stay.
 * @param client of the CIB that it is taken back in: the cluster's own, or a copy of it
 * @throws CibError `old_data` if a later change touches the same place, `ENXIO` if there is no such revision
 */
export async function undoChange(journal: LiveClient, revision: string, client: CibClient = journal): Promise<void> {
  const entries = await journal.history({});
  const at = entries.findIndex(({ to }) => revisionOf(to) === revision);
  const entry = entries[at];
  if (!entry) throw new CibError('ENXIO', `revision ${revision} not found in the history`);
  if (entry.undo === undefined) throw new CibError('ENOTSUP', `the history has no undo data for ${revision}`);
  const later = entries.slice(at + 1).map(({ patch }) => readPatchset(parseXml(patch)));
  await writeChange(client, readPatchset(parseXml(entry.undo)), () => later);
}
