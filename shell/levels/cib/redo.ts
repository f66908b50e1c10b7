import { word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { journalOf } from './log.js';

export const REDO = command({
  name: 'redo',
  summary: 'Redo a change that was undone, or dropped in a merge',
  help: '`status` lists the changes that were dropped when partitions merged. Redo them oldest first, on the node where they were made. If two changes in the history have the same revision, the older one is redone.',
  examples: ['redo 0.12.0'],
  grammar: word(free('<revision>')),
  waits: true,
  async run(revision, session) {
    const { redoChange } = await import('../../../tools/configuration/journal/redo.js');
    await redoChange(await journalOf(session), revision);
    return { messages: [{ level: 'info', text: `change ${revision} redone` }] };
  },
});

export const DISMISS = command({
  name: 'dismiss',
  summary: 'Dismiss a change that was dropped in a merge',
  help: 'Removes a dropped change from `status` without redoing it. `all` dismisses every one.',
  examples: ['dismiss 0.12.0', 'dismiss all'],
  grammar: word(free('<revision>')),
  async run(revision, session) {
    const { dismissChanges } = await import('../../../tools/configuration/journal/dropped.js');
    const count = await dismissChanges(await journalOf(session), revision);
    return { messages: [{ level: 'info', text: `${count} dropped ${count === 1 ? 'change' : 'changes'} dismissed` }] };
  },
});
