import { droppedChangeId, resolveRequest } from '../../../cib/document/dropped.js';
import { readPatchset } from '../../../cib/patch/patchset.js';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { LiveClient } from '../../../daemon/clients/cib/client.js';
import { writeChange } from '../workspace/commit.js';
import { droppedChanges } from './dropped.js';
import { revisionOf } from './past.js';

/**
 * Apply a change again: the dropped one with this revision if there is one, else the oldest in the history.
 * @throws CibError `ENXIO` if this node does not have it
 */
export async function redoChange(client: LiveClient, revision: string): Promise<void> {
  const apply = (patch: string) => writeChange(client, readPatchset(parseXml(patch)), () => []);
  const notices = (await droppedChanges(client)).filter((change) => change.revision === revision);
  if (notices.length === 0) {
    const entry = (await client.history({})).find(({ to }) => revisionOf(to) === revision);
    if (!entry) throw new CibError('ENXIO', `revision ${revision} not found in the history`);
    return apply(entry.patch);
  }
  for (const { to, time, patch } of await client.history({ dropped: true })) {
    const id = droppedChangeId(revisionOf(to), time);
    if (!notices.some((notice) => notice.id === id)) continue;
    await apply(patch);
    await client.call(resolveRequest([id], 'redone'));
    return;
  }
  throw new CibError('ENXIO', `Dropped change ${revision} is stored on ${notices[0]?.node}: run this command there`);
}
