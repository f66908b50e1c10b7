import type { Grammar } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { type CommitWords, commitWords } from '../commit-words.js';
import { commitRequest } from '../review.js';
import { journalOf } from './log.js';

export const REVISION_AND_OPTIONS: Grammar<CommitWords & { revision: string }> = {
  usage: '<revision> [mine|theirs] [force] [comment <text>]',
  read: (reader, session) => ({
    revision: reader.any(free('<revision>')),
    ...commitWords(reader, session, ['mine', 'theirs', 'force', 'comment']),
  }),
};

export const UNDO = command({
  name: 'undo',
  summary: 'Revert one configuration change',
  help: 'Later changes stay: the reversal is merged with them, verified and confirmed as in `commit`. In a conflict, `mine` is the reversal and `theirs` the later change. The undo is itself a change, and can be undone.',
  examples: ['undo 0.12.0'],
  grammar: REVISION_AND_OPTIONS,
  waits: true,
  async run({ revision, ...words }, session) {
    const { undoChange } = await import('../../../tools/configuration/journal/undo.js');
    await undoChange(await journalOf(session), revision, await commitRequest(session, `cib undo ${revision}`, words));
    return { messages: [{ level: 'info', text: `change ${revision} undone` }] };
  },
});
