import t from 'tap';
import { bench } from '../../../shell/harness.js';

t.test('a rename in a shadow copy is recorded, so that it merges with an edit of the old name', async (t) => {
  const { run, output, stdout } = bench(t.testdir());
  const lines = [
    'cib new s',
    'configure rename web site',
    'cib use live',
    'resource meta web set priority 5',
    'cib commit s',
  ];
  for (const line of lines) t.ok(await run(line), `${line}: ${output()}`);
  await run('configure show site');
  t.match(stdout(), 'priority=5');
});
