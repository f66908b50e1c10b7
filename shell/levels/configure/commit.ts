import type { Version } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import type { TransactionSettings } from '../../../lib/editing/transaction.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { commitNothing, commitReviewed } from '../../change/commit.js';
import { Declined } from '../../change/review.js';
import { isInteractive } from '../../change/review-mode.js';
import { type ReviewOptions, transactionSettings } from '../../change/settings.js';
import { sequence } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { report } from '../../report.js';
import type { Session } from '../../session.js';
import { reportDeadline, withCommitWords } from '../commit-words.js';
import { keepSteps } from './copy-undo.js';

/**
 * Verify and commit the edits. Errors stop the commit unless it is forced, or confirmed on a terminal.
 * @returns whether it succeeded
 */
export async function commitEdits(session: Session, request: ReviewOptions): Promise<boolean> {
  const workspace = await session.workspace({ showsConflicts: false });
  if (!workspace.isChanged && request.confirmWithin === undefined) {
    session.say('info', 'apparently there is nothing to commit');
    session.say('info', 'try changing something first');
    await commitNothing(session, await session.cib());
    return true;
  }
  const { adopt } = await import('../../rebasing.js');
  let version: Version | undefined;
  try {
    const options = { ...request, isShadow: session.env['CIB_shadow'] !== undefined };
    const settings: TransactionSettings = {
      ...(await transactionSettings(session, options, 'commit')),
      advice: undefined,
      keep: (resolved) => adopt(session, workspace, resolved),
    };
    const committed = await commitReviewed(
      session,
      { client: await session.cib(), source: workspace, settings },
      options,
    );
    for (const warning of committed.warnings) session.say('warning', warning);
    version = committed.version;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    await reportFailure(session, error);
    return false;
  }
  await endStaging(session, workspace);
  if (version) reportDeadline(session, request);
  else if (request.confirmWithin || isInteractive(session, request))
    session.say('info', 'no change is left to commit; the configuration is unchanged');
  return true;
}

/** After the staged edits have been written. */
export async function endStaging(session: Session, workspace: Workspace): Promise<void> {
  keepSteps(session, workspace);
  session.dropWorkspace();
  if (workspace.isResumed && !session.previews)
    await (await import('../../drafts/offer.js')).discardSavedEdits(session);
}

async function reportFailure(session: Session, error: CibError): Promise<void> {
  session.answer?.failWith(error);
  if (error instanceof Declined) {
    // Warnings can refuse a commit too, and a script has seen no question.
    if (!session.canAsk && session.messages.errors.length === 0) session.say('error', error.message);
    return;
  }
  const { Conflicting } = await import('../../../lib/editing/workspace.js');
  if (!(error instanceof Conflicting)) {
    report(session, error);
    return;
  }
  for (const line of [error.message, ...error.details]) session.say('error', line);
  session.say('info', 'resolve with `commit mine` or `commit theirs`; non-conflicting changes are merged');
}

export const COMMIT = command({
  name: 'commit',
  // The comment is stored separately.
  recordsNoArguments: true,
  summary: 'Commit the staged edits to the CIB',
  help: 'Merges the edits with concurrent changes and verifies the result: new errors stop the commit unless `force` is given, warnings do not. On a terminal, shows the impact and asks for confirmation if a running resource would be interrupted.\n\nA conflict shows the base and both versions, with the other author. On a terminal you keep one of them or edit the object; a script writes nothing. `mine` or `theirs` resolves all conflicts.\n\nWith `test`, the merged result must pass the failover tests in that file, even with `force`. With `confirm`, the cluster rolls the commit back unless `confirm` follows within that many minutes (default: 10), even if this host fails. All edits become one change, which `cib log` shows with its `comment`.',
  examples: [
    'commit',
    'commit force',
    'commit confirm 5',
    'commit mine',
    'commit test failover.test',
    'commit comment "longer timeouts"',
  ],
  effect: 'edits',
  grammar: withCommitWords(sequence({}), ['force', 'replace', 'mine', 'theirs', 'confirm', 'comment', 'test']),
  async run(request, session) {
    return (await commitEdits(session, request)) ? undefined : { failed: true };
  },
});
