import { word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { journalOf } from './log.js';

export const UNDO = command({
  name: 'undo',
  summary: 'Revert one configuration change',
  help: 'Later changes stay. If one of them touches the same place, nothing is done. The undo is itself a change, and can be undone.',
  examples: ['undo 0.12.0'],
  grammar: word(free('<revision>')),
  waits: true,
  async run(revision, session) {
    const { undoChange } = await import('../../../tools/configuration/journal/undo.js');
    await undoChange(await journalOf(session), revision);
    return { messages: [{ level: 'info', text: `change ${revision} undone` }] };
  },
});
