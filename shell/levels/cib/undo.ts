import { CibError } from '../../../cib/result/error.js';
import { schemaSetBy } from '../../../lib/store/entry.js';
import { committingCib } from '../../change/immediate.js';
import { historyCommit } from '../../change/review.js';
import { optional, sequence, word } from '../../grammar/argument.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { withCommitWords } from '../commit-words.js';
import { secretNames } from '../secrets.js';
import { journalOf } from './log.js';
import { changeText, REVISION } from './revision.js';

/**
 * Preview an undo.
 * @returns the number of changes reverted, since a sync, or a revision in Pacemaker's archive, can combine several
 */
async function preview(session: Session, revision: string, isShown: boolean): Promise<number> {
  const { changeCount, readJournal, undoable, undoEdits } = await import('../../../lib/editing/journal.js');
  const { planOf, planText } = await import('../../plan/plan.js');
  const journal = await readJournal(await journalOf(session));
  const count = changeCount(journal.entries, undoable(journal, revision));
  if (count === 1 && !isShown) return count;
  if (count > 1) {
    const reason = "this node's history has them as one, and records only the last author";
    session.say('warning', `undoing ${revision} reverts ${count} changes: ${reason}`);
  }
  const { base, cib, renames } = undoEdits(journal, revision);
  const plan = planText(await planOf(base, cib, await secretNames(session), renames), session.console.paint);
  session.narrate(`The undo makes these changes:\n${plan}`);
  return count;
}

/** Only the first mention counts, since a comment may follow. */
const isUndo = (command = ''): boolean => /\bcib (\w+)/.exec(command)?.[1]?.startsWith('un') === true;

/** @throws CibError unless the user agrees to undo the last change */
async function lastRevision(session: Session): Promise<string> {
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
  const change = `${revision}, ${changeText(last)}`;
  if (isUndo(last.command))
    session.say(
      'warning',
      `${revision} is itself an undo, so this redoes the change that it reverted; to go further back, name a revision from \`cib log\``,
    );
  // Even with --force, never pick the last change unconfirmed: another user may just have committed a newer one.
  if (session.isOnTerminal && !session.options.force) {
    if (session.previews) return revision;
    const count = await preview(session, revision, true);
    const subject = count > 1 ? `${count} changes, up to ${revision}` : `change, ${change}`;
    if (await session.ask(`Undo the last ${subject}?`)) return revision;
  }
  throw new CibError('EINVAL', `expected a revision from \`cib log\`; the last change is ${change}`);
}

/**
 * @returns whether it has shown the diff
 * @throws CibError if the revision stands for several changes, unless that is forced or the user agrees
 */
async function confirmCombined(session: Session, revision: string, force: boolean): Promise<boolean> {
  const count = await preview(session, revision, false);
  if (count === 1 || force || (await session.ask(`Undo all ${count} changes?`))) return count > 1;
  throw new CibError('ECANCELED', `nothing was changed; \`cib undo ${revision} force\` reverts all ${count} changes`);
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
    const revision =
      given === undefined ? await lastRevision(session) : knownRevision(await readJournal(client), given);
    const isDiffShown = given === undefined || (await confirmCombined(session, revision, words.force));
    const commit = historyCommit(session, `cib undo ${revision}`, { ...words, showsDiff: !isDiffShown });
    if (!(await undoChange(client, revision, commit, await committingCib(session))) && !words.prefer)
      throw new CibError('old_data', `nothing to undo: later changes have already reverted ${revision}`);
    return { messages: [{ level: 'info', text: `change ${revision} undone` }] };
  },
});
