import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { Committed, Reviewer, TransactionSettings } from '../../lib/editing/transaction.js';
import type { Edits, Workspace } from '../../lib/editing/workspace.js';
import { asksFirst, isObserved, trialTime } from '../outcome/change.js';
import { report } from '../report.js';
import type { Session } from '../session.js';
import { showTool, type ToolInput } from '../tool.js';
import { checkSettings, commitObserved, impactInShadow, observing } from './review.js';
import { secretNames } from './secrets.js';

/**
 * Change the configuration and commit at once. If edits are already staged, the change is only staged too.
 * @param change asks any questions and makes the change; returns false on failure
 * @returns whether it succeeded
 */
export async function editNow(
  session: Session,
  change: (workspace: Workspace) => Promise<boolean> | boolean,
): Promise<boolean> {
  const pending = session.openWorkspace?.isChanged === true;
  if (pending) session.say('info', `${session.command}: Currently editing the CIB, changes will not be committed`);
  // Reread the CIB, which others may have changed.
  if (!pending) session.dropWorkspace();
  const workspace = await session.workspace();
  if (pending) return change(workspace);
  try {
    return (await change(workspace)) && (await write(session, workspace));
  } finally {
    // Discard any partial edits of a failed change.
    session.dropWorkspace();
  }
}

async function write(session: Session, workspace: Workspace): Promise<boolean> {
  try {
    await commitNow(session, workspace, { named: workspace.changed });
    return true;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    report(session, error);
    return false;
  }
}

interface Immediate {
  /** The objects that the command names. What happens to others is a side effect. */
  readonly named?: ReadonlySet<string> | undefined;
  readonly withoutQuorum?: boolean | undefined;
}

/** A command that writes at once warns of the problems that it adds, and asks nothing. Binding findings refuse it. */
async function immediately(
  session: Session,
  { named, withoutQuorum }: Immediate,
): Promise<[TransactionSettings, Reviewer]> {
  const { advisoryChecks } = await import('../../lib/editing/checks.js');
  const checks = advisoryChecks(await checkSettings(session), named);
  const { force } = session.options;
  const verified: Reviewer['verified'] = ({ findings }) => {
    for (const each of findings) session.tell({ ...each, level: each.isBinding && !force ? 'error' : 'warning' });
    session.change.findings = [...(session.change.findings ?? []), ...findings.map(({ text }) => text)];
  };
  const isShadow = Boolean(session.env['CIB_shadow']);
  const confirmWithin = trialTime(session, isShadow);
  const impactOf = isShadow ? impactInShadow(session) : undefined;
  const { now, env } = session;
  const secret = await secretNames(session);
  return [{ now, env, secret, checks, acceptsErrors: force, withoutQuorum, confirmWithin, impactOf }, { verified }];
}

/** Commit the edits of a command that writes at once. */
export async function commitNow(session: Session, edits: Edits, options: Immediate = {}): Promise<Committed> {
  const [settings, reviewer] = await immediately(session, options);
  const client = await session.cib();
  const planned: Reviewer['planned'] = async (impact) =>
    (await import('../outcome/beyond.js')).confirmBeyond(session, edits.base, impact);
  const asking = asksFirst(session, client) ? { ...reviewer, planned } : reviewer;
  return commitObserved(session, { client, source: edits, settings }, asking);
}

/** The session's CIB for a command that writes by requests. Each is committed as by `commitNow`. */
export async function committingCib(session: Session): Promise<CibClient> {
  const { committingClient } = await import('../../lib/editing/transaction.js');
  await beforeRequests(session);
  const client = await session.cib();
  const [settings, reviewer] = await immediately(session, {});
  return committingClient(client, () => settings, await observing(session, client, reviewer));
}

/**
 * Call it before a command's first request that changes the cluster.
 * @throws CibError if a safeguard refuses it
 */
export async function beforeRequests(session: Session): Promise<void> {
  const { env, change, previews } = session;
  const target = { backend: env['CIB_shadow'] ? 'shadow' : env['CIB_file'] ? 'file' : 'live' } as const;
  change.hasCommitted ||= target.backend === 'live' && !previews;
  if (isObserved(session, target) || asksFirst(session, target))
    await (await import('../outcome/observe.js')).observeTool(session, target);
}

/** The input of a tool that changes the cluster, through its CIB or a daemon. */
export async function changing(session: Session): Promise<ToolInput> {
  await beforeRequests(session);
  return { cib: () => committingCib(session) };
}

/**
 * Run a tool that changes the cluster, and show its output.
 * @returns whether it succeeded
 */
export const changeByTool = async (session: Session, name: string, args: readonly string[]): Promise<boolean> =>
  showTool(session, name, args, await changing(session));

/** The command was typed at the prompt of `configure`, where users expect every edit to be staged. */
export const isAtPrompt = ({ prompter, wasConfiguring }: Session): boolean => prompter !== undefined && wasConfiguring;
