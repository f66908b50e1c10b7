import { CibError } from '../../../cib/result/error.js';
import { many, mapGrammar, sequence, word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command, type Message } from '../../level.js';
import { resource } from '../arguments.js';

const ASSIGNMENT = mapGrammar(word(free('<path>=<value>')), (text): [path: string, value?: string] => {
  const at = text.indexOf('=');
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
});

export const COPY = command({
  name: 'copy',
  later: true,
  summary: 'Copy a resource with its members and constraints',
  help: [
    'The new id replaces the old one in the ids of members and constraints; an id without it gets it as a prefix. Lists the unique parameters and secrets that the copy needs. Set them with `set`, or append them as <path>=<value>.',
    'The constraint NEW-unfinished keeps the cluster from probing or starting the copy, which may still have the address or device of the original. Delete that constraint when the copy is ready, and before you put it into a group.',
    'The copy depends on the same resources as the original, also through sets and tags. Constraints that make other resources depend on the original are not copied, nor are stops, maintenance mode, moves, bans and traces. The copy joins no group, tag, fencing level or ACL. Templates and id-refs to other objects stay shared.',
  ].join('\n\n'),
  examples: ['copy vip vip2 vip2.params.ip=192.168.1.21'],
  grammar: sequence({ from: resource, to: word(free('<new id>')), assignments: many(ASSIGNMENT) }),
  async run({ from, to, assignments }, session) {
    const workspace = await session.workspace();
    const { stageCopy } = await import('./copy/stage.js');
    const { guardId } = await import('../../../lib/editing/edits.js');
    const { remainingSteps } = await import('./copy/remaining.js');
    const { stage } = await import('./paths/stage.js');
    const messages: Message[] = [];
    await workspace.atomically(async () => {
      workspace.edit((editor) => {
        const ids = stageCopy(editor, from, to, (level, text) => messages.push({ level, text }));
        messages.unshift({ level: 'info', text: `new objects: ${ids.join(', ')}` });
        // A slip must not reconfigure the original.
        if (assignments.some(([path, value]) => value === undefined || !ids.some((id) => path.startsWith(`${id}.`))))
          throw new CibError(
            'EINVAL',
            `Expected <path>=<value>, with a path that starts with one of ${ids.join(', ')}`,
          );
        return ids;
      });
      if (assignments.length > 0) await stage(session, workspace, { selectors: [], assignments });
    });
    for (const text of await remainingSteps(session, workspace, from, to)) messages.push({ level: 'warning', text });
    messages.push({ level: 'info', text: `${to} cannot start until you run \`configure delete ${guardId(to)}\`` });
    return { messages };
  },
});
