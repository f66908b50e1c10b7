import { CibError } from '../../../cib/result/error.js';
import type { Grammar } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { report } from '../../report.js';
import type { Session } from '../../session.js';
import { type CommitWords, checkConfirmable, commitWords, sayDeadline } from '../commit-words.js';
import { impactNow, isWanted, verifyAsSet } from '../edits.js';
import { secretNames } from '../secrets.js';

interface CommitRequest extends CommitWords {
  /** Whatever it interrupts. */
  readonly agreed?: boolean;
}

/**
 * Check the edits and write them. Errors stop it unless forced; on a terminal the user is asked.
 * @returns whether the CIB is now what was wanted
 */
export async function commitEdits(session: Session, request: CommitRequest): Promise<boolean> {
  const workspace = await session.workspace();
  if (!workspace.isChanged) {
    session.say('info', 'apparently there is nothing to commit');
    session.say('info', 'try changing something first');
    return true;
  }
  if (!(await isAcceptable(session, request)) || !(await isAgreed(session, request))) return false;
  const { commit } = await import('../../../tools/configuration/workspace/commit.js');
  try {
    await commit(await session.cib(), workspace, { ...request, call: { withoutQuorum: request.force } });
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    await tell(session, error);
    return false;
  }
  session.dropWorkspace();
  if (workspace.isResumed) await forgetDraft(session);
  sayDeadline(session, request);
  return true;
}

async function forgetDraft(session: Session): Promise<void> {
  const { forgetEdits } = await import('../../drafts/offer.js');
  await forgetEdits(session);
}

async function isAcceptable(session: Session, { force }: CommitRequest): Promise<boolean> {
  const { errors, findings, accepted } = await verifyAsSet(session, await session.workspace(), true);
  for (const text of errors) session.say('error', text);
  for (const { level, text } of findings) session.say(level, text);
  if (session.env['METRONOME_LAB'] && findings.length > 0) {
    const { NEEDS_FENCING } = await import('../../../cib/cluster/resources.js');
    if (findings.some(({ text }) => text === NEEDS_FENCING))
      session.say('info', 'to configure fencing in a lab: crm configure primitive power stonith:fence_lab');
  }
  if (accepted) return true;
  if (!force) return session.ask('Do you still want to commit?');
  session.say('info', 'commit forced');
  return true;
}

/** Without a terminal nobody is asked; and a shadow copy interrupts nothing before `cib commit`, which asks. */
async function isAgreed(session: Session, { force, agreed }: CommitRequest): Promise<boolean> {
  if (force || agreed || !session.canAsk || session.options.regression) return true;
  const impact = await impactNow(session);
  if (session.env['CIB_shadow'] === undefined) return isWanted(session, impact);
  const { impactText } = await import('../../../tools/configuration/impact/impact.js');
  if (impact.effects.length > 0) session.narrate(impactText(impact, true));
  return true;
}

async function tell(session: Session, error: CibError): Promise<void> {
  const { MergeConflict, describeConflicts } = await import('../../../tools/configuration/workspace/merge-conflict.js');
  if (!(error instanceof MergeConflict)) {
    report(session, error);
    return;
  }
  const { base } = await session.workspace();
  const conflicts = await describeConflicts(await session.cib(), base, error.conflicts, await secretNames(session));
  session.say('error', error.message);
  for (const conflict of conflicts) session.say('error', conflict);
  session.say('info', 'resolve with `commit mine` or `commit theirs`; non-conflicting changes are merged');
}

const WORDS = ['force', 'replace', 'mine', 'theirs', 'confirm'];

const REQUEST: Grammar<CommitRequest> = {
  usage: '[force] [replace] [mine|theirs] [confirm [<minutes>]]',
  read: (reader, session) => commitWords(reader, session, WORDS),
};

export const COMMIT = command({
  name: 'commit',
  summary: 'Commit the staged edits to the CIB',
  help: 'Verifies the configuration first: errors stop the commit unless `force` is given, warnings do not. On a terminal, shows the impact and asks for confirmation if a running resource would be interrupted.\n\nConcurrent changes are merged. On a conflict, nothing is written and both versions are shown, with the other author; `mine` or `theirs` selects the version to keep.\n\nWith `confirm`, the cluster rolls the commit back unless `confirm` follows within that many minutes (default: 10), even if this host fails. All edits become one change.',
  examples: ['commit', 'commit force', 'commit confirm 5', 'commit mine'],
  grammar: REQUEST,
  waits: true,
  async run(request, session) {
    checkConfirmable(await session.cib(), request);
    return (await commitEdits(session, request)) ? undefined : { failed: true };
  },
});
