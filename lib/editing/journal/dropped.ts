/** The notices that `crm cib dismiss` resolves: changes that merges dropped, and rollbacks that failed. */
import {
  DROPPED_CHANGE,
  type DroppedChange,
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
import type { CibClient } from '../../clients/cib/client.js';
import { findReadable } from '../../clients/cib/find.js';

const notices = (client: CibClient, name: string): Promise<Element[]> => findReadable(client, `/cib/status/${name}`);

/** Changes that merges have dropped and that are neither redone nor dismissed. */
export const droppedChanges = async (client: CibClient): Promise<DroppedChange[]> =>
  unresolvedChanges(await notices(client, DROPPED_CHANGE));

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
