import type { Finding } from './api.js';
import type { Outcome, Plan } from './results.js';

/** `status.reason` in the JSON of crm. */
export type ErrorCode =
  'not-found' | 'invalid' | 'conflict' | 'denied' | 'not-connected' | 'refused' | 'timeout' | 'failed';

export class MetronomeError extends Error {
  override readonly name = 'MetronomeError';
  /** Something was written before the failure. */
  readonly changed: boolean = false;
  readonly findings: readonly Finding[] = [];
  /** The plan that `ifPlan` or `noInterrupt` has refused. */
  declare readonly plan?: Plan;
  /** What came of a change that did not work. */
  declare readonly outcome?: Outcome;
  /** The result of a command that fails with one, such as `expect`. */
  declare readonly result?: unknown;

  constructor(
    readonly code: ErrorCode,
    message: string,
  ) {
    super(message);
  }
}
