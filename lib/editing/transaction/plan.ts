/** Makes a plan, by a commit that writes nothing. */
import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../clients/cib/client.js';
import { mayBeOutdated } from '../../clients/cib/retry.js';
import { pendingTrialContent } from '../../clients/cib/trial.js';
import type { Verification } from '../checks/verify.js';
import type { Impact } from '../impact/impact.js';
import type { Plan, Refusal } from '../plan/plan.js';
import { emptyPlan, objectionTo } from '../plan/safeguards.js';
import type { Edits } from '../workspace/merge.js';
import type { Change } from './change.js';
import { routeFor } from './choose-route.js';
import { rehearse } from './execute.js';
import { isRefused, NO_FINDINGS, verificationFailed } from './findings.js';
import { Forecaster } from './forecast.js';
import { Review, type Reviewer } from './review.js';
import type { TransactionSettings } from './settings.js';

/** How far a commit would get. */
interface Attempt {
  edits?: Edits;
  verdict: Verification;
  impact?: Impact;
  refusal?: Refusal;
}

async function attempt(client: CibClient, change: Change, settings: TransactionSettings): Promise<Attempt> {
  const seen: Attempt = { verdict: NO_FINDINGS };
  const refuse = (error: CibError, isByFindings = false): void => {
    const { code, located, details } = error;
    // The commit would end at the first refusal.
    seen.refusal ??= { code, message: located, details, isByFindings };
  };
  const recorder: Reviewer = {
    merged({ edits }) {
      seen.edits = edits;
    },
    verified(verdict) {
      seen.verdict = verdict;
      const isInvalid = verdict.violations.length > 0;
      if (isInvalid || isRefused(verdict, settings.acceptsErrors)) refuse(verificationFailed(verdict), true);
      // The scheduler needs a valid configuration, and no CIB manager accepts another.
      if (isInvalid) throw verificationFailed(verdict);
    },
    planned(impact) {
      seen.impact = impact;
    },
  };
  try {
    const review = new Review(client, change, settings, recorder);
    await rehearse(await routeFor(client, change, settings, review), review);
    if (change.statusRequest || change.edits.erased?.length || change.edits.restarted?.length) {
      seen.edits ??= change.edits;
      seen.impact ??= await new Forecaster(client, change, settings).impact(change.edits);
    }
    if (change.statusRequest) {
      await client.call({ ...change.statusRequest, options: { dryRun: true } }).catch((error: unknown) => {
        if (!mayBeOutdated(error)) throw error;
      });
    }
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    refuse(error);
  }
  return seen;
}

export async function planOf(client: CibClient, change: Change, settings: TransactionSettings): Promise<Plan> {
  const unattended = { ...settings, chooser: undefined, ifPlan: undefined, noInterrupt: false };
  const { edits, verdict, impact, refusal } = await attempt(client, change, unattended);
  const warnings = [...(change.warnings ?? [])];
  const hasId = settings.rulesAt === undefined;
  if (!edits) return { ...emptyPlan(settings), ...(!hasId && { id: undefined }), warnings, refusal };
  const forecaster = new Forecaster(client, change, settings);
  const forecast = await forecaster.forecast(edits, impact);
  const planId = hasId ? forecast.identity.planId() : undefined;
  const limits = [forecast.restriction, planId?.problem].filter((text) => text !== undefined);
  return {
    diff: forecaster.diff(edits),
    verdict,
    warnings: [...limits, ...warnings, ...(await trialWarnings(client, edits, settings.now()))],
    impact,
    id: planId?.id,
    refusal,
    objection: objectionTo(forecast, settings),
  };
}

async function trialWarnings(client: CibClient, { base, cib }: Edits, now: Date): Promise<string[]> {
  const trial = await pendingTrialContent(client);
  if (!trial) return [];
  const { overlapWarning } = await import('../trial/overlap.js');
  const warning = overlapWarning(trial, { before: base, after: cib }, now.getTime());
  return warning === undefined ? [] : [warning];
}
