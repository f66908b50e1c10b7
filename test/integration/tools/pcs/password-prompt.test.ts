import t from 'tap';
import { built, MAIN } from '../../../harness/crm.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../../harness/pty.js';

const skip = !haveTerminals() && NO_TERMINALS;
const PROGRAMS = { 'the executable': built('pcs'), 'Node.js': [process.execPath, MAIN, 'pcs'] };

for (const [runtime, program] of Object.entries(PROGRAMS)) {
  for (const [name, key] of Object.entries({ 'Ctrl-C': '\x03', 'Ctrl-D': '\x04' })) {
    t.test(`${name} at the password prompt of ${runtime}`, { skip }, async (t) => {
      const cwd = t.testdir();
      const env = { PATH: process.env['PATH'] ?? '', HOME: cwd };
      const terminal = new Terminal([...program, 'host', 'auth', '127.0.0.1', '-u', 'hacluster'], { env, cwd });
      t.teardown(() => terminal.close());
      await terminal.shows('Password:');
      terminal.type(key);
      t.equal(await terminal.ended, 1);
      t.match(terminal.raw, 'Error: Interrupted');
    });
  }
}
