/** The examples of the manual run in a lab. Those that need real hosts are only parsed. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { CRM } from '../../harness/crm.js';
import { CHECKOUT, type Example, examplesOf, outputPattern, readPage, stable } from '../../harness/examples.js';
import { type ShellRun, startLab } from '../../harness/lab-shell.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../harness/pty.js';
import { bench } from '../../shell/harness.js';
import { checkUsage, hasCommandTable } from './command-tables.js';

const PAGES = [
  'README.md',
  'docs/README.md',
  'docs/agents.md',
  'docs/cluster-scripts.md',
  'docs/commit-reference.md',
  'docs/concepts.md',
  'docs/differences.md',
  'docs/durability.md',
  'docs/exported-files.md',
  'docs/failover-tests.md',
  'docs/fencing-and-quorum.md',
  'docs/fencing-reference.md',
  'docs/first-cluster.md',
  'docs/glossary.md',
  'docs/grammar.md',
  'docs/health.md',
  'docs/labs.md',
  'docs/live-tests.md',
  'docs/node.md',
  'docs/configuration-in-git.md',
  'docs/operations-reference.md',
  'docs/operations.md',
  'docs/patching.md',
  'docs/remote-nodes.md',
  'docs/scripting.md',
  'docs/secrets.md',
  'docs/shadow-copies.md',
  'docs/shell-reference.md',
  'docs/shell.md',
  'docs/slow-actions.md',
  'docs/tools.md',
  'docs/troubleshooting-reference.md',
  'docs/troubleshooting.md',
];
/** It comes from the distribution, so it has no command table here. */
const DISTRIBUTED_AGENT = /^fence_ipmilan /;
/** The shell takes this option off the end of a line before it parses the command. */
const GLOBAL_DRY_RUN = /(?<=^crm (?:node|resource) .*) --dry-run$/;

const { directory, env, lab, sh } = await startLab(t, 3);
symlinkSync(join(CHECKOUT, 'examples'), join(directory, 'examples'));
const run = (script: string): Promise<ShellRun> => sh(script, 'node3');

/** An example as a line for a POSIX shell. */
const lineOf = ({ prompt, command }: Example): string =>
  prompt.startsWith('crm') ? `crm ${/\)(\w+)#/.exec(prompt)?.[1]?.concat(' ') ?? ''}${command}` : command;

async function follow(t: Test, examples: readonly Example[]): Promise<void> {
  t.ok(examples.length > 0, 'the page has examples');
  for (const example of examples) {
    const line = lineOf(example);
    const result = await (line.startsWith('crm lab ') ? lab(...line.split(' ').slice(2)) : run(line));
    t.match(stable(result.output), outputPattern(example), line);
    t.equal(result.status !== 0, /ERROR|"errors"/.test(example.output), 'exit status');
  }
}

t.test('docs/labs.md', async (t) => {
  const onLoopback = examplesOf('docs/labs.md').filter(({ prompt }) => prompt === '$');
  await follow(t, onLoopback);
  t.match(await run('crm expect website started --timeout 1min'), { status: 0 });
  t.match(await run('crm_resource --wait'), { status: 0 });
});

t.test('docs/failover-tests.md', (t) => follow(t, examplesOf('docs/failover-tests.md')));

t.test('listings are tables on a terminal', { skip: !haveTerminals() && NO_TERMINALS }, async (t) => {
  for (const [command, table] of [
    ['lab status', /^NODE +STATE +CONTROLLER +DC\nnode1 +running +S_\w+ +node\d$/m],
    ['schema node', /^COMMAND +RESULT\nnode \w+/m],
    ['lab sh node1 crm configure blame website', /^PART +REVISION .*\nprimitive website .* crm configure load/m],
  ] as const) {
    const terminal = new Terminal([...CRM, ...command.split(' ')], { env, cwd: directory, columns: 200 });
    await terminal.ended;
    t.match(terminal.everything, table, command);
    await terminal.close();
  }
});

t.test('commands for real hosts, and those in the text, match the command tables', async (t) => {
  const { session } = bench(t.testdir());
  for (const page of PAGES) {
    const shown = examplesOf(page).filter(({ prompt, command }) => prompt !== '$' && !DISTRIBUTED_AGENT.test(command));
    const mentioned = [...readPage(page).matchAll(/`([^`\n]+)`|^ +fix: (.*)/gm)]
      .map(([, inline, fix]) => (inline ?? fix ?? '').replace(/[[\]…]/g, ''))
      .filter(hasCommandTable);
    for (const line of new Set([...shown.map((example) => lineOf(example).replace(GLOBAL_DRY_RUN, '')), ...mentioned]))
      await t.resolves(checkUsage(line, session), `${page}: ${line}`);
  }
  for (const line of ['crm node nosuch', 'crm lab up --nosuch', 'pcs quorum nosuch', 'crm_mon --nosuch'])
    await t.rejects(checkUsage(line, session), line);
});
