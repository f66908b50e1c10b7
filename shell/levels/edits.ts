import { CibError } from '../../cib/result/error.js';
import { removalFindings } from '../../tools/configuration/checks/removals.js';
import type { Impact } from '../../tools/configuration/impact/impact.js';
import type { Verdict, VerifyOptions } from '../../tools/configuration/workspace/verify.js';
import type { Workspace } from '../../tools/configuration/workspace/workspace.js';
import { report } from '../report.js';
import type { Session } from '../session.js';

/**
 * Change the configuration from a level where nothing is edited: what was changed is written at once.
 * If the configuration is being edited, the change becomes a part of that.
 * @param change asks what has to be asked, and makes the change; false if it could not
 * @returns whether all went well
 */
export async function editNow(
  session: Session,
  change: (workspace: Workspace) => Promise<boolean> | boolean,
): Promise<boolean> {
  const pending = session.openWorkspace?.isChanged === true;
  if (pending) session.say('info', `${session.command}: Currently editing the CIB, changes will not be committed`);
  // What others did since it was read counts too.
  if (!pending) session.dropWorkspace();
  const workspace = await session.workspace();
  if (pending) return change(workspace);
  try {
    return (await change(workspace)) && (await write(session, workspace));
  } finally {
    // Half of a failed change must not stay staged.
    session.dropWorkspace();
  }
}

async function write(session: Session, workspace: Workspace): Promise<boolean> {
  const { commit } = await import('../../tools/configuration/workspace/commit.js');
  try {
    await commit(await session.cib(), workspace);
    return true;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    report(session, error);
    return false;
  }
}

/** Check a configuration as the user's options say. @param changedOnly look only at what was changed, besides the schema */
export async function verifyAsSet(session: Session, workspace: Workspace, changedOnly: boolean): Promise<Verdict> {
  const [preferences, { verify }] = await Promise.all([
    session.preferences(),
    import('../../tools/configuration/workspace/verify.js'),
  ]);
  const verdict = await verify(workspace, {
    env: session.env,
    now: session.now().getTime(),
    changedOnly,
    frequency: preferences.get('core.check_frequency') as VerifyOptions['frequency'],
    strict: preferences.get('core.check_mode') === 'strict',
    ignoreMissing: preferences.isOn('core.ignore_missing_metadata'),
  });
  if (!session.options.regression) {
    const removals = await removalFindings(await session.cib(), workspace, session.now());
    const accepted = verdict.accepted && removals.every(({ level }) => level !== 'error');
    return { ...verdict, findings: [...verdict.findings, ...removals], accepted };
  }
  // What those tests expect was written down before Pacemaker began to say what it will drop one day.
  return { ...verdict, findings: verdict.findings.filter(({ text }) => !text.includes('is deprecated')) };
}

/** Say what the cluster will do. Nobody need be asked unless something that runs is interrupted. */
export async function isWanted(session: Session, impact: Impact): Promise<boolean> {
  if (impact.effects.length === 0) return true;
  const { impactText } = await import('../../tools/configuration/impact/impact.js');
  session.narrate(impactText(impact));
  return !impact.interrupts || session.ask('Running resources will be interrupted. Do you want to commit?');
}

/** What the edits at hand would set going now. */
export async function impactNow(session: Session): Promise<Impact> {
  const { impactOfEdits } = await import('../../tools/configuration/impact/edits.js');
  return impactOfEdits(await session.workspace(), await session.cib(), session.now().getTime());
}
