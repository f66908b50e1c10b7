/** Interactive commit review: shows findings, impact and conflicts, and prompts the user. */

import type { Side } from '../../cib/merge/conflict.js';
import { CibError } from '../../cib/result/error.js';
import { agentCatalog } from '../../lib/agents/catalog.js';
import type { CheckSettings, Verdict } from '../../lib/editing/checks.js';
import type { CommitRequest, ConflictPolicy, Reviewer } from '../../lib/editing/commit.js';
import { type Impact, impactText } from '../../lib/editing/impact.js';
import type { Session } from '../session.js';
import { waiterOf } from '../wait.js';
import type { CommitWords } from './commit-words.js';
import { exposureFinder } from './schedule.js';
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
    isRegression: session.options.regression === true,
  };
}

export const isInteractive = ({ canAsk, options }: Session, { force }: Pick<CommitWords, 'force'>): boolean =>
  canAsk && !force && !options.regression && !options.dryRun;

export interface ReviewOptions extends Pick<CommitWords, 'force' | 'test'> {
  /** The user has accepted whatever the change interrupts. */
  readonly acceptsInterruption?: boolean | undefined;
  /** Print the impact on stderr when there is no prompt. */
  readonly logsImpact?: boolean;
  /** The change goes to a shadow copy, which interrupts nothing before `cib commit`. */
  readonly isShadow?: boolean;
  /** Asked on a terminal even if no resource is interrupted. */
  readonly question?: string | undefined;
}

export async function reviewerFor(session: Session, options: ReviewOptions): Promise<Reviewer> {
  const shouldAsk = isInteractive(session, options) && !options.acceptsInterruption;
  const shouldLog = options.logsImpact === true && !session.options.regression && !session.options.dryRun;
  return {
    checks: await checkSettings(session),
    removal: { waiter: await waiterOf(session), force: options.force || session.options.force },
    now: session.now,
    verified: (verdict) => reviewVerdict(session, verdict, options.force),
    test: await testGateFor(session, options.test),
    findExposures: shouldAsk ? exposureFinder(session) : undefined,
    alwaysPlans: options.question !== undefined,
    impactOf: options.isShadow
      ? async (edits) => (await import('./cib/present.js')).impactOfCopy(session, edits)
      : undefined,
    planned: shouldAsk
      ? (impact) => confirmImpact(session, impact, options)
      : shouldLog
        ? (impact) => log(session, impact)
        : undefined,
  };
}

export const testGateFor = async (session: Session, file: string | undefined): Promise<Reviewer['test']> =>
  file === undefined ? undefined : (await import('../scenarios/run.js')).testGate(session, file);

async function reviewVerdict(session: Session, { errors, findings, accepted }: Verdict, force: boolean): Promise<void> {
  for (const text of errors) session.say('error', text);
  for (const { level, text } of findings) session.say(level, text);
  if (session.env['METRONOME_LAB'] && findings.length > 0) {
    const { NEEDS_FENCING } = await import('../../cib/cluster/resources.js');
    if (findings.some(({ text }) => text === NEEDS_FENCING))
      session.say('info', 'to configure fencing in a lab: crm configure primitive power stonith:fence_lab');
  }
  if (accepted) return;
  if (force) session.say('info', 'commit forced');
  else if (session.options.dryRun && !session.options.force) throw new Declined('EINVAL', 'verification failed');
  else if (!(await session.ask('Do you still want to commit?'))) {
    throw new Declined('EINVAL', 'verification failed; nothing was changed (`force` commits anyway)');
  }
}

/** Asks for confirmation if running resources would be interrupted, or the command has a question of its own. */
async function confirmImpact(session: Session, impact: Impact, options: ReviewOptions): Promise<void> {
  session.narrate(impactText(impact, options.isShadow));
  const question = impact.interrupts
    ? 'Running resources will be interrupted. Do you want to commit?'
    : options.question;
  if (question !== undefined && !options.isShadow && !(await session.ask(question))) throw cancelled();
}

function log(session: Session, impact: Impact): void {
  if (session.answer) session.say('info', impactText(impact).trimEnd());
  else session.console.err(impactText(impact));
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
    chooser: session.canChoose ? (await loadConflicts()).chooserFor(session, secret) : undefined,
    describe: async (conflict) => (await loadConflicts()).conflictLines(conflict, secret),
    secret,
    advice: `resolve with \`${line} mine\` or \`${line} theirs\`, or on a terminal one by one`,
  };
}

/** How the commands of the `cib` level commit to the cluster. @param line as for `conflictPolicy` */
export async function commitRequest(
  session: Session,
  line: string,
  words: CommitWords,
  question?: string,
): Promise<CommitRequest> {
  return {
    ...(await conflictPolicy(session, line, words.prefer)),
    confirmWithin: words.confirmWithin,
    note: words.note,
    call: { withoutQuorum: words.force },
    reviewer: await reviewerFor(session, { force: words.force, test: words.test, logsImpact: true, question }),
  };
}
