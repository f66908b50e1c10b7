import { CibError } from '../../../cib/result/error.js';
import { CHECK_OUTPUT } from '../../answer/tools.js';
import type { Grammar } from '../../grammar/argument.js';
import { literal } from '../../grammar/expectation.js';
import { type Command, command } from '../../level.js';
import { succeeded } from '../../result.js';
import { NODE, RESOURCE } from '../arguments.js';
import { changeByTool } from '../edits.js';

const TARGETS: Grammar<string[]> = {
  usage: '[<rsc>] [<node>] [force]',
  read(reader) {
    const words = reader.rest().map(({ text }) => text);
    const next = [RESOURCE, NODE][words.filter((text) => text !== 'force').length];
    if (next) reader.expect(next);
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
      const [id, node, extra] = words.filter((text) => text !== 'force');
      if (extra !== undefined) throw new CibError('EINVAL', `usage: ${name} ${TARGETS.usage}`);
      const args = [
        `--${name}`,
        ...(id === undefined ? [] : ['--resource', id]),
        ...(node === undefined ? [] : ['--node', node]),
        ...(words.includes('force') ? ['--force'] : []),
      ];
      return succeeded(await changeByTool(session, 'crm_resource', args));
    },
  });

export const CLEANUP = cleanupCommand('cleanup', {
  summary: 'Clean up the failures of a resource',
  help: 'Clears the operation history on the nodes where the resource failed, and probes it there again. Defaults to all resources.',
  examples: ['cleanup', 'cleanup vip', 'cleanup vip alpha'],
  skill: 'administrator',
});

export const REFRESH = cleanupCommand('refresh', {
  aliases: ['reprobe'],
  summary: 'Refresh the state of a resource by probing it again',
  help: 'Clears the operation history, whether or not the resource failed. With `force`, refreshes only the named member of a group or clone.',
  examples: ['refresh', 'refresh vip alpha'],
});
