/** The commands that write at once. They take the steps of `commit`, and ask no question about a finding. */

import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { FindingCode } from '../../lib/editing/checks.js';
import type { Operation, Remark } from '../../lib/editing/operations.js';
import type { Change, Committed, TransactionSettings } from '../../lib/editing/transaction.js';
import type { Edits, Workspace } from '../../lib/editing/workspace.js';
import { secretNames } from '../levels/secrets.js';
import { report } from '../report.js';
import type { Session } from '../session.js';
import { commitReviewed } from './commit.js';
import type { Intent } from './consent.js';
import { isGuarded, trialTime } from './options.js';
import type { Review } from './review-mode.js';
import { checkSettings, impactInShadow } from './settings.js';

export interface Immediate extends Pick<Review, 'intents' | 'question' | 'needsConsent'> {
  /** The command has shown a plan of its own, and asked. */
  readonly isApproved?: boolean;
  /** The objects that the command names. What happens to others is a side effect. */
  readonly named?: ReadonlySet<string> | undefined;
  /** They replace the usual ones. */
  readonly settings?: Partial<TransactionSettings>;
}

/**
 * Change the configuration and commit at once. If edits are already staged, the change is only staged too.
 * @param change asks any questions and makes the change; returns false on failure, or what its verb asks for
 * @returns whether it succeeded
 */
export async function editNow(
  session: Session,
  change: (workspace: Workspace) => Promise<boolean | readonly Intent[]> | boolean,
): Promise<boolean> {
  const pending = session.openWorkspace?.isChanged === true;
  if (pending) session.say('info', `${session.command}: Currently editing the CIB, changes will not be committed`);
  // Reread the CIB, which others may have changed.
  if (!pending) session.dropWorkspace();
  const workspace = await session.workspace();
  if (pending) return (await change(workspace)) !== false;
  try {
    const result = await change(workspace);
    return result !== false && (await write(session, workspace, result === true ? [] : result));
  } finally {
    // Discard any partial edits of a failed change.
    session.dropWorkspace();
  }
}

async function write(session: Session, workspace: Workspace, intents: readonly Intent[]): Promise<boolean> {
  try {
    await commitNow(session, workspace, { intents, named: workspace.changed });
    return true;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    report(session, error);
    return false;
  }
}

/**
 * Commit the edits of an operation.
 * @param remarks gets the operation's, also if it fails
 */
export async function operate(
  session: Session,
  operation: Operation,
  options: Immediate = {},
  remarks: Remark[] = [],
): Promise<Committed> {
  const { changeBy } = await import('../../lib/editing/transaction.js');
  return commitNow(session, await changeBy(await session.cib(), operation, remarks), options);
}

/** The session's CIB for code that sends Pacemaker's own requests. Each is an operation. */
export async function committingCib(session: Session, options: Immediate = {}): Promise<CibClient> {
  const { byRequest, committingClient } = await import('../../lib/editing/transaction.js');
  const client = await session.cib();
  const needsPlan = isGuarded(session, client.backend === 'shadow');
  return committingClient(client, (request) => operate(session, byRequest(request, session.now, needsPlan), options));
}

/**
 * Verifies an operation in advance, for a command that has to write something else before it.
 * @param resolved the finding that this earlier write resolves
 * @throws CibError if `commitNow` would refuse the operation
 */
export async function refuseFaulty(session: Session, operation: Operation, resolved: FindingCode): Promise<void> {
  const { commandChecks, standing } = await import('../../lib/editing/checks.js');
  const { changeBy, Transaction, verificationFailed } = await import('../../lib/editing/transaction.js');
  const client = await session.cib();
  const settings = { now: session.now, checks: commandChecks(await checkSettings(session), undefined) };
  const { refusals } = await new Transaction(client, await changeBy(client, operation), settings).verify();
  const errors = standing(refusals, session.options.force).filter(({ code }) => code !== resolved);
  for (const each of errors) session.tell({ ...each, level: 'error' });
  if (errors.length > 0) throw verificationFailed({ refusals: errors });
}

/** Reports the problems that the change adds, and is refused by its errors. */
export async function commitNow(session: Session, source: Edits | Change, options: Immediate = {}): Promise<Committed> {
  const { commandChecks } = await import('../../lib/editing/checks.js');
  const { now, gateEnv: env } = session;
  const { force } = session.options;
  const client = await session.cib();
  const isShadow = Boolean(env['CIB_shadow']);
  const settings: TransactionSettings = {
    now,
    env,
    secret: await secretNames(session),
    checks: commandChecks(await checkSettings(session), options.named),
    acceptsErrors: force,
    confirmWithin: trialTime(session, isShadow),
    impactOf: isShadow ? impactInShadow(session) : undefined,
    ...options.settings,
  };
  const { intents = [], isApproved, question, needsConsent = false } = options;
  const acceptsInterruption = isApproved || client.backend !== 'live';
  return commitReviewed(
    session,
    { client, source, settings },
    { force, intents, acceptsInterruption, question, needsConsent },
  );
}

/** The command was typed at the prompt of `configure`, where users expect every edit to be staged. */
export const isAtPrompt = ({ audience, wasConfiguring }: Session): boolean => audience.isAtPrompt && wasConfiguring;
