import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { FencerDriver } from '../../../daemon/fencer/driver.js';
import type { FencingEvent } from '../../../lib/clients/fencer/fencer.js';
import { connectFencer } from '../../../lib/clients/fencer/live.js';
import { aloneMembership } from '../../../lib/clients/membership/alone.js';
import { serve } from '../../../lib/ipc/service.js';
import { systemAccounts } from '../../../lib/os/accounts.js';
import { systemClock as clock } from '../../../lib/os/time/clock.js';

t.test('a listener is notified of fencing that it did not request', async (t) => {
  // A socket's path must be short.
  const directory = mkdtempSync(join(tmpdir(), 'fencer-'));
  t.teardown(() => rmSync(directory, { recursive: true }));
  const driver = await FencerDriver.start({
    boot: 'boot',
    membership: aloneMembership({ id: 1, name: 'me' }, 1),
    clock,
    log: () => {},
    panic: () => {},
    random: () => 0,
    uuid: () => 'id',
    describe: async () => undefined,
    run: async () => ({ status: 'done', exitStatus: 0, reason: '', output: '' }),
  });
  const service = { path: `${directory}/run/fencer`, mode: 0o600, accounts: systemAccounts, log: () => {} };
  const close = await serve(driver, service);
  t.teardown(close);
  const [controller, operator] = await Promise.all(
    ['controller', 'operator'].map((name) => connectFencer({ METRONOME_DIR: directory }, name)),
  );
  const heard = new Promise<FencingEvent>((resolve) => controller?.onEvent(resolve));
  const kinds: string[] = [];
  controller?.onEvent(({ kind }) => kinds.push(kind));
  // Its answer comes after the controller's wish to listen was heard.
  await controller?.history();
  await operator?.confirm('node2');
  t.match(await heard, { kind: 'fenced', action: { target: 'node2', state: 'success' } });
  await controller?.history();
  t.same(kinds, ['fenced'], 'a second listener on the connection does not duplicate events');
});
