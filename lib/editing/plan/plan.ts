import { CibError, type ErrorCode } from '../../../cib/result/error.js';
import type { Verification } from '../checks/verify.js';
import type { Impact } from '../impact/impact.js';
import type { Diff } from './diff.js';

/** The id of a plan that changes nothing: the digest of an empty text. */
export const EMPTY_PLAN_ID = 'e3b0c44298fc';

/** Why a safeguard refuses a plan. */
export interface Objection {
  readonly code: ErrorCode;
  readonly message: string;
}

/** Why a commit would fail. */
export interface Refusal extends Objection {
  readonly details: readonly string[];
  /** Only the findings refuse the change. */
  readonly isByFindings: boolean;
}

/** What a commit would do. A front end only renders it. */
export interface Plan {
  /** The edits as they apply to the current configuration. Absent if they conflict, or change nothing. */
  readonly diff?: Diff | undefined;
  readonly verdict: Verification;
  /** What the commit would overwrite, what a pending trial's rollback would take back, and limits of the plan itself. */
  readonly warnings: readonly string[];
  /** Absent if nothing changes, or the commit would be refused before its impact is known. */
  readonly impact?: Impact | undefined;
  /** For `--if-plan`. A plan for another time has none. */
  readonly id: string | undefined;
  readonly refusal?: Refusal | undefined;
  readonly objection?: Objection | undefined;
}

export const errorOf = (refusal: Refusal | Objection): CibError =>
  new CibError(refusal.code, refusal.message, {}, 'details' in refusal ? refusal.details : []);

/** A safeguard has refused a commit. */
export class PlanRefused extends CibError {
  constructor(
    { code, message }: Objection,
    readonly plan: Plan,
  ) {
    super(code, `${message}; nothing was changed`);
  }
}

/** @throws PlanRefused if a safeguard objects to the plan */
export function admit(plan: Plan): void {
  if (plan.objection) throw new PlanRefused(plan.objection, plan);
}
