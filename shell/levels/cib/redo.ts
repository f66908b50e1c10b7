import { CibError } from '../../../cib/result/error.js';
import { overruleAbsent } from '../../../lib/clients/cib/forced.js';
import { historyCommit } from '../../change/commit.js';
import { safeguardOf } from '../../change/options.js';
import { nothing, sequence, word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { withCommitWords } from '../commit-words.js';
import { journalOf } from './log.js';
import { REVISION } from './revision.js';
import { REVERSAL_OPTIONS } from './undo.js';

export const REDO = command({
  name: 'redo',
  later: true,
  summary: 'Redo a change that was undone, or dropped in a merge',
  help: '`status` lists the changes that were dropped when partitions merged. Redo them oldest first, on the node where they were made, which also keeps the value of a dropped secret. The change is merged, verified and confirmed as in `commit`.',
  examples: ['redo 0.12.0'],
  effect: 'edits',
  grammar: withCommitWords(sequence({ revision: word(REVISION) }), REVERSAL_OPTIONS),
  async run({ revision, ...words }, session) {
    const { redoChange } = await import('../../../lib/editing/journal.js');
    const client = await journalOf(session);
    await redoChange(client, revision, historyCommit(session, `cib redo ${revision}`, words), {
      isForced: words.force,
      admit() {
        const safeguard = safeguardOf(session);
        if (safeguard === undefined) return !session.previews;
        throw new CibError('ENOTSUP', `${safeguard} cannot cover the change of a secret; nothing was changed`);
      },
    });
    return { messages: [{ level: 'info', text: `change ${revision} redone` }] };
  },
});

export const DISMISS = command({
  name: 'dismiss',
  later: true,
  summary: 'Dismiss a dropped change or a failed rollback',
  help: 'Removes a change or configuration that was dropped in a merge, or a `commit confirm` whose rollback failed, from `status`. The configuration stays as it is. `all` dismisses every one.',
  examples: ['dismiss 0.12.0', 'dismiss all'],
  effect: 'acknowledges',
  grammar: word(free('<revision>')),
  async run(revision, session) {
    const { dismissNotices } = await import('../../../lib/editing/journal.js');
    const { dropped, failed } = await dismissNotices(await journalOf(session), revision);
    return remarks(
      ...(dropped > 0 || failed === 0 ? [`${dropped} dropped ${dropped === 1 ? 'change' : 'changes'} dismissed`] : []),
      ...(failed > 0 ? [`${failed} failed ${failed === 1 ? 'rollback' : 'rollbacks'} dismissed`] : []),
    );
  },
});

export const ACCEPT = command({
  name: 'accept',
  later: true,
  summary: 'Make this configuration final without the absent nodes',
  help: 'While nodes are absent that may have later changes of the configuration, every change is provisional. After this command, changes are final. The first one, or an earlier provisional one, gives up those of the absent nodes: if they return, `status` lists their changes as dropped. If nothing has changed by then, their configuration applies. Use it only if you cannot start these nodes, and know that they are off.',
  examples: ['accept'],
  effect: 'acknowledges',
  grammar: nothing,
  async run(_, session) {
    await overruleAbsent(await journalOf(session));
    return {};
  },
});
