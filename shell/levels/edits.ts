import { CibError } from '../../cib/result/error.js';
import type { Impact } from '../../lib/editing/impact.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { report } from '../report.js';
import type { Session } from '../session.js';
import { exposureFinder } from './schedule.js';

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
  const { commit } = await import('../../lib/editing/workspace.js');
  const { sideEffectWarnings } = await import('../../lib/editing/edits.js');
  try {
    const client = await session.cib();
    const warnings = await sideEffectWarnings(workspace, client, session.now(), workspace.changed);
    for (const text of warnings) session.say('warning', text);
    await commit(client, workspace);
    return true;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    report(session, error);
    return false;
  }
}

/** The command was typed at the prompt of `configure`, where users expect every edit to be staged. */
export const isAtPrompt = ({ prompter, wasConfiguring }: Session): boolean => prompter !== undefined && wasConfiguring;

/** The impact of committing the staged edits now; in a shadow copy, of committing the copy with them. */
export async function impactNow(session: Session): Promise<Impact> {
  const { impactOfEdits } = await import('../../lib/editing/impact.js');
  const edits = await (await import('../following.js')).pendingCommit(session);
  if (session.env['CIB_shadow']) {
    const impact = await (await import('./cib/present.js')).impactOfCopy(session, edits);
    if (impact) return impact;
    session.say('warning', 'this covers only the staged edits, with the status in the shadow copy; see `cib plan`');
  }
  return impactOfEdits(edits, await session.cib(), session.now().getTime(), undefined, exposureFinder(session));
}
