import { CibError } from '../../../cib/result/error.js';
import { type Grammar, many, mapGrammar, sequence, word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command, type Message } from '../../level.js';
import { resource } from '../arguments.js';
import { onlyResource } from '../selector.js';
import type { Pair } from './copy/constraints.js';

const PAIR = sequence({ from: resource, to: word(free('<new id>')) });

const ASSIGNMENT = mapGrammar(word(free('<path>=<value>')), (text): [path: string, value?: string] => {
  const at = text.indexOf('=');
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
});

/** No id contains `=`, so the first word with one begins the assignments. */
const PAIRS: Grammar<Pair[]> = {
  usage: '<rsc> <new id> [<rsc> <new id> ...]',
  read(reader, session) {
    const pairs = [PAIR.read(reader, session)];
    while (reader.next?.includes('=') === false) pairs.push(PAIR.read(reader, session));
    return pairs;
  },
};

export const COPY = command({
  name: 'copy',
  later: true,
  summary: 'Copy resources with their members and constraints',
  help: [
    'The new id replaces the old one in the ids of members and constraints; an id without it gets it as a prefix. Lists the parameters, resources and nodes that the copy still shares with the original, and warns of those that must differ. Set them with `set`, or append them as <path>=<value>.',
    'If you copy several resources in one command, the constraints between them bind the copies.',
    'The constraint NEW-unfinished keeps the cluster from probing or starting the copy, which may still have the address or device of the original. Delete that constraint when the copy is ready, and before you put it into a group.',
    'The copy depends on the same resources as the original, also through sets and tags. Constraints that make other resources depend on the original are not copied, nor are stops, maintenance mode, moves, bans and traces. The copy joins no group, tag, fencing level or ACL. Templates and id-refs to other objects stay shared.',
  ].join('\n\n'),
  examples: ['copy vip vip2 vip2.params.ip=192.168.1.21', 'copy vip blog-ip web blog'],
  effect: 'edits',
  grammar: sequence({ pairs: PAIRS, assignments: many(ASSIGNMENT) }),
  async run({ pairs: given, assignments }, session) {
    const workspace = await session.workspace();
    const pairs = given.map(({ from, to }) => ({ from: onlyResource(workspace, from), to }));
    const { stageCopies } = await import('./copy/stage.js');
    const { guardId } = await import('../../../lib/editing/edits.js');
    const { sharedValues } = await import('./copy/remaining.js');
    const { sharedLinks } = await import('./copy/links.js');
    const { stage } = await import('./paths/stage.js');
    const { headsOf } = await import('./paths/heads.js');
    const messages: Message[] = [];
    let ids: string[] = [];
    workspace.editInPlace((editor) => {
      ids = stageCopies(editor, pairs, (level, text) => messages.push({ level, text }));
      messages.unshift({ level: 'info', text: `new objects: ${ids.join(', ')}` });
      // A slip must not reconfigure the original.
      const isOfCopy = (path: string): boolean => ids.includes(headsOf(workspace, path)[0]?.object.id ?? '');
      if (assignments.some(([path, value]) => value === undefined || !isOfCopy(path)))
        throw new CibError('EINVAL', `Expected <path>=<value>, with a path that starts with one of ${ids.join(', ')}`);
      return ids;
    });
    const copied = sharedLinks(workspace, pairs, ids);
    if (assignments.length > 0) await stage(session, workspace, { selectors: [], assignments });
    for (const pair of pairs) messages.push(...(await sharedValues(session, workspace, pair)));
    const links = sharedLinks(workspace, pairs, ids).filter((link) => copied.includes(link));
    if (links.length > 0) messages.push({ level: 'info', text: `links shared with the original: ${links.join(', ')}` });
    for (const { to } of pairs)
      messages.push({ level: 'info', text: `${to} cannot start until you run \`configure delete ${guardId(to)}\`` });
    return { messages };
  },
});
