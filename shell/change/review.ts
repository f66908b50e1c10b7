/** The one reviewer of crm's changes. It shows their findings and their plan, and then asks at most one question. */

import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { Verification } from '../../lib/editing/checks.js';
import { hasImpact, type Impact, isLongPlan } from '../../lib/editing/impact.js';
import type { Reviewer } from '../../lib/editing/transaction.js';
import { impactTextFor } from '../plan/impact-text.js';
import type { Session } from '../session.js';
import { Consent } from './consent.js';
import { isOnlyRunning, isSideEffect, showVerdict } from './findings.js';
import { isHarmful, questionAbout } from './question.js';
import { type Review, reviewMode } from './review-mode.js';

/** The user declined, or could not be asked. The reason was already shown. */
export class Declined extends CibError {}

export const cancelled = (): Declined => new Declined('ECANCELED', 'cancelled; nothing was changed');

const DESPITE_FINDINGS = 'Do you still want to commit?';

/** The transaction calls `merged`, `verified`, `planned` and `approved`, in that order, and again if the CIB has changed. */
export class UserReview implements Reviewer {
  /** The transaction computes the diff and the plan only if these two exist. */
  readonly merged: Reviewer['merged'];
  readonly planned: Reviewer['planned'];
  isPlanShown = false;
  private diffText: string | undefined;
  private readonly consent: Consent;
  private readonly asksUser: boolean;
  /** The command's own question, until it has been asked. */
  private question: string | undefined;
  /** Findings that refuse the change, unless the user's answer accepts them. */
  private unaccepted: Verification | undefined;
  /** Warnings that wait for the plan, which could push them off the screen. */
  private readonly postponed: Verification[] = [];

  constructor(
    private readonly session: Session,
    private readonly review: Review,
  ) {
    const { asksUser, question, showsDiff, plan } = reviewMode(session, review);
    this.consent = new Consent(review.intents);
    this.asksUser = asksUser;
    this.question = question;
    if (showsDiff) this.merged = (merged) => this.showDiff(merged);
    if (plan === 'show') this.planned = (impact, { base }) => this.confirmPlan(impact, base);
    if (plan === 'log') this.planned = (impact) => this.logPlan(impact);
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

  /**
   * Shows the findings. A question about them waits for the plan.
   * @returns whether the change goes on although its verification has failed
   * @throws CibError if neither `--force` nor an answer can accept them
   */
  async verified(verdict: Verification): Promise<boolean> {
    const { session, review } = this;
    const { standing } = await import('../../lib/editing/checks.js');
    const { isRefused, verificationFailed } = await import('../../lib/editing/transaction.js');
    const isForced = review.force || session.options.force;
    const refusals = standing(verdict.refusals, isForced);
    // A command that writes at once never asks about a finding.
    if (review.intents) {
      for (const each of verdict.findings)
        session.tell({ ...each, level: refusals.includes(each) ? 'error' : 'warning' });
      if (refusals.length > 0) throw verificationFailed({ refusals });
      return false;
    }
    const isFinal = isRefused(verdict, true);
    const isDraft = review.isShadow && session.audience.isAtPrompt;
    const shown = isDraft ? { ...verdict, findings: verdict.findings.filter((each) => !isSideEffect(each)) } : verdict;
    if (this.asksUser && session.audience.isOnTerminal && !isFinal) this.postponed.push(shown);
    else showVerdict(session, shown);
    if (verdict.accepted) return false;
    if (isFinal) throw new CibError('EINVAL', verificationFailed({ refusals }).message);
    if (isForced) session.say('info', 'commit forced');
    else this.unaccepted = verdict;
    // Without a plan to show, a refusal need not wait for one.
    if (this.unaccepted && !this.asksUser) await this.ask();
    return true;
  }

  /** Also ends a review that has no plan. */
  async approved(): Promise<void> {
    this.showPostponed();
    await this.ask();
  }

  showPostponed(): void {
    for (const verdict of this.postponed.splice(0)) showVerdict(this.session, verdict);
  }

  /** @returns whether it has asked */
  private async confirmPlan(impact: Impact, base: Element): Promise<boolean> {
    const { session, review } = this;
    const harm = this.consent.take(impact, base);
    const isUnknown = impact.unknown !== undefined && impact.effects.length === 0;
    // What a verb requests needs no plan before it is carried out.
    const isNews = review.intents
      ? isHarmful(harm) || isUnknown || impact.notices || this.isPlanShown
      : hasImpact(impact);
    if (isNews || this.question !== undefined) {
      this.isPlanShown = true;
      if (!isLongPlan(impact) && !this.unaccepted) this.showPostponed();
      session.narrate(impactTextFor(session, impact, review.isShadow));
      this.showPostponed();
    }
    const isAtRisk = this.asksUser && !review.isShadow && (isHarmful(harm) || (impact.stalled && !review.intents));
    return this.ask(isAtRisk ? (closing) => questionAbout(impact, harm, closing) : undefined);
  }

  /**
   * Asks all that is open in one question.
   * @param withHarm puts the harm of the plan before it
   * @throws Declined
   */
  private async ask(withHarm?: (closing: string | undefined) => string): Promise<boolean> {
    const { session, question, unaccepted } = this;
    const despite = question === undefined ? DESPITE_FINDINGS : `The verification has failed. ${question}`;
    const closing = unaccepted ? despite : question;
    const text = withHarm ? withHarm(closing) : closing;
    if (text === undefined) return false;
    this.showPostponed();
    this.question = undefined;
    this.unaccepted = undefined;
    // Only a user who has seen the findings can accept them by an answer.
    if (unaccepted && (session.options.dryRun || session.options.yes)) throw await this.refusal(unaccepted);
    if (await session.ask(text)) return true;
    if (!unaccepted) throw cancelled();
    const isSingle = !session.canAsk && !session.answer && session.line === 0;
    if (isSingle && (await session.console.askIfTyped?.('Do you still want to commit (y/n)? '))) return true;
    throw await this.refusal(unaccepted);
  }

  /** Shows the codes that accept the findings. A document has them in its error. */
  private async refusal(verdict: Verification): Promise<Declined> {
    const { verificationFailed } = await import('../../lib/editing/transaction.js');
    const { message } = verificationFailed(verdict);
    if (!this.session.answer && verdict.refusals.length > 0) this.session.say('error', message);
    return new Declined(isOnlyRunning(verdict) ? 'EBUSY' : 'EINVAL', message);
  }

  private logPlan(impact: Impact): void {
    const { session } = this;
    if (!hasImpact(impact)) return;
    this.isPlanShown = true;
    if (session.answer) session.say('info', impactTextFor(session, impact).trimEnd());
    else session.console.err(impactTextFor(session, impact));
  }
}
