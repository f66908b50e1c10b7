import t from 'tap';
import { cibWith } from '../harness/cib.js';
import { bench } from './harness.js';

/** Schema 4.0 refuses a parameter without a value. */
const CIB = cibWith({}).replace('4.0', '3.9');

t.test('a preview masks a password that a mistyped statement would store under another name', async (t) => {
  const directory = t.testdir();
  for (const statement of [
    'primitive p lsb:x params password= MadeUp1',
    'primitive p lsb:x op password MadeUp1',
    'rsc_template t password "MadeUp1 MadeUp2"',
    'rsc_template t password= MadeUp1',
    'rsc_template t "password=MadeUp1 MadeUp2"',
  ]) {
    const { run, output } = bench(directory, { cib: CIB, options: { force: true } });
    await run(`configure ${statement} --dry-run`);
    const text = output();
    t.match(text, /^\+ .*\*{6}/m, statement);
    t.notMatch(text, 'MadeUp', statement);
  }
});
