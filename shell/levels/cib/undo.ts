import { CibError } from '../../../cib/result/error.js';
import { schemaSetBy } from '../../../lib/store/entry.js';
import { historyCommit } from '../../change/commit.js';
import { committingCib } from '../../change/immediate.js';
import { isWatched } from '../../change/review-mode.js';
import { optional, sequence, word } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { saysYes } from '../../questions.js';
import type { Session } from '../../session.js';
import { withCommitWords } from '../commit-words.js';
import { secretNames } from '../secrets.js';
import { journalOf } from './log.js';
import { changeText, REVISION } from './revision.js';

/**
 * Shows an undo that reverts several changes, since a sync, or a revision in Pacemaker's archive, can combine them.
 * @returns their number
 */
async function countChanges(session: Session, revision: string): Promise<number> {
  const { changeCount, readJournal, undoable, undoEdits } = await import('../../../lib/editing/journal.js');
  const { planOf, planText } = await import('../../plan/plan.js');
  const journal = await readJournal(await journalOf(session));
  const count = changeCount(journal.entries, undoable(journal, revision));
  if (count === 1) return count;
  const reason = "this node's history has them as one, and records only the last author";
  session.say('warning', `undoing ${revision} reverts ${count} changes: ${reason}`);
  const { base, cib, renames } = undoEdits(journal, revision);
  const plan = planText(await planOf(base, cib, await secretNames(session), renames), session.console.paint);
  session.narrate(`The undo makes these changes:\n${plan}`);
  return count;
}

/** Only the first mention counts, since a comment may follow. */
const isUndo = (command = ''): boolean => /\bcib (\w+)/.exec(command)?.[1]?.startsWith('un') === true;

/** @throws CibError unless the user can be asked whether that is the change to undo */
async function lastChange(session: Session): Promise<{ revision: string; title: string }> {
  const { lastUndoable, readJournal, revisionOf } = await import('../../../lib/editing/journal.js');
  const range = { configuration: true, schema: true };
  const journal = await readJournal(await journalOf(session), range, await secretNames(session));
  const last = lastUndoable(journal);
  for (const skipped of journal.entries.slice(last ? journal.entries.indexOf(last) + 1 : 0)) {
    const schema = schemaSetBy(skipped);
    if (schema === undefined) continue;
    const advice = 'only `configure schema` can change that';
    session.say('warning', `skipping ${revisionOf(skipped.to)}, which selected the schema ${schema}: ${advice}`);
  }
  if (!last) throw new CibError('ENXIO', 'the history has no change to undo');
  const revision = revisionOf(last.to);
  const title = `${revision}, ${changeText(last)}`;
  if (isUndo(last.command))
    session.say(
      'warning',
      `${revision} is itself an undo, so this redoes the change that it reverted; to go further back, name a revision from \`cib log\``,
    );
  // Even with --yes, never pick the last change unconfirmed: another user may just have committed a newer one.
  if (isWatched(session) && !session.answer && (session.canAsk || session.previews) && !saysYes(session.options))
    return { revision, title };
  throw new CibError('EINVAL', `expected a revision from \`cib log\`; the last change is ${title}`);
}

/** @param title of a change that the user has not named */
function questionFor(revision: string, count: number, title: string | undefined): string | undefined {
  if (title === undefined) return count > 1 ? `Undo all ${count} changes?` : undefined;
  return `Undo the last ${count > 1 ? `${count} changes, up to ${revision}` : `change, ${title}`}?`;
}

export const REVERSAL_OPTIONS = ['mine', 'theirs', 'force', 'comment'] as const;

export const UNDO = command({
  name: 'undo',
  later: true,
  summary: 'Revert one configuration change',
  help: 'Later changes stay, unlike with `restore`: the reversal is merged with them, verified and confirmed as in `commit`. In a conflict, `mine` is the reversal and `theirs` the later change. The undo is itself a change, and can be undone. Without a revision, it shows and offers the last change on a terminal. It skips restarts and, with a warning, changes of the schema. It also warns if that change is itself an undo. A node that was down during several commits records them as one, which can also happen on Pacemaker. The undo then shows all that it would revert, and needs confirmation or `force`.',
  examples: ['undo 0.12.0'],
  effect: 'edits',
  grammar: withCommitWords(sequence({ revision: optional(word(REVISION)) }), REVERSAL_OPTIONS),
  async run({ revision: given, ...words }, session) {
    const { knownRevision, readJournal, undoChange } = await import('../../../lib/editing/journal.js');
    const client = await journalOf(session);
    const { revision, title } =
      given === undefined
        ? await lastChange(session)
        : { revision: knownRevision(await readJournal(client), given), title: undefined };
    const count = await countChanges(session, revision);
    const question = words.force && title === undefined ? undefined : questionFor(revision, count, title);
    if (question !== undefined && count > 1 && !session.canAsk)
      throw new CibError(
        'ECANCELED',
        `nothing was changed; \`cib undo ${revision} force\` reverts all ${count} changes`,
      );
    const asking = { question, needsConsent: question !== undefined };
    const commit = historyCommit(session, `cib undo ${revision}`, {
      ...words,
      ...asking,
      diff: count > 1 ? 'shown' : 'show',
    });
    if (!(await undoChange(client, revision, commit, await committingCib(session, asking))) && !words.prefer)
      throw new CibError('old_data', `nothing to undo: later changes have already reverted ${revision}`);
    return { messages: [{ level: 'info', text: `change ${revision} undone`, only: 'program' }] };
  },
});
