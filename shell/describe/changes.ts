/** What only a running cluster knows of an object: its last changes, and the last fencing of a node. */
import { ignoreCibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { type CibClient, liveSource } from '../../lib/clients/cib/client.js';
import { isSameName } from '../../lib/clients/membership/registry.js';
import { pastChanges, readJournal, revisionOf } from '../../lib/editing/journal.js';
import type { EventContext } from '../../lib/history/live/access.js';
import { fencingHistory } from '../../lib/history/live/failed-fencing.js';
import type { Description } from './description.js';

export type RecentChange = NonNullable<Description['changes']>[number];

const MAX_CHANGES = 3;
/** Bounds the cost on a cluster with a long history. */
const MAX_SEARCHED = 100;

/** Newest first. Undefined if there is no journal, or the user may not read it. */
export async function recentChanges(
  client: CibClient,
  cib: Element,
  id: string,
  secret?: RegExp,
): Promise<RecentChange[] | undefined> {
  if (!liveSource(client)) return undefined;
  const journal = await readJournal(client, { configuration: true, last: MAX_SEARCHED }, secret, cib).catch(
    ignoreCibError,
  );
  if (!journal) return undefined;
  const changes: RecentChange[] = [];
  for (const { entry } of pastChanges(journal, id)) {
    const { to, time, user, command = entry.client, comment } = entry;
    changes.push({ revision: revisionOf(to), time: new Date(time).toISOString(), user, command, comment });
    if (changes.length === MAX_CHANGES) break;
  }
  return changes;
}

export async function lastFencing(
  context: EventContext,
  { id, kind }: Description,
): Promise<Description['lastFencing']> {
  if (kind !== 'node' || (await context.cib()).backend !== 'live') return undefined;
  const history = await fencingHistory(context).catch(ignoreCibError);
  const last = history?.find(
    ({ target, action, state }) => isSameName(target, id) && action !== 'on' && state === 'success',
  );
  if (!last) return undefined;
  const { completedAt = 0, action, delegate, device } = last;
  return { time: new Date(completedAt).toISOString(), action, delegate, device };
}
