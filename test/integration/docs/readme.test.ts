/** The README's examples in order: at one prompt, and in a second terminal. */
import t from 'tap';
import { CRM } from '../../harness/crm.js';
import { examplesOf, outputPattern, readPage, stable } from '../../harness/examples.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../harness/pty.js';
import { runUntil } from './polling.js';
import { startTutorialLab } from './tutorials.js';

const PROMPT = /(?<=\n)(?:\[.*\] )?crm\(.*# $/;
/** This changes nothing, so it can be repeated until a failover has finished. */
const QUERY = /^history why /;
/** An incident's times and durations differ from run to run, and so does the new node. */
const masked = (text: string): string =>
  stable(text).replace(/(?:\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d|\d+\.\ds|(?<= to node)\d/g, '#');

t.test('README.md', { skip: !haveTerminals() && NO_TERMINALS }, async (t) => {
  const { directory, env, sh } = await startTutorialLab(t);
  const options = { env: { ...env, PAGER: 'cat' }, cwd: directory, columns: 160, rows: 100 };
  // The README kills node1.
  const terminal = new Terminal([...CRM, 'lab', 'sh', 'node3', 'crm'], options);
  t.teardown(() => terminal.close());
  await terminal.shows(/crm\(.*# $/);
  const type = async (line: string) => {
    const shown = await terminal.dialogue([`${line}\r`, PROMPT]);
    // A line of progress is erased with spaces.
    return { status: 0, output: shown.replace(PROMPT, '').replace(/^.*\n/, '').replace(/ +$/gm, '') };
  };
  for (const example of examplesOf('README.md')) {
    const { prompt, command } = example;
    const pattern = outputPattern(example, masked);
    const run = () => (prompt === '$' ? sh(command, 'node3') : type(command));
    const { status, output } = await runUntil(run, (shown) => !QUERY.test(command) || pattern.test(masked(shown)));
    t.match(masked(output), pattern, command);
    t.same([status, output.includes('ERROR')], [0, false], 'it succeeds');
    await sh('crm_resource --wait --timeout=60', 'node3');
  }
  t.match(
    (await type('cib undo 0.77.0')).output,
    /^ERROR: .* not found in the history\n$/,
    'no similar revision is suggested',
  );
});

t.test("its PostgreSQL configuration is the recipe's, which the long suite runs", async (t) => {
  const configurationIn = (page: string) => /^primitive pgsqld .*?\n(?=```|commit)/ms.exec(readPage(page))?.[0];
  t.equal(configurationIn('README.md') ?? 'none', configurationIn('docs/recipes/postgresql.md'));
});
