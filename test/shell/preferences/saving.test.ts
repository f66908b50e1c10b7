import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { type BenchOptions, bench } from '../harness.js';

function open(t: Test, content: string, options: BenchOptions = {}) {
  const directory = t.testdir({ 'crm.conf': content });
  const file = join(directory, 'crm.conf');
  const shell = bench(directory, { ...options, env: { CRM_CONFIG_FILE: file, PATH: directory, EDITOR: 'ed' } });
  return { ...shell, directory, file, stored: () => readFileSync(file, 'utf8') };
}

t.test('a single command saves only its own option, also on a terminal', async (t) => {
  const { run, stored } = open(t, '', { options: { settings: [['core.force', 'yes']] }, answers: [] });
  t.ok(await run('options wait yes'));
  t.equal(stored(), '[core]\nwait = yes\n\n');
});

t.test('options show does not write the file', async (t) => {
  const content = '# a comment\n[core]\nwait=no\n';
  const { run, stored } = open(t, content);
  t.ok(await run('options show'));
  t.equal(stored(), content);
});

t.test('save keeps an option that another process has saved meanwhile', async (t) => {
  const { run, stored, file } = open(t, '');
  await run('options', 'wait yes');
  writeFileSync(file, '[core]\nhosts = joe@beta\n');
  t.ok(await run('save'));
  t.match(stored(), /hosts = joe@beta.*wait = yes/s);
});

t.test('configure edit prefers core.editor to EDITOR', async (t) => {
  let given: readonly string[] = [];
  const { run } = open(t, '[core]\neditor = nano -w\n', { edit: (_, args) => (given = args) });
  t.ok(await run('configure edit'));
  t.match(given.join(' '), 'nano -w ');
});

t.test('a saved force is named before the first change', async (t) => {
  const { run, output, session } = open(t, '[core]\nforce = true\n');
  await session.applyPreferences();
  t.ok(await run('configure show web', 'help'));
  t.notMatch(output(), 'core.force');
  t.ok(await run('configure delete web', 'configure delete vip'));
  t.equal(output().match(/WARNING: core.force is set in crm.conf/g)?.length, 1);
  const explicit = open(t, '[core]\nforce = false\n', { options: { force: true } });
  t.ok(await explicit.run('configure delete web'));
  t.notMatch(explicit.output(), 'core.force');
});

const BOOLEANS = 'yes true on no false off';
const SHORTHANDS = [
  ['skill-level', 'skill_level', 'operator administrator'],
  ['editor', 'editor', 'vim vi emacs nano'],
  ['pager', 'pager', 'less more pg'],
  ['output', 'style', 'color-always color uppercase'],
  ['check-frequency', 'check_frequency', 'on-verify'],
  ['check-mode', 'check_mode', 'strict'],
  ['sort-elements', 'sort_elements', BOOLEANS],
  ['wait', 'wait', BOOLEANS],
  ['add-quotes', 'add_quotes', BOOLEANS],
  ['manage-children', 'manage_children', 'ask'],
] as const;

for (const [command, key, values] of SHORTHANDS) {
  t.test(`options ${command} saves each value`, async (t) => {
    const { run, stored, directory, session } = open(t, '');
    for (const [at, value] of values.split(' ').entries()) {
      if (key === 'editor' || key === 'pager') writeFileSync(join(directory, value), '', { mode: 0o755 });
      t.ok(await run(`options ${command} ${value}`));
      t.match(stored(), `\n${key} = ${value}\n`);
      if (values === BOOLEANS) t.equal((await session.preferences()).isOn(`core.${key}`), at < 3);
    }
  });
}
