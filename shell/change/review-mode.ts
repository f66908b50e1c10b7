/** What the review of a change shows, and whether it asks. That depends on the command, its options and who is there. */

import type { CommitWords } from '../levels/commit-words.js';
import { saysYes } from '../questions.js';
import type { Session } from '../session.js';
import type { Intent } from './consent.js';

export const isInteractive = ({ canAsk, options }: Session, { force }: Pick<CommitWords, 'force'>): boolean =>
  canAsk && !force && !options.yes && !options.dryRun;

/** Somebody reads the plan of a command that has not asked for one. */
export const isWatched = ({ audience }: Session): boolean => audience.isAtPrompt || audience.isOnTerminal;

export interface Review extends Pick<CommitWords, 'force'> {
  /**
   * The command writes at once, and its verb requests these interruptions. It asks only at the prompt, and never about
   * a finding.
   */
  readonly intents?: readonly Intent[] | undefined;
  /** The user has accepted whatever the change interrupts. */
  readonly acceptsInterruption?: boolean | undefined;
  /** Print the impact on stderr when there is no prompt. */
  readonly logsImpact?: boolean;
  /** On a terminal, print the diff, which the user may not have made; or the command has printed it already. */
  readonly diff?: 'show' | 'shown' | undefined;
  /** The change goes to a shadow copy, which interrupts nothing before `cib commit`. */
  readonly isShadow?: boolean;
  /** Asked of an interactive user even if no resource is interrupted. */
  readonly question?: string | undefined;
  /** The change needs a yes to that question, whatever else the user has accepted. */
  readonly needsConsent?: boolean;
}

export interface ReviewMode {
  /** The user is asked about interruptions and findings. */
  readonly asksUser: boolean;
  /** The command's own question, if it is to be asked. */
  readonly question: string | undefined;
  readonly showsDiff: boolean;
  /** `show` prints the plan for a user, who may be asked about it. `log` prints it on stderr. */
  readonly plan: 'show' | 'log' | 'omit';
}

export function reviewMode(session: Session, review: Review): ReviewMode {
  const { audience, options, previews } = session;
  const isImmediate = review.intents !== undefined;
  const isApproved = review.acceptsInterruption || options.ifPlan !== undefined;
  const canAsk = isImmediate ? audience.isAtPrompt && !saysYes(options) : isInteractive(session, review);
  const asksUser = canAsk && !isApproved;
  const isQuestionDue = (review.needsConsent && !options.dryRun) || (asksUser && !review.isShadow);
  const question = isQuestionDue ? review.question : undefined;
  const hasReader = isImmediate ? isWatched(session) && !isApproved : asksUser;
  const otherwise = review.logsImpact && !options.dryRun ? 'log' : 'omit';
  return {
    asksUser,
    question,
    showsDiff: review.diff === 'show' && audience.isOnTerminal && !previews,
    plan: hasReader || question !== undefined ? 'show' : otherwise,
  };
}
