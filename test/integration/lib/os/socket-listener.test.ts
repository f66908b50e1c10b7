import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import t, { type Test } from 'tap';
import * as listener from '../../../../lib/os/net/socket-listener.js';

const root = fileURLToPath(new URL('../../../../../..', import.meta.url));

/** A socket's path may have no more than 107 characters. */
function shortDirectory(t: Test): string {
  const directory = mkdtempSync(join(tmpdir(), 'metronome-'));
  t.teardown(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** What both implementations are put through, as a function that can be sent to another process. */
async function exercise({ acceptAt, isListening }: typeof listener, path: string): Promise<readonly string[]> {
  const { connect } = await import('node:net');
  /** Larger than what a socket takes at once. */
  const large = Buffer.alloc(3_000_000, 'x');
  const events: string[] = [`before: ${await isListening(path)}`];
  const clients: Promise<void>[] = [];
  const server = await acceptAt(
    path,
    (connection) => {
      let heard = '';
      clients.push(new Promise((resolve) => connection.onClose(resolve)));
      connection.onData((chunk) => {
        heard += chunk;
        if (!heard.endsWith('.')) return;
        if (heard === 'go.') connection.destroy();
        else if (heard === 'all.') {
          connection.send(large);
          events.push(`waits: ${connection.backlog > 0}`);
          connection.send(Buffer.from('end'));
          connection.end();
        } else {
          connection.pause();
          setTimeout(() => {
            connection.resume();
            connection.send(Buffer.from(`${heard} ${connection.credentials?.pid}`));
          }, 1);
        }
      });
    },
    (socket) => {
      const { fd = -1 } = (socket as unknown as { _handle: { fd?: number } })._handle;
      return { pid: fd > 2 ? 1 : 0, uid: 0, gid: 0 };
    },
  );
  events.push(`after: ${await isListening(path)}`);
  for (const words of ['one. ', 'all.', 'go.']) {
    const chunks: Buffer[] = [];
    await new Promise<void>((resolve) => {
      const socket = connect(path, () => socket.write(words.trim()));
      socket.on('data', (chunk: Buffer) => {
        chunks.push(chunk);
        if (words.endsWith(' ')) socket.end();
      });
      socket.on('error', () => {});
      socket.on('close', () => resolve());
    });
    const all = Buffer.concat(chunks).toString();
    events.push(`${words}: ${all.length} ${all.slice(-6)}`);
  }
  await Promise.all(clients);
  server.close();
  events.push(`${clients.length} closed, closed: ${await isListening(path)}`);
  return events;
}

const EXPECTED = [
  'before: false',
  'after: true',
  'one. : 6 one. 1',
  'waits: true',
  'all.: 3000003 xxxend',
  'go.: 0 ',
  '4 closed, closed: false',
];

t.test('the listener accepts, reads, writes and detects a disconnect', async (t) => {
  t.same(await exercise(listener, join(shortDirectory(t), 's')), EXPECTED);
});

const bun = join(root, 'node_modules', 'bun', 'bin', 'bun.exe');
t.test('the listener for Bun behaves the same', { skip: !existsSync(bun) && 'needs Bun' }, async (t) => {
  const directory = shortDirectory(t);
  const module = pathToFileURL(join(root, 'build', 'bun', 'socket-listener.js')).href;
  const script = `import * as listener from '${module}';\n${exercise}
console.log(JSON.stringify(await exercise(listener, '${join(directory, 's')}')));\nprocess.exit(0);`;
  writeFileSync(join(directory, 'server.mjs'), script);
  const { stdout } = spawnSync(bun, [join(directory, 'server.mjs')], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 2],
  });
  t.same(JSON.parse(stdout), EXPECTED);
});
