/** `--yes` answers questions, and overrides nothing. */
import t from 'tap';
import { bench } from './harness.js';

t.test('it answers a question', async (t) => {
  const { run, output } = bench(t.testdir());
  t.ok(await run('configure primitive a Dummy meta maintenance=true', 'configure commit', 'resource unmanage a --yes'));
  t.match(output(), /Remove 'maintenance' for resource a \(y\/N\)\? Y \(--yes\)/);
});

t.test('it accepts no finding', async (t) => {
  const mistake = 'configure primitive a Dummy meta is-managed=flase';
  for (const [option, isWritten] of [
    ['--yes', false],
    ['--force', true],
    ['--yes --force', true],
  ] as const) {
    const { run, output, session } = bench(t.testdir(), { answers: [] });
    await run(mistake, `configure commit ${option}`);
    session.dropWorkspace();
    const said = output();
    t.equal(await run('configure show a'), isWritten, option);
    if (!isWritten) t.match(said, '--override');
  }
});
