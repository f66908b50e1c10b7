/** Every change of crm ends here: it passes the safeguards, is written, and is noted for its verdict. */

import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { Impact } from '../../lib/editing/impact.js';
import type { Change, Committed, Reviewer, TransactionSettings } from '../../lib/editing/transaction.js';
import type { CommitEdits, Edits } from '../../lib/editing/workspace.js';
import type { Written } from '../../lib/outcome/expectation.js';
import { warnOfLostComment } from '../levels/commit-words.js';
import { impactTextFor } from '../plan/impact-text.js';
import type { Session } from '../session.js';
import { isGuarded, reportingOf, safeguardsOf } from './options.js';
import { Declined, UserReview } from './review.js';
import type { Review } from './review-mode.js';
import { type ReviewOptions, transactionSettings } from './settings.js';
import { changed } from './steps.js';

/** What the constructor of a transaction takes. */
export interface Commit {
  readonly client: CibClient;
  readonly source: Edits | Change;
  readonly settings: TransactionSettings;
}

/**
 * Commit with the user's review.
 * @throws Declined, or another CibError with nothing changed
 */
export async function commitReviewed(
  session: Session,
  { client, source, settings }: Commit,
  options: Review,
): Promise<Committed> {
  const { Transaction } = await import('../../lib/editing/transaction.js');
  const { change } = session;
  warnOfLostComment(session, client, settings.note);
  const review = new UserReview(session, options);
  let written: Written = {};
  let committed: Committed | undefined;
  const reviewer: Reviewer = {
    merged: review.merged,
    verified: (verdict) => review.verified(verdict),
    planned: isTrial(session, client) ? plannedTrial(session, client, review) : review.planned,
    async approved(edits, impact) {
      await review.approved();
      change.add({ kind: 'admitted' });
      if (await prepareVerdict(session, client, edits)) written = { edits, impact };
    },
    written(version) {
      written = { ...written, version };
    },
  };
  try {
    const safeguards = safeguardsOf(session, client.backend === 'shadow');
    committed = await new Transaction(client, source, { ...safeguards, ...settings }).commit(reviewer);
  } catch (error) {
    // No caller reports this error.
    if (error instanceof Declined) session.answer?.failWith(error);
    return await showRefusedPlan(session, error, review.isDiffShown);
  } finally {
    review.showPostponed();
    if (client.backend === 'live' && (committed || written.edits || written.version))
      change.add(changed(written, review.isPlanShown));
  }
  if (committed.changesStatus && session.answer) session.answer.changed = true;
  if (!committed.version && !committed.changesStatus) await commitNothing(session, client);
  return committed;
}

/**
 * How the commands on the history commit to the cluster.
 * @param line as for `conflictPolicy`
 */
export const historyCommit =
  (session: Session, line: string, options: ReviewOptions, advice?: string): CommitEdits =>
  async (edits) => {
    const settings = { ...(await transactionSettings(session, options, line)), ...(advice && { advice }) };
    const commit = { client: await session.cib(), source: edits, settings };
    return commitReviewed(session, commit, { ...options, logsImpact: true });
  };

const isTrial = (session: Session, client: CibClient): boolean =>
  session.options.rollbackOnFailure === true && isGuarded(session, (client.original ?? client).backend === 'shadow');

/** @throws CibError if --rollback-on-failure cannot judge the change, or would only roll it back */
async function refuseAsTrial(edits: Edits, impact: Impact | undefined, client: CibClient, now: Date): Promise<void> {
  const { refusePlannedOutage, whyNoTrial } = await import('../../lib/outcome/trial.js');
  const reason = whyNoTrial(edits, impact);
  const refusal = `--rollback-on-failure cannot cover this change: ${reason}; nothing was changed (use --follow)`;
  if (reason) throw new CibError('ENOTSUP', refusal);
  if (impact) await refusePlannedOutage(edits, impact, client, now.getTime());
}

/** A dry run applies the other safeguards at its end. */
const plannedTrial =
  (session: Session, client: CibClient, review: UserReview): Reviewer['planned'] =>
  async (impact, edits) => {
    await refuseAsTrial(edits, impact, client, session.now()).catch((error: unknown) => {
      if (session.previews && error instanceof CibError) session.previews.trialRefusal = error;
      throw error;
    });
    return review.planned?.(impact, edits);
  };

/** @returns whether the change will get a verdict */
async function prepareVerdict(session: Session, client: CibClient, edits: Edits): Promise<boolean> {
  if (client.backend !== 'live' || !reportingOf(session)) return false;
  if (isTrial(session, client))
    await (await import('../../lib/outcome/first-probe.js')).probeNewPrimitives(client, edits, session);
  await (await import('./log.js')).openLog(session);
  return true;
}

/**
 * A commit that finds nothing to write is still awaited.
 * @throws CibError if --if-plan names a change
 */
export async function commitNothing(session: Session, client: CibClient): Promise<void> {
  if (client.backend === 'live') session.change.add(changed());
  if (client.backend === 'live') await (await import('./other-trial.js')).relyOnCluster(session, client);
  const safeguards = safeguardsOf(session, client.backend === 'shadow');
  if (safeguards.ifPlan === undefined || session.change.has('admitted')) return;
  const { admit, emptyPlan } = await import('../../lib/editing/transaction.js');
  await emptyPlan(safeguards)
    .then(admit)
    .catch((error: unknown) => showRefusedPlan(session, error));
  session.change.add({ kind: 'admitted' });
}

/** Shows the plan that --if-plan or --no-interrupt has refused, and rethrows the error. */
async function showRefusedPlan(session: Session, error: unknown, isDiffShown = false): Promise<never> {
  if (!(error instanceof (await import('../../lib/editing/transaction.js')).PlanRefused)) throw error;
  const { PREVIEW, previewOf } = await import('../plan/preview.js');
  const { answer } = session;
  const { plan } = error;
  if (answer) answer.attach('plan', await previewOf(plan), PREVIEW.output);
  else if (isDiffShown && plan.impact) session.narrate(impactTextFor(session, plan.impact));
  else session.narrate(PREVIEW.render.text(await previewOf(plan), session));
  throw error;
}
