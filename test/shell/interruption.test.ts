import t from 'tap';
import { Interruption } from '../../lib/hosts/interruption.js';
import { interruptible, withOwnInterruption } from '../../shell/interruption.js';
import { bench } from './harness.js';

t.test('an interruption ends the question of a command that cleans up first', async (t) => {
  const { session } = bench(t.testdir());
  const asked = new Promise<void>((resolve) => {
    session.prompter = () => new Promise(() => resolve());
  });
  const interruption = new Interruption(withOwnInterruption);
  const { result, cancel } = interruptible(() => interruption.during(async () => void (await session.ask('Go on?'))));
  const rejection = t.rejects(result, { code: 'ECANCELED' });
  await asked;
  await cancel();
  await rejection;
});
