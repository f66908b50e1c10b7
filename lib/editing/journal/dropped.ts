/** The notices that `crm cib dismiss` resolves: changes that merges dropped, and rollbacks that failed. */
import {
  DROPPED_CHANGE,
  type DroppedChange,
  droppedChangeId,
  resolveRequest,
  unresolvedChanges,
} from '../../../cib/document/dropped.js';
import {
  dismissFailuresRequest,
  FAILED_ROLLBACK,
  type FailedRollback,
  unresolvedFailures,
} from '../../../cib/document/trial.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { type CibClient, type JournalEntry, liveSource } from '../../clients/cib/client.js';
import { findReadable } from '../../clients/cib/find.js';
import { revisionOf } from './past.js';

const notices = (client: CibClient, name: string): Promise<Element[]> => findReadable(client, `/cib/status/${name}`);

/** Changes that merges have dropped and that are neither redone nor dismissed. */
export const droppedChanges = async (client: CibClient): Promise<DroppedChange[]> =>
  unresolvedChanges(await notices(client, DROPPED_CHANGE));

/** The stored entry of one of these notices. @throws CibError `ENXIO` if only another node has it */
export async function storedEntry(
  client: CibClient,
  announced: readonly DroppedChange[],
): Promise<JournalEntry & { id: string }> {
  for (const entry of (await liveSource(client)?.history({ dropped: true })) ?? []) {
    const id = droppedChangeId(revisionOf(entry.to), entry.time);
    if (announced.some((notice) => notice.id === id)) return { ...entry, id };
  }
  const { scope = 'change', revision, node } = announced[0] as DroppedChange;
  throw new CibError('ENXIO', `Dropped ${scope} ${revision} is stored on ${node}: run this command there`);
}

export interface DroppedConfiguration {
  readonly cib: Element;
  /** Remove its notices from the status. */
  markRestored(): Promise<unknown>;
}

/** The whole configuration with this revision that a merge has dropped, if the status announces one. */
export async function droppedConfiguration(
  client: CibClient,
  revision: string,
): Promise<DroppedConfiguration | undefined> {
  const announced = (await droppedChanges(client)).filter((notice) => notice.scope && notice.revision === revision);
  if (announced.length === 0) return undefined;
  const { id, configuration = '' } = await storedEntry(client, announced);
  return { cib: parseXml(configuration), markRestored: () => client.call(resolveRequest([id], 'restored')) };
}

/** The failed rollbacks that have not been dismissed. */
export const failedRollbacks = async (client: CibClient): Promise<FailedRollback[]> =>
  unresolvedFailures(await notices(client, FAILED_ROLLBACK));

/** @param revision or `all` @returns how many of each kind were dismissed */
export async function dismissNotices(
  client: CibClient,
  revision: string,
): Promise<{ dropped: number; failed: number }> {
  const idsOf = (found: readonly { id: string; revision: string }[]): string[] =>
    found.filter((each) => revision === 'all' || each.revision === revision).map(({ id }) => id);
  const [dropped, failed] = [idsOf(await droppedChanges(client)), idsOf(await failedRollbacks(client))];
  if (dropped.length + failed.length === 0 && revision !== 'all') {
    throw new CibError('ENXIO', `No dropped change or failed rollback has revision '${revision}'; see 'crm status'`);
  }
  if (dropped.length > 0) await client.call(resolveRequest(dropped, 'dismissed'));
  if (failed.length > 0) await client.call(dismissFailuresRequest(failed));
  return { dropped: dropped.length, failed: failed.length };
}
