/** The review of staged edits and shadow copies: it shows their findings and their plan, and asks. */

import { CibError } from '../../cib/result/error.js';
import type { Verification } from '../../lib/editing/checks.js';
import { hasImpact, type Impact, isLongPlan } from '../../lib/editing/impact.js';
import type { Committed, Reviewer } from '../../lib/editing/transaction.js';
import type { CommitEdits } from '../../lib/editing/workspace.js';
import { type CommitWords, warnOfLostComment } from '../levels/commit-words.js';
import { impactTextFor } from '../plan/impact-text.js';
import type { Session } from '../session.js';
import { type Commit, commitObserved } from './commit.js';
import { Consent } from './consent.js';
import { type Harm, isHarmful, questionAbout } from './question.js';
import { type ReviewOptions, transactionSettings } from './settings.js';

/** The user declined, or could not be asked. The reason was already shown. */
export class Declined extends CibError {}

export const cancelled = (): Declined => new Declined('ECANCELED', 'cancelled; nothing was changed');

export const isInteractive = ({ canAsk, options }: Session, { force }: Pick<CommitWords, 'force'>): boolean =>
  canAsk && !force && !options.dryRun;

/**
 * Commit with the user's review.
 * @throws Declined, or another CibError with nothing changed
 */
export async function commitReviewed(session: Session, commit: Commit, options: ReviewOptions): Promise<Committed> {
  warnOfLostComment(session, commit.client, options.note);
  const held: Verification[] = [];
  try {
    return await commitObserved(session, commit, reviewerFor(session, options, held));
  } catch (error) {
    // No caller reports this error.
    if (error instanceof Declined) session.answer?.failWith(error);
    throw error;
  } finally {
    showHeld(session, held);
  }
}

function showHeld(session: Session, held: Verification[]): void {
  for (const verdict of held.splice(0)) showVerdict(session, verdict);
}

/** @param held collects the warnings that wait for the plan, which could push them off the screen */
function reviewerFor(session: Session, options: ReviewOptions, held: Verification[]): Reviewer {
  const isApproved = options.acceptsInterruption || session.options.ifPlan !== undefined;
  const shouldAsk = isInteractive(session, options) && !isApproved;
  const consent = new Consent();
  const shouldLog = options.logsImpact === true && !session.options.dryRun;
  return {
    merged: options.showsDiff && session.isOnTerminal && !session.previews ? diffPrinter(session) : undefined,
    async verified(verdict) {
      if (shouldAsk && session.isOnTerminal && verdict.accepted) held.push(verdict);
      else showVerdict(session, verdict);
      if (verdict.accepted) return false;
      const { isRefused, verificationFailed } = await import('../../lib/editing/transaction.js');
      const isForced = options.force || session.options.force;
      if (isRefused(verdict, true)) {
        const refusals = (await import('../../lib/editing/checks.js')).standing(verdict.refusals, isForced);
        throw new CibError('EINVAL', verificationFailed({ refusals }).message);
      }
      if (isForced) session.say('info', 'commit forced');
      else await confirmDespite(session, verdict);
      return true;
    },
    approved: () => showHeld(session, held),
    planned: shouldAsk
      ? (impact, { base }) => confirmImpact(session, impact, consent.take(impact, base), options, held)
      : shouldLog
        ? (impact) => log(session, impact)
        : undefined,
  };
}

/** @throws Declined unless the user wants to commit what the findings refuse */
async function confirmDespite(session: Session, verdict: Verification): Promise<void> {
  const code = isOnlyRunning(verdict) ? 'EBUSY' : 'EINVAL';
  if (session.options.dryRun) throw new Declined(code, 'verification failed');
  if (await session.ask('Do you still want to commit?')) return;
  const isSingle = !session.canAsk && !session.answer && session.line === 0;
  if (isSingle && (await session.console.askIfTyped?.('Do you still want to commit (y/n)? '))) return;
  throw new Declined(code, 'verification failed; nothing was changed (`force` commits anyway)');
}

/** The change is valid, but removes resources that would have to be stopped first. */
export function isOnlyRunning({ violations, findings }: Verification): boolean {
  const errors = [...violations, ...findings].filter(({ level }) => level === 'error');
  return errors.length > 0 && errors.every(({ code }) => code === 'removes-running');
}

/** Prints the diff again only if a concurrent change has altered it. */
function diffPrinter(session: Session): Reviewer['merged'] {
  let shown: string | undefined;
  return async ({ diff }) => {
    const { PREVIEW, previewOfDiff } = await import('../plan/preview.js');
    const text = PREVIEW.render.text(await previewOfDiff(diff), session);
    if (text !== shown) session.narrate(text);
    shown = text;
    session.change.isDiffShown = true;
  };
}

export function showVerdict(session: Session, { violations, findings }: Verification): void {
  for (const each of [...violations, ...findings]) session.tell(each);
  if (session.env['METRONOME_LAB'] && findings.some(({ code }) => code === 'fence-device-missing'))
    session.say('info', 'to configure fencing in a lab: crm configure primitive power stonith:fence_lab');
}

/**
 * Asks for confirmation if running resources would be interrupted, or the command has a question of its own.
 * @param harm that the user has not approved yet
 * @returns whether it has asked
 */
async function confirmImpact(
  session: Session,
  impact: Impact,
  harm: Harm,
  options: ReviewOptions,
  held: Verification[],
): Promise<boolean> {
  const { change } = session;
  if (!hasImpact(impact) && options.question === undefined) return false;
  const own = change.isPlanShown ? undefined : options.question;
  change.isPlanShown = true;
  if (!isLongPlan(impact)) showHeld(session, held);
  session.narrate(impactTextFor(session, impact, options.isShadow));
  showHeld(session, held);
  const question = isHarmful(harm) || impact.stalled ? questionAbout(impact, harm) : own;
  if (question === undefined || options.isShadow) return false;
  if (!(await session.ask(question))) throw cancelled();
  return true;
}

function log(session: Session, impact: Impact): void {
  if (!hasImpact(impact)) return;
  session.change.isPlanShown = true;
  if (session.answer) session.say('info', impactTextFor(session, impact).trimEnd());
  else session.console.err(impactTextFor(session, impact));
}

/**
 * How the commands on the history commit to the cluster.
 * @param line as for `conflictPolicy`
 */
export const historyCommit =
  (session: Session, line: string, options: ReviewOptions, advice?: string): CommitEdits =>
  async (edits) => {
    const settings = { ...(await transactionSettings(session, options, line)), ...(advice && { advice }) };
    const commit = { client: await session.cib(), source: edits, settings };
    return commitReviewed(session, commit, { ...options, logsImpact: true });
  };
