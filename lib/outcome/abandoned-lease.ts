/** Reverts a lease that another process has made, from what the cluster has kept of it. */

import { ROLLBACK_WAIT, rollbackWaitRequest, type Trial, waitReason } from '../../cib/document/trial.js';
import { isHoldingBan, removedIn, temporaryConstraintsIn, withoutEndedHolds } from '../../cib/merge/holds.js';
import { parseRenames } from '../../cib/merge/recorded.js';
import { parseRevision, revisionBefore } from '../../cib/operations/revision.js';
import { CibError, ignoreCibError, ignoreCode } from '../../cib/result/error.js';
import { POLL_INTERVAL_MS, realSleep } from '../clients/cib/changes.js';
import type { CibClient } from '../clients/cib/client.js';
import { findElements, queryCib } from '../clients/cib/find.js';
import { urgent } from '../clients/cib/forced.js';
import { versionsOfTrial } from '../clients/cib/other-trial.js';
import { leaseContent, pendingTrial, type TrialContent } from '../clients/cib/trial.js';
import type { CheckFinding } from '../editing/checks.js';
import { scheduleConfigured, withStatus } from '../editing/impact.js';
import { changesSince, entryOf } from '../editing/journal.js';
import { busyAmong, resourcesInFlight, Stopwatch, WaitTimeout, waitUntil } from '../waiting/waiting.js';
import { Follower, type FollowerContext } from './follower.js';
import type { TrialEnd } from './outcome.js';
import { followRecovery } from './recovery.js';
import { ResultLog } from './result-log.js';
import { canAct, canDecide, harmsOf, type Rollback, rollBack } from './rollback.js';

type Adopted = (rollback: Rollback, follower: Follower | undefined) => Promise<TrialEnd | undefined>;

async function adopt(
  client: CibClient,
  trial: Trial & TrialContent,
  context: FollowerContext,
  reason: string,
  use: Adopted,
): Promise<TrialEnd | undefined> {
  if (!('after' in trial)) throw new CibError('EACCES', `cannot read the changes of commit ${trial.revision}`);
  const version = parseRevision(trial.revision);
  const { before, after } = versionsOfTrial(trial);
  const entry = entryOf(await changesSince(client, revisionBefore(version)), trial.revision);
  const edits = { base: withoutEndedHolds(before, after), cib: after, renames: parseRenames(entry?.renames) };
  const rollback: Rollback = { client, waiter: context, edits, version, reason };
  // Without the earlier status, no failure can be attributed to the trial.
  if (!trial.status) return use(rollback, undefined);
  const log = await ResultLog.open(client, withStatus(edits.base, trial.status));
  try {
    const follower = await Follower.of(log, { edits, version }, context);
    const outcome = await follower.outcomeAt(await scheduleConfigured(await queryCib(client), context.now().getTime()));
    const recover: Rollback['recover'] = (kept, onCleaned) => followRecovery(follower, outcome, kept, onCleaned);
    return await use({ ...rollback, recover }, follower);
  } finally {
    log.close();
  }
}

/** @returns undefined if ACLs hide the trial's changes, so that the cluster was asked to roll it back */
export async function rollBackNow(
  client: CibClient,
  trial: Trial & TrialContent,
  context: FollowerContext,
): Promise<TrialEnd | undefined> {
  if ('after' in trial) return adopt(client, trial, context, 'requested', rollBack);
  await client.call({ operation: 'rollback', lease: { step: 'claim', revision: trial.revision } });
  return undefined;
}

/** Without a DC, only the CIB manager's refusal shows that quorum is missing. */
async function rollBackUnattended(rollback: Rollback, isPlain: boolean): Promise<TrialEnd> {
  const { sleep = realSleep } = rollback.waiter;
  for (; ; await sleep(POLL_INTERVAL_MS)) {
    const attempt = rollBack({ ...rollback, recover: undefined, isPlain, lacksController: true });
    const end = await attempt.catch(ignoreCode('no_quorum'));
    if (end) return end;
  }
}

/** A move that hangs for this long loses its constraint all the same. */
const MOVE_TIMEOUT_MS = 3_600_000;

/** Without its constraint, a resource that is on its way could return. A hold keeps a service down, and waits for nothing. */
async function awaitMoves({ client, waiter, edits }: Rollback): Promise<void> {
  const ids = temporaryConstraintsIn(edits.cib)
    .filter(removedIn(edits.base))
    .flatMap((constraint) => (isHoldingBan(constraint) ? [] : (constraint.get('rsc') ?? [])));
  if (ids.length === 0) return;
  await waitUntil(client, { ...waiter, timeoutMs: MOVE_TIMEOUT_MS }, async (read) => {
    const cluster = await read();
    return !canAct(cluster) || busyAmong(cluster, ids).length === 0;
  }).catch((error: unknown) => {
    if (!(error instanceof WaitTimeout)) throw error;
  });
}

const harmText = ({ code, word }: CheckFinding): string =>
  code === 'fences-node' ? `it would fence ${word}` : `a resource may still run on ${word}`;

/** @returns a test whether the rollback does no harm now, which tells the status why it waits */
function harmWatch(rollback: Rollback, trial: Trial): () => Promise<boolean> {
  const { client } = rollback;
  return async () => {
    const harms = [...new Set((await harmsOf(rollback)).map(harmText))];
    const reason =
      harms.length > 0 ? `${harms.join(', and ')}; repair that node, or start the cluster on it` : undefined;
    const shown = await findElements(client, `/cib/status/${ROLLBACK_WAIT}`);
    if (reason ? waitReason(trial, shown) !== reason : shown.length > 0)
      await client.call(rollbackWaitRequest(trial, reason)).catch(ignoreCibError);
    return reason === undefined;
  };
}

/**
 * The cluster's rollback of the lease of a revision.
 * @param lacksController the CIB manager runs without the other daemons, so there is no DC to wait for
 * @returns undefined if another process has ended or claimed the lease meanwhile
 */
export async function rollBackOverdue(
  client: CibClient,
  revision: string,
  context: FollowerContext,
  lacksController = false,
): Promise<TrialEnd | undefined> {
  const trial = await leaseContent(client, revision);
  if (!trial || trial.deadline > context.now().getTime()) return undefined;
  const reason = trial.stage === 'followed' ? 'not confirmed in time' : 'its command has ended';
  const isDue = async (): Promise<boolean> => (await pendingTrial(client))?.revision === revision;
  const isTrial = await isDue();
  return adopt(client, trial, context, reason, async (rollback, follower) => {
    if (!isTrial && !lacksController) await awaitMoves(rollback);
    // The command's own release would wait for no DC, action or fencing either.
    if (!isTrial) return rollBackUnattended({ ...rollback, client: urgent(client) }, false);
    if (lacksController) return rollBackUnattended(rollback, true);
    const fencing = new Stopwatch(context);
    const final = { ...rollback, isPlain: !follower };
    const isHarmless = harmWatch(final, trial);
    const last = await waitUntil(client, { ...context, timeoutMs: Number.POSITIVE_INFINITY }, async (read) => {
      const cluster = await read();
      follower?.log.addStatus(cluster.cib);
      if (!(await isDue())) return true;
      const awaitsFencing = canDecide(cluster) && !canAct(cluster);
      // The trial itself may have broken the fencing.
      const waitedMs = fencing.since(awaitsFencing ? 'unclean' : undefined);
      if (awaitsFencing) return waitedMs >= cluster.options.fencingTimeoutMs ? isHarmless() : 'poll';
      const isReady = canAct(cluster) && !resourcesInFlight(cluster).some((name) => follower?.expected.scope.has(name));
      return isReady && isHarmless();
    });
    if (!(await isDue())) return undefined;
    const stopTimeoutMs = canAct(last) ? undefined : last.options.fencingTimeoutMs;
    return rollBack({ ...final, stopTimeoutMs });
  }).catch(ignoreCode('EALREADY', 'ENXIO'));
}
