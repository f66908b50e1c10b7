import { CibError } from '../../../cib/result/error.js';
import type { Verdict } from '../checks/verify.js';
import type { Impact } from '../impact/impact.js';
import type { Edits } from '../workspace/merge.js';
import type { Reviewer } from './review.js';

/** What a commit would do. */
export interface CommitPlan {
  /** The edits as they apply to the current configuration. Absent if they conflict, or change nothing. */
  edits?: Edits;
  verdict: Verdict;
  /** Absent if the commit would be refused before its impact is known. */
  impact?: Impact;
  /** Why the commit would be refused. */
  refusal?: CibError;
}

export type PlanSettings = Pick<Reviewer, 'checks' | 'removal' | 'now' | 'test' | 'findExposures'>;

/**
 * Collect what a commit would show to its reviewer.
 * @param dryRun runs the commit with this reviewer, and with the option `dryRun`
 */
export async function planCommit(
  settings: PlanSettings,
  dryRun: (reviewer: Reviewer) => Promise<unknown>,
): Promise<CommitPlan> {
  const plan: CommitPlan = { verdict: { errors: [], findings: [], accepted: true } };
  const failed = new CibError('schema_validation', 'verification failed');
  try {
    await dryRun({
      ...settings,
      alwaysPlans: true,
      merged(edits) {
        plan.edits = edits;
      },
      verified(verdict) {
        plan.verdict = verdict;
        // The scheduler needs a valid configuration.
        if (verdict.errors.length > 0) throw failed;
      },
      planned(impact) {
        plan.impact = impact;
      },
    });
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { ...plan, refusal: error };
  }
  return plan.verdict.accepted || settings.removal.force ? plan : { ...plan, refusal: failed };
}
