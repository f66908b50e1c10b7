import { CibError, type ErrorCode } from '../../../cib/result/error.js';
import type { CibClient } from '../../clients/cib/client.js';
import { mayBeOutdated } from '../../clients/cib/retry.js';
import { pendingTrialContent } from '../../clients/cib/trial.js';
import type { Verdict } from '../checks/verify.js';
import type { Impact } from '../impact/impact.js';
import type { Edits } from '../workspace/merge.js';
import type { Change } from './change.js';
import { Execution } from './execute.js';
import { NO_FINDINGS, type Reviewer, verificationFailed } from './review.js';
import type { TransactionSettings } from './settings.js';

/** Why a commit would fail. */
export interface Refusal {
  readonly code: ErrorCode;
  readonly message: string;
  readonly details: readonly string[];
  /** Only the findings refuse the change. */
  readonly isByFindings: boolean;
}

/** What a commit would do. */
export interface Plan<Diff> {
  /** The edits as they apply to the current configuration. Absent if they conflict, or change nothing. */
  readonly diff?: Diff | undefined;
  readonly verdict: Verdict;
  /** What the commit would overwrite, or a pending trial's rollback would take back. */
  readonly warnings: readonly string[];
  /** Absent if nothing changes, or the commit would be refused before its impact is known. */
  readonly impact?: Impact | undefined;
  readonly refusal?: Refusal | undefined;
}

/** Puts a diff into the front end's words. */
export type Describe<Diff> = (edits: Edits) => Promise<Diff> | Diff;

export async function planOf<Diff>(
  client: CibClient,
  change: Change,
  settings: TransactionSettings,
  describe: Describe<Diff>,
): Promise<Plan<Diff>> {
  const byFindings = verificationFailed();
  const seen: { edits?: Edits; verdict: Verdict; impact?: Impact | undefined; error?: CibError } = {
    verdict: NO_FINDINGS,
  };
  const recorder: Reviewer = {
    alwaysPlans: true,
    merged(edits) {
      seen.edits = edits;
    },
    verified(verdict) {
      seen.verdict = verdict;
      // The scheduler needs a valid configuration, and no CIB manager accepts another.
      if (verdict.violations.length > 0) throw byFindings;
    },
    // Go on, to show what a forced commit would do.
    overrides() {
      seen.error = byFindings;
      return true;
    },
    planned(impact) {
      seen.impact = impact;
    },
  };
  try {
    await new Execution(client, settings, recorder, true).run(change);
    if (change.statusRequest || change.edits.erased?.length) {
      seen.edits ??= change.edits;
      seen.impact ??= await settings.impactOf?.(change.edits);
    }
    if (change.statusRequest) {
      await client.call({ ...change.statusRequest, options: { dryRun: true } }).catch((error: unknown) => {
        if (!mayBeOutdated(error)) throw error;
      });
    }
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    seen.error = error;
  }
  const { edits, verdict, impact, error } = seen;
  return {
    diff: edits && (await describe(edits)),
    verdict,
    warnings: [...(change.warnings ?? []), ...(edits ? await trialWarnings(client, edits, settings.now()) : [])],
    impact,
    refusal: error && {
      code: error.code,
      message: error.located,
      details: error.details,
      isByFindings: error === byFindings,
    },
  };
}

async function trialWarnings(client: CibClient, { base, cib }: Edits, now: Date): Promise<string[]> {
  const trial = await pendingTrialContent(client);
  if (!trial) return [];
  const { overlapWarning } = await import('../trial/overlap.js');
  const warning = overlapWarning(trial, { before: base, after: cib }, now.getTime());
  return warning === undefined ? [] : [warning];
}

export const errorOf = ({ code, message, details }: Refusal): CibError => new CibError(code, message, {}, details);
