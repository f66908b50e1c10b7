import { SIMULATION_OUTPUT } from '../../answer/tools.js';
import { optional, word } from '../../grammar/argument.js';
import { oneOf } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { showTool } from '../../tool.js';

export const VERIFY = command({
  name: 'verify',
  summary: 'Check the configuration',
  help: 'The same as `configure verify`. `scores` also shows the allocation scores.',
  effect: 'reads',
  grammar: { ...optional(word(oneOf('scores', ['scores']))), usage: '[scores]' },
  output: SIMULATION_OUTPUT,
  async run(scores, session) {
    const verdict = await (await import('../configure/verify.js')).verifyConfiguration(session);
    const isShown = scores === undefined || (await showTool(session, 'crm_simulate', ['-LjV', '-s']));
    return isShown ? verdict : { ...verdict, failed: true };
  },
});
