/** The settings of a transaction, from crm's options and the user's preferences. */

import type { Side } from '../../cib/merge/conflict.js';
import { agentCatalog } from '../../lib/agents/catalog.js';
import type { CheckSettings } from '../../lib/editing/checks.js';
import type { Preconditions, TransactionSettings } from '../../lib/editing/transaction.js';
import type { ConflictPolicy } from '../../lib/editing/workspace.js';
import type { CommitWords } from '../levels/commit-words.js';
import { secretNames } from '../levels/secrets.js';
import { canChoose } from '../questions.js';
import type { Session } from '../session.js';
import { waiterOf } from '../wait.js';
import { trialTime } from './options.js';
import type { Review } from './review-mode.js';

/** The checks that the user's options enable. */
export async function checkSettings(session: Session): Promise<CheckSettings> {
  const preferences = await session.preferences();
  return {
    writer: 'commit',
    env: session.gateEnv,
    agents: agentCatalog(session.env),
    frequency: preferences.get('core.check_frequency') as CheckSettings['frequency'],
    strict: preferences.get('core.check_mode') === 'strict',
    ignoreMissing: preferences.isOn('core.ignore_missing_metadata'),
    refusesRunning: preferences.get('core.delete_running') === 'refuse',
  };
}

export interface ReviewOptions extends CommitWords, Omit<Review, 'force'>, Pick<CheckSettings, 'statedClusterName'> {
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
    env: session.gateEnv,
    rulesAt: options.at,
    checks: { ...(await checkSettings(session)), statedClusterName: options.statedClusterName },
    acceptsErrors: force,
    withoutQuorum: force,
    removal: { waiter: await waiterOf(session), force },
    confirmWithin,
    note: options.note,
    test: await testGateFor(session, options.test),
    impactOf: options.isShadow ? impactInShadow(session, options.at) : undefined,
  };
}

export const impactInShadow =
  (session: Session, at?: number): TransactionSettings['impactOf'] =>
  async (edits) =>
    (await import('../levels/cib/present.js')).impactOfCopy(session, edits, undefined, at);

export const testGateFor = async (session: Session, file: string | undefined): Promise<TransactionSettings['test']> =>
  file === undefined ? undefined : (await import('../scenarios/run.js')).testGate(session, file);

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
