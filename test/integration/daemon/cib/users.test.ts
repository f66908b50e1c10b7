import { spawn } from 'node:child_process';
import { chmodSync, chownSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import t from 'tap';
import { openLive } from '../../../../lib/clients/cib/live.js';
import { encodeFrame, FRAME } from '../../../../lib/ipc/frame.js';
import { helloId } from '../../../../lib/ipc/handshake.js';
import { systemAccounts } from '../../../../lib/os/accounts.js';
import { DaemonProcess } from '../../../daemon/cib/process.js';

/** Uid of nobody in particular, who is in a group only if started in it. */
const NOBODY = 65534;

/** What the daemon first says to a process of another user, which claims to be root. */
function firstAnswer(socket: string, gid: number, groups: readonly number[] = []): Promise<string> {
  const hello = encodeFrame(FRAME.hello, helloId(), JSON.stringify({ program: 'x', user: 'root' }));
  const code = `process.setgroups([${groups}]); process.setgid(${gid}); process.setuid(${NOBODY});
    const s = require('net').connect(process.argv[1]);
    s.on('data', (d) => { process.stdout.write(d.subarray(9)); s.destroy(); }).on('error', () => {});
    s.write(Buffer.from(process.argv[2], 'base64'));`;
  const child = spawn(process.execPath, ['-e', code, socket, hello.toString('base64')], {
    cwd: '/',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return new Promise((resolve, reject) => {
    let text = '';
    child.stdout.on('data', (chunk) => {
      text += chunk;
    });
    child.once('error', reject);
    child.once('close', () => resolve(text));
  });
}

t.test('clients are identified by peer credentials', { skip: process.getuid?.() !== 0 && 'needs root' }, async (t) => {
  // Others must get to the socket, whose path must be short: the folders of tests will not do.
  const directory = mkdtempSync('/tmp/metronome-users-');
  chmodSync(directory, 0o755);
  const daemon = await DaemonProcess.start(directory);
  t.teardown(async () => {
    await daemon.kill('SIGTERM');
    rmSync(directory, { recursive: true });
  });
  t.match(await firstAnswer(daemon.socket, 65534), /EACCES.*haclient/, 'a stranger');
  const clients = systemAccounts().groupByName('haclient');
  if (clients) {
    const { user } = JSON.parse(await firstAnswer(daemon.socket, clients.gid)) as { user: string };
    t.not(user, 'root', 'a member of the group is itself, whatever it claims');
    const many = Array.from({ length: 100 }, (_, at) => 50_000 + at);
    t.match(await firstAnswer(daemon.socket, NOBODY, many), /EACCES/);
    for (const others of [[], many])
      t.has(
        JSON.parse(await firstAnswer(daemon.socket, NOBODY, [...others, clients.gid])),
        { user },
        'a supplementary group',
      );
  }
});

t.test(
  "clients send nothing to an untrusted user's daemon",
  { skip: process.getuid?.() !== 0 && 'needs root' },
  async (t) => {
    const directory = mkdtempSync('/tmp/metronome-stranger-');
    mkdirSync(`${directory}/run`);
    let heard = 0;
    const server = createServer(() => heard++);
    await new Promise<void>((resolve) => server.listen(`${directory}/run/cib`, resolve));
    t.teardown(() => {
      server.close();
      rmSync(directory, { recursive: true });
    });
    chownSync(`${directory}/run/cib`, NOBODY, NOBODY);
    await t.rejects(openLive({ METRONOME_DIR: directory }, 'test'), { code: 'EACCES' });
    t.equal(heard, 0);
    chownSync(`${directory}/run/cib`, 0, 0);
    chownSync(`${directory}/run`, NOBODY, NOBODY);
    await t.rejects(openLive({ METRONOME_DIR: directory }, 'test'), { code: 'EACCES' }, 'nor where it could put one');
  },
);
