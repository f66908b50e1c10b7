/** The examples of the concepts and operations pages, each page in a new lab with the configuration of `npm start`. */
import { chmodSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { CHECKOUT, type Example, examplesOf, outputPattern, PROMOTE_ON_NODE1 } from '../harness/examples.js';
import { startLab } from '../harness/lab-shell.js';
import { runUntil } from './polling.js';

/** These change nothing, so they can be repeated until the cluster has reacted. */
const QUERY = /^crm (resource (why|status|failcount)|history) |^cat /;
const WAIT_FOR_IDLE = 'crm_resource --wait --timeout=60';

/** Masks what an incident and an alert show differently in each run. Other node names are part of the lesson. */
const mask = (text: string): string =>
  text
    .replace(/^ERROR: lab: .*\n/m, '')
    .replace(/^resource node\d:/gm, 'resource NODE:')
    .replace(/\d\d:\d\d:\d\d/g, 'TIME');

/** Joins the lines that a page types in one crm shell. */
function shellCommands(examples: readonly Example[]): Example[] {
  const commands: Example[] = [];
  let session: Example[] = [];
  for (const [at, example] of examples.entries()) {
    if (example.prompt === '$') commands.push(example);
    if (!example.prompt.startsWith('crm')) continue;
    session.push(example);
    if (examples[at + 1]?.prompt.startsWith('crm')) continue;
    const lines = session.map(({ command }) => command).join('\n');
    const output = session.map(({ output }) => output).join('');
    commands.push({ prompt: '$', command: `crm <<'END'\n${lines}\nEND`, output });
    session = [];
  }
  return commands;
}

async function follow(t: Test, page: string): Promise<void> {
  const { directory, lab, sh } = await startLab(t, 3);
  // Under root, the alert agent runs as hacluster, which may have no access to the checkout
  cpSync(join(CHECKOUT, 'build', 'examples'), join(directory, 'build', 'examples'), { recursive: true });
  chmodSync(directory, 0o755);
  t.match(await sh('crm -w configure load update build/examples/lab.crm'), { status: 0 });
  t.match(await sh(PROMOTE_ON_NODE1), { status: 0 });
  const commands = shellCommands(examplesOf(page));
  t.ok(commands.length > 0, 'the page has examples');
  for (const example of commands) {
    const { command } = example;
    const pattern = outputPattern(example, mask);
    const run = () => (command.startsWith('crm lab ') ? lab(...command.split(' ').slice(2)) : sh(command));
    const isQuery = QUERY.test(command);
    const { status, output } = isQuery ? await runUntil(run, (text) => pattern.test(mask(text))) : await run();
    t.match(mask(output), pattern, command);
    t.equal(status !== 0, example.output.includes('ERROR'), 'exit status', { output });
    if (!isQuery) t.match(await sh(WAIT_FOR_IDLE), { status: 0 }, 'the cluster becomes idle');
  }
}

for (const page of ['docs/concepts.md', 'docs/operations.md']) t.test(page, (t) => follow(t, page));
