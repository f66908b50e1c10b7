/** The guide to the shell, typed into a terminal. */
import t from 'tap';
import { CRM } from '../../harness/crm.js';
import { examplesOf, outputPattern, readPage, stable } from '../../harness/examples.js';
import { startLab } from '../../harness/lab-shell.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../harness/pty.js';
import { startTutorialLab } from './tutorials.js';

const PROMPT = /(?<=\n)(?:\[.*\] )?crm\(.*# $/;

t.test('docs/shell.md', { skip: !haveTerminals() && NO_TERMINALS }, async (t) => {
  const { directory, env, sh } = await startTutorialLab(t);
  const options = { env: { ...env, PAGER: 'cat' }, cwd: directory, columns: 160, rows: 100 };
  const terminal = new Terminal([...CRM, 'lab', 'sh', 'node1', 'crm'], options);
  t.teardown(() => terminal.close());
  await terminal.shows(/crm\(.*# $/);
  for (const example of examplesOf('docs/shell.md')) {
    const shown = await terminal.dialogue([`${example.command}\r`, PROMPT]);
    const output = shown.slice(shown.indexOf('\n') + 1).replace(PROMPT, '');
    t.match(stable(output.replace(/^(?:\[.*\] )?crm\(.*# $/, '')), outputPattern(example), example.command);
    t.match(await sh('crm_resource --wait --timeout=60'), { status: 0 });
  }
});

t.test('its own cluster runs in an empty lab', async (t) => {
  const { sh } = await startLab(t, 3);
  const [, statements] = /```crmsh\n(.*?)```/s.exec(readPage('docs/shell.md')) ?? [];
  t.match(await sh(`crm configure <<'END'\n${statements}END`), { status: 0 });
  t.match(await sh('crm expect website started with database:Promoted --timeout 2min'), { status: 0 });
});
