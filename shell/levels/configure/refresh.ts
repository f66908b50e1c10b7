import { nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { noteStaged } from '../../result.js';

export const REFRESH = command({
  name: 'refresh',
  summary: 'Reload the configuration from the CIB',
  help: 'Discards uncommitted edits, after confirmation on a terminal. It is not needed to see the changes of others: every command does.',
  effect: 'session',
  grammar: nothing,
  async run(_, session) {
    const { isChanged = false, isResumed = false } = session.openWorkspace ?? {};
    if (isChanged && session.canAsk) {
      if (!(await session.ask('All changes will be dropped. Do you want to proceed?')))
        return { failed: true, reason: 'refused' };
    }
    if (isChanged) noteStaged(session);
    session.dropWorkspace();
    if (isResumed) {
      const { discardSavedEdits } = await import('../../drafts/offer.js');
      await discardSavedEdits(session);
    }
    await session.workspace();
    return undefined;
  },
});
