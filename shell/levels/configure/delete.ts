import { CibError } from '../../../cib/result/error.js';
import { noteActualId } from '../../clone-ids.js';
import { many, word } from '../../grammar/argument.js';
import { fromSources } from '../../grammar/expectation.js';
import { command, type Message } from '../../level.js';

const FORCE = ['-f', '--force'];

export const DELETE = command({
  name: 'delete',
  aliases: ['rm'],
  summary: 'Delete objects',
  help: 'Also deletes dependent objects: constraints, tags, containers that would be empty, and the primitives of a template. Members of a deleted container are kept. The commit first stops a running resource and its dependants. With --force, a missing object is not an error and interruptions need no confirmation.',
  examples: ['delete vip', 'delete --force vip web'],
  grammar: many(word({ ...fromSources('<id>', (sources) => sources.ids()), options: FORCE }), 1),
  async run(words, session) {
    const workspace = await session.workspace();
    const force = session.options.force || words.some((text) => FORCE.includes(text));
    const names = words.filter((text) => !FORCE.includes(text));
    // With force, a script may be deleting a clone's former id.
    const ids = force ? names : names.map((name) => noteActualId(session, name, workspace.actualId(name)));
    const [known, unknown] = [ids.filter((id) => workspace.find(id)), ids.filter((id) => !workspace.find(id))];
    const messages: Message[] = force
      ? []
      : unknown.map((id) => ({ level: 'error' as const, text: `object ${id} does not exist` }));
    if (ids.length === 0) throw new CibError('EINVAL', 'Expected <id>');
    const { remove } = await import('../../../lib/editing/edits.js');
    if (known.length > 0) {
      workspace.editInPlace((editor) => {
        remove(editor, known, (text) => messages.push({ level: 'info', text }));
        return [];
      });
    }
    return { messages, failed: !force && unknown.length > 0, acceptsInterruption: force };
  },
});
