/**
 * The daemon's own rollback of a trial, for a standalone daemon and beside older releases. Only the leader calculates
 * it, and sends the result as a patchset, so the merge algorithm is not part of the protocol and may change.
 */

import { FAILED_ROLLBACK, type FailedRollback, failedRollback, failureNotice } from '../../cib/document/trial.js';
import { configurationOf } from '../../cib/merge/configuration.js';
import { mentionsHold } from '../../cib/merge/holds.js';
import { formatRenames, recordedAround } from '../../cib/merge/recorded.js';
import type { revertChange } from '../../cib/merge/revert.js';
import type { Request } from '../../cib/operations/request.js';
import { revisionBefore } from '../../cib/operations/revision.js';
import { applyPatch } from '../../cib/patch/apply.js';
import { diff } from '../../cib/patch/diff.js';
import { canBeGuarded, guardedPatch } from '../../cib/patch/guarded.js';
import { type Patchset, readPatchset, writePatchset } from '../../cib/patch/patchset.js';
import { isBookkeeping, rebase } from '../../cib/patch/rebase.js';
import type { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { HistoryRange, JournalEntry } from '../../lib/store/entry.js';
import { overlapText, type PendingConfirmation, rollbackOrigin } from '../../lib/store/pending-confirmation.js';
import { versionText } from '../../lib/store/record.js';
import type { NoticeKind } from './notice-file.js';

/** From this protocol version on, a rollback may be a transaction that checks only the configuration's version. */
const GUARDED_SINCE = 2;

export const FAILED_ROLLBACKS: NoticeKind<FailedRollback> = {
  file: 'failed-rollbacks',
  name: FAILED_ROLLBACK,
  noticeOf: failureNotice,
};

/** @param now the request's timestamp, which is the same on all nodes */
export const failureOf = (
  { version, user, deadline }: PendingConfirmation,
  reason: string,
  now: number,
): FailedRollback => failedRollback({ revision: versionText(version), user, deadline }, reason, now);

/** Whether a rollback failed only because the CIB is no longer the one it was calculated for. */
export const isOutdated = ({ operation }: Request, { code }: CibError): boolean =>
  code === 'old_data' || (operation === 'transaction' && code === 'ENXIO');

let revert: typeof revertChange | undefined;

/** Load the merge module on demand, because most daemons never need it. */
export async function loadMerge(): Promise<void> {
  revert ??= (await import('../../cib/merge/revert.js')).revertChange;
}

/** The journal range that covers a trial (an unconfirmed change) and all later changes. */
export const sinceTrial = ({ version }: PendingConfirmation): HistoryRange => ({
  configuration: true,
  since: revisionBefore(version),
});

/**
 * The request that reverts a trial and keeps later changes.
 * @param protocol the version that all nodes speak
 * @param journal the entries of `sinceTrial`, if they have been read
 * @returns undefined if a merge is needed, but the journal is missing or `loadMerge` has not finished
 */
export function rollbackRequest(
  cib: Element,
  pending: PendingConfirmation,
  protocol: number,
  journal?: readonly JournalEntry[],
): Request | undefined {
  const inverse = inverseOf(pending);
  const { adminEpoch, epoch } = pending.version;
  const isLatest = cib.get('admin_epoch') === `${adminEpoch}` && cib.get('epoch') === `${epoch}`;
  if ((isLatest && !mentionsHold(pending.inverse)) || pending.after === undefined) {
    return { ...patchRequest(cib, inverse, protocol), origin: rollbackOrigin(pending) };
  }
  if (!revert || !journal) return undefined;
  const after = parseXml(pending.after);
  const recorded = recordedAround(journal, pending.version);
  const { cib: reverted, renames, ...overlap } = revert(applyPatch(after.clone(), inverse), after, cib, recorded);
  const patch = diff(configurationOf(cib), configurationOf(reverted), { exact: true });
  const record = formatRenames(renames);
  const origin = { ...rollbackOrigin(pending, overlapText(overlap)), ...(record && { renames: record }) };
  return { ...patchRequest(cib, patch, protocol), origin };
}

/** A request that fails on every node, so that all record the failure at the same position in the message order. */
export const failingRequest = (pending: PendingConfirmation): Request => ({
  operation: 'patch',
  input: writePatchset({ changes: [{ operation: 'move', path: '/cib/configuration/rollback', position: 0 }] }),
  origin: rollbackOrigin(pending),
});

/** The status is never rolled back: it describes what runs now. */
export function inverseOf({ inverse }: PendingConfirmation): Patchset {
  return { changes: readPatchset(parseXml(inverse)).changes.filter(({ path }) => !path.startsWith('/cib/status')) };
}

function patchRequest(cib: Element, patch: Patchset, protocol: number): Request {
  const rebased = rebase(cib, patch);
  const changes = rebased.changes.filter((change) => !isBookkeeping(change));
  if (protocol < GUARDED_SINCE || !canBeGuarded(changes)) return { operation: 'patch', input: writePatchset(rebased) };
  return guardedPatch(cib.get('admin_epoch') ?? 0, cib.get('epoch') ?? 0, changes);
}
