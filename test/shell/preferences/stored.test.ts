import { readFileSync } from 'node:fs';
import t from 'tap';
import { bench } from '../harness.js';

t.test('crm.conf is read in any case, and an invalid value is ignored with a warning', async (t) => {
  const directory = t.testdir({ conf: '[core]\nskill_level = Expert\nidle_timeout = 1h\nocf_1_1_support = yes\n' });
  const { run, output } = bench(directory, { env: { CRM_CONFIG_FILE: `${directory}/conf` } });
  t.ok(await run('resource param vip show ip', 'options show core'));
  t.match(output(), /ignoring core.idle_timeout.*OCF_1_1_SUPPORT = yes.*idle_timeout = 3600/s);
  t.ok(await run('options set core.OCF_1_1_SUPPORT no'));
  t.same(readFileSync(`${directory}/conf`, 'utf8').match(/ocf.*/gi), ['OCF_1_1_SUPPORT = no']);
});

t.test('a snapshot masks the pattern of -o', async (t) => {
  const { run, stdout } = bench(t.testdir(), { options: { settings: [['core.obscure_pattern', 'ip']] } });
  t.ok(await run('snapshot - configured'));
  t.match(stdout(), 'name="ip" value="******"');
});

t.test('an unreadable crm.conf is reported', async (t) => {
  const directory = t.testdir({ conf: {} });
  const { run, output } = bench(directory, { env: { CRM_SYSTEM_CONFIG_FILE: `${directory}/conf` } });
  t.ok(await run('resource param vip show ip'));
  t.match(output(), `cannot read ${directory}/conf: ignoring its options`);
});
