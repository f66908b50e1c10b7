/** The one reviewer of crm's changes. It shows their findings and their plan, and then asks at most one question. */

import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { CheckFinding, Verification } from '../../lib/editing/checks.js';
import { hasImpact, type Impact, isLongPlan } from '../../lib/editing/impact.js';
import type { Reviewer } from '../../lib/editing/transaction.js';
import type { CommitWords } from '../levels/commit-words.js';
import { impactTextFor } from '../plan/impact-text.js';
import { saysYes } from '../questions.js';
import type { Session } from '../session.js';
import { Consent, type Intent } from './consent.js';
import { isHarmful, questionAbout } from './question.js';

/** The user declined, or could not be asked. The reason was already shown. */
export class Declined extends CibError {}

export const cancelled = (): Declined => new Declined('ECANCELED', 'cancelled; nothing was changed');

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

/** At the prompt, only the plan of the change to the cluster shows these. */
export const isSideEffect = ({ code }: Pick<CheckFinding, 'code'>): boolean => code.startsWith('side-effect');

const DESPITE_FINDINGS = 'Do you still want to commit?';

export class UserReview implements Reviewer {
  readonly merged: Reviewer['merged'];
  readonly planned: Reviewer['planned'];
  isPlanShown = false;
  private diffText: string | undefined;
  private readonly consent: Consent;
  private readonly asks: boolean;
  /** The command's own question, until it has been asked. */
  private question: string | undefined;
  /** Findings that refuse the change, unless the user's answer accepts them. */
  private refusing: Verification | undefined;
  /** Warnings that wait for the plan, which could push them off the screen. */
  private readonly held: Verification[] = [];

  constructor(
    private readonly session: Session,
    private readonly review: Review,
  ) {
    const { audience, options, previews } = session;
    const { intents, isShadow, needsConsent } = review;
    const isApproved = review.acceptsInterruption || options.ifPlan !== undefined;
    this.consent = new Consent(intents);
    this.asks = !isApproved && (intents ? audience.isAtPrompt && !saysYes(options) : isInteractive(session, review));
    this.question = (needsConsent && !options.dryRun) || (this.asks && !isShadow) ? review.question : undefined;
    const shows = intents ? !isApproved && isWatched(session) : this.asks;
    if (review.diff === 'show' && audience.isOnTerminal && !previews) this.merged = (merged) => this.showDiff(merged);
    if (shows || this.question !== undefined) this.planned = (impact, { base }) => this.confirm(impact, base);
    else if (review.logsImpact && !options.dryRun) this.planned = (impact) => this.log(impact);
  }

  get isDiffShown(): boolean {
    return this.review.diff === 'shown' || this.diffText !== undefined;
  }

  /** Prints the diff again only if a concurrent change has altered it. */
  private async showDiff({ diff }: Parameters<NonNullable<Reviewer['merged']>>[0]): Promise<void> {
    const { PREVIEW, previewOfDiff } = await import('../plan/preview.js');
    const text = PREVIEW.render.text(await previewOfDiff(diff), this.session);
    if (text !== this.diffText) this.session.narrate(text);
    this.diffText = text;
  }

  async verified(verdict: Verification): Promise<boolean> {
    const { session, review } = this;
    const { standing } = await import('../../lib/editing/checks.js');
    const { isRefused, verificationFailed } = await import('../../lib/editing/transaction.js');
    const isForced = review.force || session.options.force;
    const refusals = standing(verdict.refusals, isForced);
    if (review.intents) {
      for (const each of verdict.findings)
        session.tell({ ...each, level: refusals.includes(each) ? 'error' : 'warning' });
      if (refusals.length > 0) throw verificationFailed({ refusals });
      return false;
    }
    const isDraft = review.isShadow && session.audience.isAtPrompt;
    const shown = isDraft ? { ...verdict, findings: verdict.findings.filter((each) => !isSideEffect(each)) } : verdict;
    if (this.asks && session.audience.isOnTerminal && !isRefused(verdict, true)) this.held.push(shown);
    else showVerdict(session, shown);
    if (verdict.accepted) return false;
    if (isRefused(verdict, true)) throw new CibError('EINVAL', verificationFailed({ refusals }).message);
    if (isForced) session.say('info', 'commit forced');
    else this.refusing = verdict;
    // Without a plan to show, a refusal need not wait for one.
    if (this.refusing && !this.asks) await this.ask();
    return true;
  }

  /** Also ends a review that has no plan. */
  async approved(): Promise<void> {
    this.showHeld();
    await this.ask();
  }

  showHeld(): void {
    for (const verdict of this.held.splice(0)) showVerdict(this.session, verdict);
  }

  /** @returns whether it has asked */
  private async confirm(impact: Impact, base: Element): Promise<boolean> {
    const { session, review } = this;
    const harm = this.consent.take(impact, base);
    const isUnknown = impact.unknown !== undefined && impact.effects.length === 0;
    // What a verb requests needs no plan before it is carried out.
    const isNews = review.intents
      ? isHarmful(harm) || isUnknown || impact.notices || this.isPlanShown
      : hasImpact(impact);
    if (isNews || this.question !== undefined) {
      this.isPlanShown = true;
      if (!isLongPlan(impact) && !this.refusing) this.showHeld();
      session.narrate(impactTextFor(session, impact, review.isShadow));
      this.showHeld();
    }
    const isAtRisk = this.asks && !review.isShadow && (isHarmful(harm) || (impact.stalled && !review.intents));
    return this.ask(isAtRisk ? (closing) => questionAbout(impact, harm, closing) : undefined);
  }

  /**
   * Asks all that is open in one question.
   * @param withHarm puts the harm of the plan before it
   * @throws Declined
   */
  private async ask(withHarm?: (closing: string | undefined) => string): Promise<boolean> {
    const { session, question, refusing } = this;
    const despite = question === undefined ? DESPITE_FINDINGS : `The verification has failed. ${question}`;
    const closing = refusing ? despite : question;
    const text = withHarm ? withHarm(closing) : closing;
    if (text === undefined) return false;
    this.showHeld();
    this.question = undefined;
    this.refusing = undefined;
    // Only a user who has seen the findings can accept them by an answer.
    if (refusing && (session.options.dryRun || session.options.yes)) throw await this.refusal(refusing);
    if (await session.ask(text)) return true;
    if (!refusing) throw cancelled();
    const isSingle = !session.canAsk && !session.answer && session.line === 0;
    if (isSingle && (await session.console.askIfTyped?.('Do you still want to commit (y/n)? '))) return true;
    throw await this.refusal(refusing);
  }

  /** Shows the codes that accept the findings. A document has them in its error. */
  private async refusal(verdict: Verification): Promise<Declined> {
    const { verificationFailed } = await import('../../lib/editing/transaction.js');
    const { message } = verificationFailed(verdict);
    if (!this.session.answer && verdict.refusals.length > 0) this.session.say('error', message);
    return new Declined(isOnlyRunning(verdict) ? 'EBUSY' : 'EINVAL', message);
  }

  private log(impact: Impact): void {
    const { session } = this;
    if (!hasImpact(impact)) return;
    this.isPlanShown = true;
    if (session.answer) session.say('info', impactTextFor(session, impact).trimEnd());
    else session.console.err(impactTextFor(session, impact));
  }
}

/** The change is valid, but removes resources that would have to be stopped first. */
export function isOnlyRunning({ violations, findings }: Verification): boolean {
  const errors = [...violations, ...findings].filter(({ level }) => level === 'error');
  return errors.length > 0 && errors.every(({ code }) => code === 'removes-running');
}

export function showVerdict(session: Session, { violations, findings }: Verification): void {
  for (const each of [...violations, ...findings]) session.tell(each);
  if (session.env['METRONOME_LAB'] && findings.some(({ code }) => code === 'fence-device-missing'))
    session.say('info', 'to configure fencing in a lab: crm configure primitive power stonith:fence_lab');
}
