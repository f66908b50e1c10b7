import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { connectExecutor } from '../../../../lib/clients/executor/live.js';
import { defaultRemotePort } from '../../../../lib/clients/executor/remote.js';

const MAIN = fileURLToPath(new URL('../../../../main.js', import.meta.url));

t.test('a connection without a port parameter uses PCMK_remote_port', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'executor-'));
  const key = join(directory, 'key');
  writeFileSync(key, 'k'.repeat(256));
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const port = String((server.address() as AddressInfo).port);
  const env = { METRONOME_DIR: directory, PCMK_stderr: '1', PCMK_authkey_location: key, PCMK_remote_port: port };
  const daemon = spawn(process.execPath, [MAIN, 'pacemaker-execd'], { env });
  const exited = once(daemon, 'exit');
  t.teardown(async () => {
    daemon.kill('SIGKILL');
    await exited;
    server.close();
    rmSync(directory, { recursive: true });
  });
  for await (const line of createInterface(daemon.stderr)) if (line.includes('accepting connections')) break;

  const executor = await connectExecutor(env, 'test');
  const outcome = new Promise((resolve) => {
    server.once('connection', () => resolve('connected'));
    executor.onResult(({ exitReason }) => resolve(exitReason));
  });
  const agent = { standard: 'ocf', provider: 'pacemaker', type: 'remote' };
  const start = { resource: 'r', action: 'start', interval: 0, timeout: 20_000, startDelay: 0, userData: '' };
  await executor.execute({ ...start, agent, parameters: { server: '127.0.0.1' } });
  t.equal(await outcome, 'connected');
  executor.close();
});

t.test('an invalid PCMK_remote_port is ignored', async (t) => {
  for (const port of ['', '0', 'abc', '65536']) t.equal(defaultRemotePort({ PCMK_remote_port: port }), 3121, port);
});
