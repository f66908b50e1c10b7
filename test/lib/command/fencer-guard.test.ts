import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { checkConfirmation } from '../../../lib/command/fencer-guard.js';
import { systemClock } from '../../../lib/os/time/clock.js';

t.test('a confirmation needs force while the CIB manager hangs', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'guard-'));
  const PCMK_cib_socket = join(directory, 'cib');
  const server = createServer((socket) => socket.resume()).listen(PCMK_cib_socket);
  await once(server, 'listening');
  const { after } = systemClock;
  t.teardown(() => {
    Object.assign(systemClock, { after });
    server.close();
    rmSync(directory, { recursive: true, force: true });
  });
  // Every time limit ends at once.
  Object.assign(systemClock, { after: (_: number, callback: () => void) => after(0, callback) });
  await t.rejects(checkConfirmation({ PCMK_cib_socket }, 'test', 'n1', false), {
    code: 'EPERM',
    message: /does not answer.*--force/,
  });
});
