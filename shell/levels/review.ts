/** crm's side of a transaction: its settings, and a review that shows findings, impact and conflicts, and asks. */

import type { Side } from '../../cib/merge/conflict.js';
import { CibError } from '../../cib/result/error.js';
import { agentCatalog } from '../../lib/agents/catalog.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { CheckSettings, Verification } from '../../lib/editing/checks.js';
import { hasImpact, type Impact, isLongPlan } from '../../lib/editing/impact.js';
import type { Change, Committed, Preconditions, Reviewer, TransactionSettings } from '../../lib/editing/transaction.js';
import type { CommitEdits, ConflictPolicy, Edits } from '../../lib/editing/workspace.js';
import { isObserved, safeguardsOf, trialTime } from '../outcome/change.js';
import { Consent } from '../outcome/consent.js';
import { impactTextFor } from '../plan/impact-text.js';
import { canChoose } from '../questions.js';
import type { Session } from '../session.js';
import { waiterOf } from '../wait.js';
import { type CommitWords, warnOfLostComment } from './commit-words.js';
import { secretNames } from './secrets.js';

/** The user declined, or could not be asked. The reason was already shown. */
export class Declined extends CibError {}

export const cancelled = (): Declined => new Declined('ECANCELED', 'cancelled; nothing was changed');

/** The checks that the user's options enable. */
export async function checkSettings(session: Session): Promise<CheckSettings> {
  const preferences = await session.preferences();
  return {
    env: session.env,
    agents: agentCatalog(session.env),
    frequency: preferences.get('core.check_frequency') as CheckSettings['frequency'],
    strict: preferences.get('core.check_mode') === 'strict',
    ignoreMissing: preferences.isOn('core.ignore_missing_metadata'),
    refusesRunning: preferences.get('core.delete_running') === 'refuse',
  };
}

export const isInteractive = ({ canAsk, options }: Session, { force }: Pick<CommitWords, 'force'>): boolean =>
  canAsk && !force && !options.dryRun;

export interface ReviewOptions extends CommitWords, Pick<CheckSettings, 'statedClusterName'> {
  /** The user has accepted whatever the change interrupts. */
  readonly acceptsInterruption?: boolean | undefined;
  /** Print the impact on stderr when there is no prompt. */
  readonly logsImpact?: boolean;
  /** On a terminal, print the diff, which the user may not have made. */
  readonly showsDiff?: boolean;
  /** The change goes to a shadow copy, which interrupts nothing before `cib commit`. */
  readonly isShadow?: boolean;
  /** Asked on a terminal even if no resource is interrupted. */
  readonly question?: string | undefined;
  readonly preconditions?: Preconditions;
}

/** @param line as for `conflictPolicy`; without it, conflicts cannot be resolved */
export async function transactionSettings(
  session: Session,
  options: ReviewOptions,
  line?: string,
): Promise<TransactionSettings> {
  const force = options.force || session.options.force;
  const trial = trialTime(session, options.isShadow === true);
  const confirmWithin = options.confirmWithin ?? trial;
  return {
    ...(line === undefined
      ? { secret: await secretNames(session) }
      : await conflictPolicy(session, line, options.prefer)),
    ...options.preconditions,
    now: session.now,
    env: session.env,
    rulesAt: options.at,
    checks: { ...(await checkSettings(session)), statedClusterName: options.statedClusterName },
    acceptsErrors: force,
    withoutQuorum: force,
    removal: { waiter: await waiterOf(session), force, confirmWithin: trial && confirmWithin },
    confirmWithin,
    note: options.note,
    test: await testGateFor(session, options.test),
    impactOf: options.isShadow ? impactInShadow(session, options.at) : undefined,
  };
}

export const impactInShadow =
  (session: Session, at?: number): TransactionSettings['impactOf'] =>
  async (edits) =>
    (await import('./cib/present.js')).impactOfCopy(session, edits, undefined, at);

/** What the constructor of a transaction takes. */
export interface Commit {
  readonly client: CibClient;
  readonly source: Edits | Change;
  readonly settings: TransactionSettings;
}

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

/** Commit under the options that guard and follow a change. */
export async function commitObserved(
  session: Session,
  { client, source, settings }: Commit,
  reviewer: Reviewer,
): Promise<Committed> {
  const { Transaction } = await import('../../lib/editing/transaction.js');
  const safeguards = safeguardsOf(session, client.backend === 'shadow');
  const admitting: Reviewer = {
    ...reviewer,
    approved(edits, impact) {
      session.change.isAdmitted = true;
      return reviewer.approved?.(edits, impact);
    },
  };
  const committed = await new Transaction(client, source, { ...safeguards, ...settings })
    .commit(await observing(session, client, admitting))
    .catch(async (error: unknown) => (await import('../outcome/safeguards.js')).showRefusedPlan(session, error));
  if (committed.changesStatus && session.answer) session.answer.changed = true;
  else if (!committed.version && !committed.changesStatus) await commitNothing(session, client);
  return committed;
}

async function observing(session: Session, client: CibClient, reviewer: Reviewer): Promise<Reviewer> {
  warnOfLostComment(session, client);
  session.change.hasCommitted ||= client.backend === 'live';
  if (!isObserved(session, client)) return reviewer;
  return (await import('../outcome/observe.js')).observed(session, client, reviewer);
}

/** Call it before a request to the fencer, which has no plan. */
export async function followUnplanned(session: Session): Promise<void> {
  session.change.hasCommitted = true;
  await (await import('../outcome/observe.js')).openLog(session);
}

/**
 * A commit that finds nothing to write is still awaited.
 * @throws CibError if --if-plan names a change
 */
export async function commitNothing(session: Session, client: CibClient): Promise<void> {
  session.change.hasCommitted ||= client.backend === 'live';
  if (client.backend === 'live') await (await import('../outcome/other-trial.js')).relyOnCluster(session, client);
  const safeguards = safeguardsOf(session, client.backend === 'shadow');
  if (safeguards.ifPlan === undefined || session.change.isAdmitted) return;
  const { emptyPlan } = await import('../../lib/editing/transaction.js');
  await (await import('../outcome/safeguards.js')).admitPlan(session, await emptyPlan(safeguards));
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
      if (options.force || session.options.force) session.say('info', 'commit forced');
      else await confirmDespite(session, verdict);
      return true;
    },
    approved: () => showHeld(session, held),
    planned: shouldAsk
      ? (impact, { base }) => confirmImpact(session, impact, consent.take(impact, base).length > 0, options, held)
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

export const testGateFor = async (session: Session, file: string | undefined): Promise<TransactionSettings['test']> =>
  file === undefined ? undefined : (await import('../scenarios/run.js')).testGate(session, file);

export function showVerdict(session: Session, { violations, findings }: Verification): void {
  for (const each of [...violations, ...findings]) session.tell(each);
  if (session.env['METRONOME_LAB'] && findings.some(({ code }) => code === 'fence-device-missing'))
    session.say('info', 'to configure fencing in a lab: crm configure primitive power stonith:fence_lab');
}

/**
 * Asks for confirmation if running resources would be interrupted, or the command has a question of its own.
 * @param interrupts in a way that the user has not approved yet
 * @returns whether it has asked
 */
async function confirmImpact(
  session: Session,
  impact: Impact,
  interrupts: boolean,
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
  const question = interrupts || impact.stalled ? 'Running resources will be interrupted. Do you want to commit?' : own;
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

/** @param line the command line to suggest, with `mine` or `theirs` appended */
export async function conflictPolicy(
  session: Session,
  line: string,
  prefer: Side | undefined,
): Promise<ConflictPolicy> {
  const secret = await secretNames(session);
  const loadConflicts = () => import('./conflicts.js');
  return {
    prefer,
    chooser: canChoose(session) ? (await loadConflicts()).chooserFor(session, secret) : undefined,
    describe: async (conflict) => (await loadConflicts()).conflictLines(conflict, secret),
    secret,
    advice: `resolve with \`${line} mine\` or \`${line} theirs\`, or on a terminal one by one`,
  };
}

/**
 * How the commands on the history commit to the cluster.
 * @param line as for `conflictPolicy`
 */
export const historyCommit =
  (session: Session, line: string, options: ReviewOptions, advice?: string): CommitEdits =>
  async (edits) => {
    const settings = { ...(await transactionSettings(session, options, line)), ...(advice && { advice }) };
    return commitReviewed(
      session,
      { client: await session.cib(), source: edits, settings },
      {
        ...options,
        logsImpact: true,
      },
    );
  };
