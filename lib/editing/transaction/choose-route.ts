/** Admits a change to a transaction, and chooses its route. */

import { CibError } from '../../../cib/result/error.js';
import { whyMissing } from '../../clients/cib/capabilities.js';
import type { CibClient } from '../../clients/cib/client.js';
import { refuseDuringTrial } from '../../clients/cib/other-trial.js';
import type { Edits } from '../workspace/merge.js';
import type { Change } from './change.js';
import { MergeRoute } from './merge-route.js';
import { needsStop } from './removal.js';
import { changesNothing, hasConfiguration, RequestRoute } from './request-route.js';
import type { Review } from './review.js';
import type { Route } from './route.js';
import type { TransactionSettings } from './settings.js';

/** @throws CibError if the change is a trial that the cluster cannot begin */
export async function routeFor(
  client: CibClient,
  change: Change,
  settings: TransactionSettings,
  review: Review,
): Promise<Route> {
  const { edits, direct } = change;
  if (settings.confirmWithin !== undefined) await admitTrial(client);
  // A request would also overwrite what others write after the review.
  const mustMerge = async (): Promise<boolean | undefined> =>
    (review.isGuarded && !edits.hasStatus && !raisesVersion(edits) && !changesNothing(edits)) ||
    (settings.removal && needsStop(client, edits, settings.removal));
  return !direct || (hasConfiguration(edits) && (await mustMerge()))
    ? new MergeRoute(client, change, settings, review)
    : new RequestRoute(client, { ...change, direct }, settings, review);
}

/** A merge leaves the version to the CIB manager. */
const raisesVersion = ({ base, cib }: Edits): boolean =>
  cib.get('admin_epoch') !== base.get('admin_epoch') || Number(cib.get('epoch')) > Number(base.get('epoch')) + 1;

async function admitTrial(client: CibClient): Promise<void> {
  const missing = whyMissing(client, 'rollback');
  const hint = (client.original ?? client).backend === 'shadow' ? '; for a shadow copy, use `cib commit confirm`' : '';
  if (missing) throw new CibError('ENOTSUP', missing + hint);
  await refuseDuringTrial(client);
}
