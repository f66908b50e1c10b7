import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { MAIN } from '../../harness/crm.js';
import { SMALL } from '../../shell/harness.js';
import { assess } from './assess.js';
import { EXCEPTIONS } from './exceptions.js';
import { inventory } from './inventory.js';

t.test('exceptions name existing commands and tests', async (t) => {
  const names = (await inventory([])).map(({ name }) => name);
  for (const { commands, test } of EXCEPTIONS) {
    for (const command of commands) t.ok(names.includes(command), command);
    if (test) t.ok(existsSync(join(import.meta.dirname, '../..', `${test}.test.js`)), test);
  }
});

t.test('only a run that succeeds clears a command', async (t) => {
  const preload = `(await import(${JSON.stringify(import.meta.resolve('./recorder.js'))})).record('log')`;
  const cwd = t.testdir({ 'cib.xml': SMALL, 'preload.mjs': preload });
  const env = { HOME: cwd, CIB_file: 'cib.xml' };
  const run = (line: string, input = '') =>
    spawnSync(process.execPath, ['--import', './preload.mjs', MAIN, ...line.split(' ')], { cwd, env, input });
  run('crm', 'conf show vip\nnode online --help\nresource stop none\n');
  for (const line of ['pcs -f cib.xml tag config', 'pcs tag delete none', 'cibadmin -Q', 'cibadmin -E']) run(line);
  const lines = readFileSync(join(cwd, 'log'), 'utf8').trim().split('\n');
  const before = await assess([]);
  const after = await assess(lines.map((line) => JSON.parse(line)));
  t.same(
    before.problems.filter((problem) => !after.problems.includes(problem)).map((problem) => problem.split("'")[1]),
    ['crm configure show', 'pcs tag config', 'cibadmin', 'cibadmin --query'],
  );
  t.ok(after.neverRun.includes('pcs tag config: --output-format'));
  t.notMatch(after.problems.join(), 'watchdog test');
});

t.test('a dry run of pcs counts only for --dry-run', async (t) => {
  const commands = await inventory([
    [
      ['pcs', 'cluster', 'stop'],
      ['dry-run', 'all'],
    ],
  ]);
  const stop = commands.find(({ name }) => name === 'pcs cluster stop');
  t.equal(stop?.hasRun, false);
  t.same(
    stop?.options.filter(({ hasRun }) => hasRun),
    [{ name: '--dry-run', hasRun: true }],
  );
});
