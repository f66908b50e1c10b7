/** What the prompt adds to a line: pipes, the home directory, and advice. */
import { existsSync } from 'node:fs';
import t from 'tap';
import { pipelineOf } from '../../../shell/terminal/pipeline.js';
import { runTyped } from '../../../shell/terminal/repl.js';
import { bench, SMALL } from '../harness.js';

t.test('a bar is a pipe after any command, but text in a statement or for another program', async (t) => {
  const { session } = bench(t.testdir());
  const programOf = async (line: string) => (await pipelineOf(session, line)).program;
  for (const line of ['resource stop vip', 'cib undo --dry-run', 'configure set vip.ip 1 --dry-run'])
    t.equal(await programOf(`${line} | tail`), 'tail', line);
  for (const line of ['configure set vip.ip', 'lab sh node1 ps'])
    t.equal(await programOf(`${line} | tail`), undefined, line);
});

t.test('~ is the home directory, unless it is quoted or in a statement', async (t) => {
  const home = t.testdir();
  const { session, saved } = bench(home);
  await runTyped(session, 'configure save ~/all.crm');
  t.ok(existsSync(`${home}/all.crm`));
  await runTyped(session, 'configure set vip.ip ~/a');
  await runTyped(session, 'resource param vip set nic "~/b"');
  t.match(saved(), /value="~\/a".*value="~\/b"/s);
});

t.test('options of crm may precede a command of any level', async (t) => {
  const { session, saved, output } = bench(t.testdir());
  for (const line of ['--dry-run stop vip', 'crm --dry-run resource stop vip', 'resource --dry stop vip']) {
    await runTyped(session, line);
    t.match(output(), 'Dry run: nothing was changed', line);
  }
  t.equal(saved(), SMALL);
});

for (const [line, suggestion] of [
  ['disable vip', 'crm resource stop'],
  ['node unstandby alpha', 'crm node online'],
  ['drain alpha', 'crm node standby'],
  ['cib revert 0.1.0', 'crm cib undo'],
  ['move beta vip', 'resource move vip beta'],
  ['resource maintenance on vip', 'resource maintenance vip on'],
  ['move beta vip --dry-run', 'resource move vip beta --dry-run'],
  ['resource move vip from beta', 'resource ban vip beta'],
  ['resource meta vip unset priority', 'resource meta vip delete priority'],
  ['get bans', 'get constraints'],
] as const) {
  t.test(`${line} only suggests ${suggestion}`, async (t) => {
    const { session, saved, output } = bench(t.testdir(), { rows: 40 });
    t.notOk((await runTyped(session, line)).ok);
    t.match(output(), `\`${suggestion}\``);
    t.equal(saved(), SMALL);
  });
}
