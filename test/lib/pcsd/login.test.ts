import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { createLogin } from '../../../lib/pcsd/login.js';
import { FakeHost } from '../../harness/pcsd-host.js';

/** Sends wrong passwords from all these addresses at once. */
async function burst(addresses: readonly string[]) {
  let checked = 0;
  let running = 0;
  let peak = 0;
  const logIn = createLogin(new FakeHost(), async () => {
    checked++;
    peak = Math.max(peak, ++running);
    await setImmediate();
    running--;
    return false;
  });
  await Promise.all(addresses.map((address) => logIn('ann', 'wrong', address)));
  return { checked, peak };
}

t.test('the logins of all nodes of a cluster are queued, and checked four at a time', async (t) => {
  t.same(await burst(Array.from({ length: 32 }, (_, index) => `192.0.2.${index}`)), { checked: 32, peak: 4 });
});

t.test('queued logins do not bypass the rate limit', async (t) => {
  t.ok((await burst(Array(32).fill('192.0.2.1'))).checked < 10);
});
