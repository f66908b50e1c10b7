import { join } from 'node:path';
import t, { type Test } from 'tap';
import { CRM } from '../../../harness/crm.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../../harness/pty.js';
import { SMALL } from '../../../shell/harness.js';

const skip = !haveTerminals() && NO_TERMINALS;
const LINE = `${CRM.join(' ')} configure primitive new ocf:missing:Agent | cat; echo ended`;

function open(t: Test, ...args: string[]): Terminal {
  const cwd = t.testdir({ 'cib.xml': SMALL, script: LINE });
  const env = { PATH: process.env['PATH'] ?? '', HOME: cwd, CIB_file: join(cwd, 'cib.xml') };
  const terminal = new Terminal(['/bin/sh', ...args], { env, cwd });
  t.teardown(() => terminal.close());
  return terminal;
}

t.test('a typed command asks about errors, although its output is piped', { skip }, async (t) => {
  const terminal = open(t, '-c', LINE);
  await terminal.shows('(y/n)? ');
  t.match(await terminal.dialogue(['n\r', 'ended']), 'ended');
});

t.test('a script on a terminal does not', { skip }, async (t) => {
  t.notMatch(await open(t, 'script').shows('ended'), 'y/n');
});
