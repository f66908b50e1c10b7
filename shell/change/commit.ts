/** Every change of crm ends here: it passes the safeguards, is written, and is noted for its verdict. */

import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { Impact } from '../../lib/editing/impact.js';
import type { Change, Committed, Reviewer, TransactionSettings } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { warnOfLostComment } from '../levels/commit-words.js';
import { impactTextFor } from '../plan/impact-text.js';
import type { Session } from '../session.js';
import { isGuarded, reportingOf, safeguardsOf } from './options.js';

/** What the constructor of a transaction takes. */
export interface Commit {
  readonly client: CibClient;
  readonly source: Edits | Change;
  readonly settings: TransactionSettings;
}

export async function commitObserved(
  session: Session,
  { client, source, settings }: Commit,
  reviewer: Reviewer,
): Promise<Committed> {
  const { Transaction } = await import('../../lib/editing/transaction.js');
  warnOfLostComment(session, client);
  session.change.hasCommitted ||= client.backend === 'live';
  const committed = await new Transaction(client, source, {
    ...safeguardsOf(session, client.backend === 'shadow'),
    ...settings,
  })
    .commit(observing(session, client, reviewer))
    .catch((error: unknown) => showRefusedPlan(session, error));
  if (committed.changesStatus && session.answer) session.answer.changed = true;
  if (!committed.version && !committed.changesStatus) await commitNothing(session, client);
  return committed;
}

/** @throws CibError if --rollback-on-failure cannot judge the change, or would only roll it back */
async function refuseAsTrial(edits: Edits, impact: Impact | undefined, client: CibClient, now: Date): Promise<void> {
  const { refusePlannedOutage, whyNoTrial } = await import('../../lib/outcome/trial.js');
  const reason = whyNoTrial(edits, impact);
  const refusal = `--rollback-on-failure cannot cover this change: ${reason}; nothing was changed (use --follow)`;
  if (reason) throw new CibError('ENOTSUP', refusal);
  if (impact) await refusePlannedOutage(edits, impact, client, now.getTime());
}

/** Adds to a reviewer what the trial and the verdict need. A dry run applies the other safeguards at its end. */
function observing(session: Session, client: CibClient, reviewer: Reviewer): Reviewer {
  const { backend } = client;
  const { change, options, previews } = session;
  const isTrial = options.rollbackOnFailure && isGuarded(session, (client.original ?? client).backend === 'shadow');
  const plannedTrial: Reviewer['planned'] = async (impact, edits) => {
    await refuseAsTrial(edits, impact, client, session.now()).catch((error: unknown) => {
      if (previews && error instanceof CibError) previews.trialRefusal = error;
      throw error;
    });
    return reviewer.planned?.(impact, edits);
  };
  // A line that commits twice is judged by its first plan.
  const { first = change.written?.edits } = change.written ?? {};
  return {
    ...reviewer,
    planned: isTrial ? plannedTrial : reviewer.planned,
    async approved(edits, impact) {
      change.isAdmitted = true;
      await reviewer.approved?.(edits, impact);
      if (backend !== 'live' || !reportingOf(session)) return;
      if (isTrial) await (await import('../../lib/outcome/first-probe.js')).probeNewPrimitives(client, edits, session);
      await (await import('./log.js')).openLog(session);
      change.written = { ...change.written, edits, ...(first ? { first } : { impact }) };
    },
    written(version) {
      if (backend === 'live') change.written = { ...change.written, version };
    },
  };
}

/**
 * A commit that finds nothing to write is still awaited.
 * @throws CibError if --if-plan names a change
 */
export async function commitNothing(session: Session, client: CibClient): Promise<void> {
  session.change.hasCommitted ||= client.backend === 'live';
  if (client.backend === 'live') await (await import('./other-trial.js')).relyOnCluster(session, client);
  const safeguards = safeguardsOf(session, client.backend === 'shadow');
  if (safeguards.ifPlan === undefined || session.change.isAdmitted) return;
  const { admit, emptyPlan } = await import('../../lib/editing/transaction.js');
  await emptyPlan(safeguards)
    .then(admit)
    .catch((error: unknown) => showRefusedPlan(session, error));
  session.change.isAdmitted = true;
}

/** Shows the plan that --if-plan or --no-interrupt has refused, and rethrows the error. */
async function showRefusedPlan(session: Session, error: unknown): Promise<never> {
  if (!(error instanceof (await import('../../lib/editing/transaction.js')).PlanRefused)) throw error;
  const { PREVIEW, previewOf } = await import('../plan/preview.js');
  const { change, answer } = session;
  const { plan } = error;
  if (answer) answer.attach('plan', await previewOf(plan), PREVIEW.output);
  else if (change.isDiffShown && plan.impact) session.narrate(impactTextFor(session, plan.impact));
  else session.narrate(PREVIEW.render.text(await previewOf(plan), session));
  throw error;
}
