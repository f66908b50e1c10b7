import { conflictPolicy } from '../../change/settings.js';
import { choice, optional } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';

export const REBASE = command({
  name: 'rebase',
  later: true,
  summary: 'Resolve conflicts between the staged edits and the cluster',
  help: 'Staged edits are rebased by themselves when the cluster changes, unless that conflicts. This command resolves the conflicts as `commit` does, but writes nothing. `mine` or `theirs` resolves all of them.',
  examples: ['rebase', 'rebase theirs'],
  effect: 'session',
  grammar: optional(choice('mine', 'theirs')),
  async run(prefer, session) {
    const [{ adopt }, { Reconciler, discardWarnings }, { revisionIn }] = await Promise.all([
      import('../../rebasing.js'),
      import('../../../lib/editing/workspace.js'),
      import('../../../lib/editing/journal.js'),
    ]);
    const workspace = await session.workspace({ showsConflicts: false });
    if (session.conflict) {
      const base = session.conflict.current;
      const policy = await conflictPolicy(session, 'rebase', prefer);
      const merged = await new Reconciler(await session.cib(), workspace, policy).merge(base);
      for (const text of discardWarnings(merged)) session.say('warning', text);
      adopt(session, workspace, { ...merged, base });
    }
    return remarks(`working on revision ${revisionIn(workspace.base)}`);
  },
});
