import t from 'tap';
import { bench } from '../../harness.js';

/** Options of crmsh 5.0 that scripts pass, and that have no effect here. */
const IGNORED = {
  init: ['-x', '--skip-csync2-sync', '--use-ssh-agent', '--no-use-ssh-agent'],
  join: ['--use-ssh-agent', '--no-use-ssh-agent'],
  geo_join: ['--use-ssh-agent', '--no-use-ssh-agent'],
  geo_init_arbitrator: ['--use-ssh-agent', '--no-use-ssh-agent'],
};

t.test('options without an effect are accepted', async (t) => {
  const { run, output } = bench(t.testdir());
  for (const [command, options] of Object.entries(IGNORED)) {
    // Parsing stops at the first unknown option, so nothing runs.
    t.notOk(await run(`cluster ${command} ${options.join(' ')} --unknown`));
    t.match(output(), /option '?--unknown/, command);
  }
});
