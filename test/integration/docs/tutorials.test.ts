/** The examples of the guides, each page in a new lab with the configuration of `npm start`. */
import t, { type Test } from 'tap';
import { outputPattern } from '../../harness/examples.js';
import { runUntil } from './polling.js';
import { maskOf, missingProgram, shellCommands, startTutorialLab, TUTORIALS } from './tutorials.js';

/** These change nothing, so they can be repeated until the cluster has reacted. */
const QUERY = /^crm (resource (why|status|failcount)|history) |^cat /;
const WAIT_FOR_IDLE = 'crm_resource --wait --timeout=60';

async function follow(t: Test, page: string): Promise<void> {
  const { lab, sh } = await startTutorialLab(t);
  const commands = shellCommands(page);
  const mask = maskOf(page);
  t.ok(commands.length > 0, 'the page has examples');
  for (const example of commands) {
    const { command } = example;
    const pattern = outputPattern(example, mask);
    const run = () => (command.startsWith('crm lab ') ? lab(...command.split(' ').slice(2)) : sh(command));
    const isQuery = QUERY.test(command);
    const { status, output } = isQuery ? await runUntil(run, (text) => pattern.test(mask(text))) : await run();
    t.match(mask(output), pattern, command);
    t.equal(status !== 0, /ERROR|"errors"/.test(example.output), 'exit status', { output });
    if (!isQuery) t.match(await sh(WAIT_FOR_IDLE), { status: 0 }, 'the cluster becomes idle');
  }
}

for (const page of TUTORIALS) t.test(page, { skip: missingProgram(page) }, (t) => follow(t, page));
