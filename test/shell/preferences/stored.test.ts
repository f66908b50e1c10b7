import { readFileSync, writeFileSync } from 'node:fs';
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

t.test('an invalid safety option refuses the commands that write, until it is repaired', async (t) => {
  const directory = t.testdir({ user: '', system: '' });
  const WRITE = 'resource param vip set ip 10.0.0.9';
  const session = (file: string, text: string, options = {}) => {
    for (const name of ['user', 'system']) writeFileSync(`${directory}/${name}`, name === file ? text : '');
    const env = { CRM_CONFIG_FILE: `${directory}/user`, CRM_SYSTEM_CONFIG_FILE: `${directory}/system` };
    return bench(directory, { env, options });
  };
  for (const file of ['user', 'system']) {
    const { run, output } = session(file, '[core]\ndelete_running = refues\n');
    for (const line of [WRITE, 'configure delete vip', 'node standby alpha']) t.notOk(await run(line), line);
    t.match(output(), /ERROR.*invalid core.delete_running.*refues.*options set core.delete_running/);
    t.ok(await run('resource param vip show ip'));
    t.notMatch(output(), '10.0.0.9');
    t.ok(await run('options set core.delete_running refuse', WRITE));
    t.match(readFileSync(`${directory}/user`, 'utf8'), 'delete_running = refuse');
    t.notOk(await session(file, '[core]\ndelete_running refuse\n').run(WRITE), 'a syntax error hides all options');
  }
  t.ok(await session('user', '[core]\nwait = yse\n', { settings: [['core.wait', 'no']] }).run(WRITE), '-o');
  const ofCrmsh = '[core]\n; wait = maybe\nforce = False\nodd = 1\nsort_elements = often\n[logging]\nlevel = 3\n';
  t.ok(await session('system', ofCrmsh).run(WRITE), 'other options refuse nothing');
});
