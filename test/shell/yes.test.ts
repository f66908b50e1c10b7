/** `--yes` answers questions, and overrides nothing. */
import t from 'tap';
import { bench } from './harness.js';

t.test('it answers a question', async (t) => {
  const { run, output } = bench(t.testdir());
  t.ok(await run('configure primitive a Dummy meta maintenance=true', 'configure commit', 'resource unmanage a --yes'));
  t.match(output(), /Remove 'maintenance' for resource a \(y\/N\)\? Y \(--yes\)/);
});

t.test('it accepts no finding', async (t) => {
  const mistake = 'primitive a Dummy meta is-managed=flase';
  for (const [option, isWritten] of [
    ['--yes', false],
    ['--force', true],
    ['--yes --force', true],
  ] as const) {
    const { run, output, saved } = bench(t.testdir());
    await run('configure', mistake, `commit ${option}`);
    const said = output();
    t.equal(saved().includes('flase'), isWritten, option);
    if (!isWritten) t.match(said, '--override');
  }
});
