import { CibError, type ErrorCode } from '../result/error.js';
import type { DateTime } from '../time/date.js';
import type { TimeError } from '../time/error.js';
import type { RuleContext } from './context.js';

/** The result of a rule or condition; an error if it is invalid. */
export type RuleStatus = RuleResult | CibError;

export type RuleResult =
  | 'satisfied'
  /** Satisfied, by a date range that holds now. */
  | 'in effect'
  | 'not yet in effect'
  | 'expired'
  | 'unsatisfied';

export interface Evaluation {
  readonly status: RuleStatus;
  /** The earliest time at which the status may change, if known. */
  readonly nextChange?: DateTime | undefined;
}

const CODES: Readonly<Record<RuleResult, ErrorCode>> = {
  satisfied: 'ok',
  'in effect': 'within_range',
  'not yet in effect': 'before_range',
  expired: 'after_range',
  unsatisfied: 'op_unsatisfied',
};

/** The return code a status is reported with. */
export function statusCode(status: RuleStatus): ErrorCode {
  return status instanceof CibError ? status.code : CODES[status];
}

export function passes(status: RuleStatus): boolean {
  return status === 'satisfied' || status === 'in effect';
}

/** Reports a configuration error, and returns it as the status. */
export function fault(
  { report }: RuleContext,
  source: string,
  message: string,
  code: ErrorCode = 'unpack_error',
  word?: string,
): CibError {
  report?.({ level: 'error', source, message, word });
  return new CibError(code, message);
}

/** Reports why a date could not be parsed, before the resulting rule error. */
export function reportTimeError({ report }: RuleContext, error: TimeError, word: string): void {
  report?.({ level: 'error', source: error.step, message: error.message, word });
}
