/** Which of crm's options apply to a line's change. */

import type { Request } from '../../cib/operations/request.js';
import type { Safeguards } from '../../lib/editing/transaction.js';
import type { LineResult } from '../run.js';
import type { Session, ShellOptions } from '../session.js';

/** The exit status if a change was written, but did not work. */
export const EXIT_FAILED_CHANGE = 3;

export const failedChange = (session: Session, line: LineResult): LineResult => ({
  ...line,
  ok: false,
  status: EXIT_FAILED_CHANGE,
  isFailedChange: true,
  wasFollowed: reportingOf(session) === 'follow',
});

export const DEFAULT_TRIAL_MS = 600_000;

/** The option that can refuse a change, if one is given. */
export function safeguardOf({ options }: { readonly options: Partial<ShellOptions> }): string | undefined {
  if (options.ifPlan !== undefined) return '--if-plan';
  return options.noInterrupt ? '--no-interrupt' : options.rollbackOnFailure ? '--rollback-on-failure' : undefined;
}

/** In a script or at the prompt, the safeguards of the process are meant for `cib commit`, not for a copy's edits. */
export function isGuarded(session: Session, isShadow: boolean): boolean {
  const isLeftToCommit = isShadow && (session.line > 0 || session.audience.isAtPrompt);
  return safeguardOf(isLeftToCommit ? { options: session.lineOptions ?? {} } : session) !== undefined;
}

/** Those that the line's next commit must pass. A dry run applies them at its end. */
export function safeguardsOf(session: Session, isShadow: boolean): Safeguards {
  const { options, previews } = session;
  if (previews || !isGuarded(session, isShadow)) return {};
  return { ifPlan: options.ifPlan, noInterrupt: options.noInterrupt };
}

/** Whether the line may not write yet, because --if-plan or --no-interrupt has not seen its plan. */
export function needsAdmission(session: Session, isShadow: boolean): boolean {
  const { ifPlan, noInterrupt } = session.options;
  return (
    (ifPlan !== undefined || noInterrupt === true) && isGuarded(session, isShadow) && !session.change.has('admitted')
  );
}

/** The timer of a commit that names none. */
export const trialTime = (session: Session, isShadow: boolean): number | undefined =>
  session.options.rollbackOnFailure && isGuarded(session, isShadow) ? DEFAULT_TRIAL_MS : undefined;

/** Under --rollback-on-failure, a trial belongs to the line's log, and also lasts for the soak. */
export function asTrialOfLine(session: Session, request: Request): Request {
  if (request.confirmWithin === undefined || !session.options.rollbackOnFailure) return request;
  const owner = session.change.watch?.owner;
  const confirmWithin = request.confirmWithin + (session.options.soakMs ?? 0);
  return { ...request, confirmWithin, ...(owner !== undefined && { lease: { owner } }) };
}

/** How the outcome of a change is reported. */
export function reportingOf({ options, editor }: Session): 'follow' | 'wait' | 'prompt' | undefined {
  if (options.follow || options.rollbackOnFailure) return 'follow';
  if (options.wait) return 'wait';
  return editor && options.format === 'text' ? 'prompt' : undefined;
}
