import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { loadContainerSettings } from '../../../../daemon/executor/container-init.js';
import { repository } from '../../../harness/repository.js';

const REMOTED = join(repository(import.meta.dirname), 'dist', 'bin', 'pacemaker-remoted');
const NAMESPACE = ['--pid', '--fork', '--kill-child', '--mount-proc'];
const skip = spawnSync('unshare', [...NAMESPACE, 'true']).status !== 0 && 'needs the right to create a PID namespace';

const childrenOf = (pid: number | undefined): number[] =>
  readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g)?.map(Number) ?? [];

/** Starts the daemon as PID 1 with a child that it knows nothing of, and waits for its log on the container's output. */
async function startContainer(t: Test) {
  // Short enough for the paths of sockets
  const directory = mkdtempSync(join(tmpdir(), 'init-'));
  t.teardown(() => rmSync(directory, { recursive: true }));
  const env = {
    PATH: process.env['PATH'],
    METRONOME_DIR: directory,
    PCMK_stderr: '1',
    PCMK_remote_address: '127.0.0.1',
  };
  const script = 'sleep 600 & exec "$0" --port 0';
  const container = spawn('unshare', [...NAMESPACE, 'sh', '-c', script, REMOTED], { env });
  t.teardown(() => container.kill('SIGKILL'));
  const exited = once(container, 'exit');
  for await (const line of createInterface(container.stdout)) if (line.includes('accepting connections')) break;
  const [init] = childrenOf(container.pid) as [number];
  const [orphan, daemon] = childrenOf(init) as [number, number];
  return { init, orphan, daemon, exited };
}

t.test('as PID 1 it reaps orphans, and shuts down cleanly', { skip }, async (t) => {
  const { init, orphan, daemon, exited } = await startContainer(t);
  process.kill(orphan, 'SIGKILL');
  while (existsSync(`/proc/${orphan}`)) await sleep(10);
  t.same(childrenOf(init), [daemon]);
  process.kill(init, 'SIGTERM');
  t.same(await exited, [0, null]);
});

t.test('the container fails if the daemon dies', { skip }, async (t) => {
  const { daemon, exited } = await startContainer(t);
  process.kill(daemon, 'SIGKILL');
  t.same(await exited, [1, null]);
});

t.test("the settings file yields to the bundle's options", async (t) => {
  const directory = t.testdir({ env: '\ufeffSITE="left wing" # here\r\n\r\n# ROOM=1\r\nPCMK_debug=yes\r\nRACK=7\r\n' });
  const env = { PCMK_debug: 'no' };
  loadContainerSettings(env, join(directory, 'missing'));
  loadContainerSettings(env, join(directory, 'env'));
  t.same(env, { PCMK_debug: 'no', SITE: 'left wing', RACK: '7' });
});
