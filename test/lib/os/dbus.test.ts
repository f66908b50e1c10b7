import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { BUS, connectSystemBus } from '../../../lib/os/dbus/bus.js';
import { readMessage, writeMessage } from '../../../lib/os/dbus/message.js';

/** Beyond the longest escaped unit name, and across four growths of the writer's buffer. */
const PATHS = Array.from({ length: 2100 }, (_, length) => `/${'x'.repeat(length)}`);

t.test('a message of any length reads back', async (t) => {
  const damaged = PATHS.filter((path) => {
    const sent = { kind: 'call', serial: 1, ...BUS, path, member: 'Get', signature: 'sy', body: [path, 7] } as const;
    const read: Record<string, unknown> = { ...readMessage(writeMessage(sent))?.message };
    return Object.entries(sent).some(([name, value]) => String(read[name]) !== String(value));
  });
  t.same(
    damaged.map(({ length }) => length),
    [],
  );
});

const skip = spawnSync('dbus-daemon', ['--version']).status !== 0 && 'dbus-daemon is not installed';

t.test('dbus-daemon accepts paths and arguments of any length', { skip }, async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'dbus-'));
  const address = `unix:path=${directory}/bus`;
  const file = join(directory, 'bus.conf');
  const policy = '<policy context="default"><allow send_destination="*"/><allow receive_sender="*"/></policy>';
  writeFileSync(file, `<busconfig><listen>${address}</listen>${policy}</busconfig>`);
  const daemon = spawn('dbus-daemon', [`--config-file=${file}`, '--print-address'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  t.teardown(() => {
    daemon.kill();
    rmSync(directory, { recursive: true, force: true });
  });
  await once(daemon.stdout, 'data');
  const bus = await connectSystemBus({ DBUS_SYSTEM_BUS_ADDRESS: address });
  const wrong: number[] = [];
  for (const path of PATHS) {
    const [owner] = await bus.call({ ...BUS, path }, 'GetNameOwner', BUS.destination);
    const [isOwned] = await bus.call(BUS, 'NameHasOwner', path);
    if (owner !== BUS.destination || isOwned !== false) wrong.push(path.length);
  }
  bus.close();
  t.same(wrong, []);
});
