import { CibError } from '../../../cib/result/error.js';
import { printable } from '../../../daemon/host/logging/printable.js';
import type { Grammar } from '../../grammar/argument.js';
import type { Candidate, Expectation } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { type CommitWords, checkCommitWords, commitWords } from '../commit-words.js';
import { commitRequest } from '../review.js';
import { journalOf } from './log.js';

const OFFERED_CHANGES = 20;

/** The latest changes, oldest first, each with its time and author. */
async function latestChanges(session: Session): Promise<Candidate[]> {
  const { readJournal, revisionOf } = await import('../../../tools/configuration/journal/past.js');
  const { entries } = await readJournal(await journalOf(session), { configuration: true, last: OFFERED_CHANGES });
  return entries.map(({ to, time, user, client }) => ({
    text: revisionOf(to),
    about: printable(`by ${user} (${client}) on ${new Date(time).toISOString().slice(0, 19).replace('T', ' ')}`),
  }));
}

const REVISION: Expectation = { title: '<revision>', find: ({ session }) => latestChanges(session) };

/** @throws CibError unless the user agrees to undo the last change */
async function lastRevision(session: Session): Promise<string> {
  const last = (await latestChanges(session)).at(-1);
  if (!last) throw new CibError('ENXIO', 'the history has no change to undo');
  const change = `${last.text}, ${last.about}`;
  // Not even --force may pick the change: a colleague may just have made another.
  const mayAsk = session.isOnTerminal && !session.options.force;
  if (mayAsk && (await session.ask(`Undo the last change, ${change}?`))) return last.text;
  throw new CibError('EINVAL', `expected a revision from \`cib log\`; the last change is ${change}`);
}

export const REVISION_AND_OPTIONS: Grammar<CommitWords & { revision: string }> = {
  usage: '<revision> [mine|theirs] [force] [comment <text>]',
  read: (reader, session) => ({
    revision: reader.any(REVISION),
    ...commitWords(reader, session, ['mine', 'theirs', 'force', 'comment']),
  }),
};

export const UNDO = command({
  name: 'undo',
  summary: 'Revert one configuration change',
  help: 'Later changes stay: the reversal is merged with them, verified and confirmed as in `commit`. In a conflict, `mine` is the reversal and `theirs` the later change. The undo is itself a change, and can be undone. Without a revision, it offers the last change on a terminal.',
  examples: ['undo 0.12.0'],
  grammar: {
    usage: `[${REVISION_AND_OPTIONS.usage}]`,
    read(reader, session) {
      reader.expect(REVISION);
      return reader.done ? { revision: undefined, force: false } : REVISION_AND_OPTIONS.read(reader, session);
    },
  } as Grammar<CommitWords & { revision: string | undefined }>,
  waits: true,
  async run({ revision: given, ...words }, session) {
    const revision = given ?? (await lastRevision(session));
    const { undoChange } = await import('../../../tools/configuration/journal/undo.js');
    const client = await journalOf(session);
    await checkCommitWords(session, client, words);
    await undoChange(client, revision, await commitRequest(session, `cib undo ${revision}`, words));
    return { messages: [{ level: 'info', text: `change ${revision} undone` }] };
  },
});
