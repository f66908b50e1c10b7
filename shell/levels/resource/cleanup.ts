import { CHECK_OUTPUT } from '../../answer/tools.js';
import type { Grammar } from '../../grammar/argument.js';
import { literal } from '../../grammar/expectation.js';
import { type Command, command } from '../../level.js';
import { succeeded } from '../../result.js';
import { showEach } from '../../tool.js';
import { changing } from '../edits.js';
import { selectedOn, selectionAndNode } from '../resource-selection.js';

const SELECTION = selectionAndNode({ isOptional: true });

const TARGETS: Grammar<string[]> = {
  usage: `${SELECTION.usage} [force]`,
  read(reader, session) {
    const words = SELECTION.read(reader, session);
    if (!words.includes('force')) reader.expect(literal('force'));
    return words;
  },
};

const cleanupCommand = (
  name: 'cleanup' | 'refresh',
  about: Pick<Command, 'summary' | 'help' | 'examples' | 'aliases' | 'skill'>,
): Command<string[]> =>
  command({
    ...about,
    name,
    effect: 'edits',
    grammar: TARGETS,
    output: CHECK_OUTPUT,
    async run(words, session) {
      const { ids, node } = await selectedOn(
        session,
        words.filter((text) => text !== 'force'),
        'outermost',
      );
      const subjects = ids.length > 0 ? ids.map((id) => ['--resource', id]) : [[]];
      const modifiers = [
        ...(node === undefined ? [] : ['--node', node]),
        ...(words.includes('force') ? ['--force'] : []),
      ];
      const lines = subjects.map((subject) => [`--${name}`, ...subject, ...modifiers]);
      return succeeded(await showEach(session, 'crm_resource', lines, await changing(session)));
    },
  });

export const CLEANUP = cleanupCommand('cleanup', {
  summary: 'Clean up the failures of resources',
  help: 'Clears the operation history on the nodes where the resource failed, and probes it there again. Defaults to all resources.',
  examples: ['cleanup', 'cleanup vip', 'cleanup vip alpha'],
  skill: 'administrator',
});

export const REFRESH = cleanupCommand('refresh', {
  aliases: ['reprobe'],
  summary: 'Refresh the state of resources by probing them again',
  help: 'Clears the operation history, whether or not the resource failed. With `force`, refreshes only the named member of a group or clone.',
  examples: ['refresh', 'refresh vip alpha'],
});
