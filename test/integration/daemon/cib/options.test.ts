import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import t from 'tap';
import { openLive } from '../../../../lib/clients/cib/live.js';
import { built } from '../../../harness/crm.js';

const POLL_INTERVAL_MS = 20;

t.test('the options of a manually started daemon', { timeout: 60_000 }, async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'metronome-options-'));
  const at = (name: string): string => join(directory, name);
  const read = (name: string): string => (existsSync(at(name)) ? readFileSync(at(name), 'utf8') : '');
  const [command, ...args] = built('pacemaker-based');
  args.push('--foreground', '--directory', at('data'), '--run-directory', at('sockets'));
  args.push('--log', at('log'), '--log-level', 'debug', '--checkpoint-delay', '0');
  const child = spawn(command, args, { env: { ...process.env, METRONOME_DIR: directory }, stdio: 'ignore' });
  const exited = once(child, 'exit');
  t.teardown(async () => {
    child.kill();
    await exited;
    rmSync(directory, { recursive: true });
  });
  const waitFor = async (name: string, text: string): Promise<void> => {
    while (!read(name).includes(text) && child.exitCode === null && !child.killed) await setTimeout(POLL_INTERVAL_MS);
    t.match(read(name), text);
  };
  await waitFor('log', 'serving the CIB');
  const client = await openLive({ PCMK_cib_socket: at('sockets/cib') }, 'test');
  await client.subscribe(() => {});
  const { version } = await client.call({ operation: 'bump' });
  await client.close();
  await waitFor('data/cib.xml', ` epoch="${version.epoch}"`);
  await waitFor('log', 'debug: Configuration changed');
});
