/** The notices that `crm cib dismiss` resolves: changes that merges dropped, and rollbacks that failed. */
import {
  DROPPED_CHANGE,
  type DroppedChange,
  droppedChangeId,
  isDroppedName,
  isNamed,
  nameOf,
  resolveRequest,
  unresolvedChanges,
} from '../../../cib/document/dropped.js';
import {
  dismissFailuresRequest,
  FAILED_ROLLBACK,
  type FailedRollback,
  unresolvedFailures,
} from '../../../cib/document/trial.js';
import { CibError, ignoreCode, tryOrUndefined } from '../../../cib/result/error.js';
import { Element, equal } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { type CibClient, type JournalEntry, liveSource } from '../../clients/cib/client.js';
import { findReadable } from '../../clients/cib/find.js';
import { clusterEntries, type Gap, gapsIn } from './gaps.js';
import { configurationAt, type Journal, revisionOf } from './past.js';

const notices = (client: CibClient, name: string): Promise<Element[]> => findReadable(client, `/cib/status/${name}`);

/** Changes that merges have dropped and that are neither redone nor dismissed. */
export const droppedChanges = async (client: CibClient): Promise<DroppedChange[]> =>
  unresolvedChanges(await notices(client, DROPPED_CHANGE));

/**
 * The stored entry of one of these notices.
 * @throws CibError `ENXIO` if only another node has it
 */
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

/**
 * The dropped configuration with this name, `REVISION@NODE`, if the status announces one. The revision alone is enough
 * unless the cluster has had another configuration with that number.
 * @throws CibError `ENOTUNIQ` if it is not enough, `ENXIO` if this node does not have the configuration
 */
export async function droppedConfiguration(
  client: CibClient,
  journal: Journal,
  name: string,
): Promise<DroppedConfiguration | undefined> {
  const announced = (await droppedChanges(client)).filter((notice) => notice.scope && isNamed(notice, name));
  if (announced.length === 0) {
    if (isDroppedName(name))
      throw new CibError('ENXIO', `No dropped configuration is named '${name}'; see 'crm status'`);
    return undefined;
  }
  if (isDroppedName(name) || !isClusterRevision(journal, name)) return storedConfiguration(client, announced);
  const dropped = await storedConfiguration(client, announced).catch(ignoreCode('ENXIO'));
  const [past, kept] = [tryOrUndefined(() => configurationAt(journal, name)), dropped?.cib].map((cib) =>
    cib?.child('configuration'),
  );
  if (past && kept && equal(past, kept)) return dropped;
  const choices = `${name.replace(/\.\d+$/, '')} for the cluster's revision, or ${announced.map(nameOf).join(' or ')}`;
  throw new CibError('ENOTUNIQ', `revision ${name} is ambiguous: write ${choices} for the dropped configuration`);
}

/** Whether a change of the cluster has led to this revision, or may have while this node was away. */
function isClusterRevision({ entries }: Journal, revision: string): boolean {
  const [adminEpoch, epoch = 0, numUpdates] = revision.split('.').map(Number);
  const covers = ({ shared, sync: { to } }: Gap): boolean =>
    to.adminEpoch === adminEpoch && to.epoch >= epoch && (shared?.to.epoch ?? 0) < epoch;
  return (
    numUpdates === 0 &&
    (clusterEntries(entries).some(({ to }) => revisionOf(to) === revision) || gapsIn(entries).some(covers))
  );
}

async function storedConfiguration(
  client: CibClient,
  announced: readonly DroppedChange[],
): Promise<DroppedConfiguration> {
  const { id, configuration = '' } = await storedEntry(client, announced);
  const cib = parseXml(configuration);
  cib.append(new Element('status'));
  return { cib, markRestored: () => client.call(resolveRequest([id], 'restored')) };
}

/** The failed rollbacks that have not been dismissed. */
export const failedRollbacks = async (client: CibClient): Promise<FailedRollback[]> =>
  unresolvedFailures(await notices(client, FAILED_ROLLBACK));

/**
 * @param revision or `all`
 * @returns how many of each kind were dismissed
 */
export async function dismissNotices(
  client: CibClient,
  revision: string,
): Promise<{ dropped: number; failed: number }> {
  const idsOf = (found: readonly { id: string; revision: string }[]): string[] =>
    found.filter((each) => revision === 'all' || isNamed(each, revision)).map(({ id }) => id);
  const dropped = idsOf(await droppedChanges(client));
  const failed = idsOf(await failedRollbacks(client));
  if (dropped.length + failed.length === 0 && revision !== 'all') {
    throw new CibError('ENXIO', `No dropped change or failed rollback has revision '${revision}'; see 'crm status'`);
  }
  if (dropped.length > 0) await client.call(resolveRequest(dropped, 'dismissed'));
  if (failed.length > 0) await client.call(dismissFailuresRequest(failed));
  return { dropped: dropped.length, failed: failed.length };
}
