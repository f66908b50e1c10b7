/** A CIB manager withholds its reply to a write, says why, and then dies. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { emptyCib } from '../../../../cib/document/empty.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { VERSION_SIZE } from '../../../../lib/clients/cib/protocol.js';
import { encodeFrame, FRAME, FrameReader } from '../../../../lib/ipc/frame.js';
import { CRM } from '../../../harness/crm.js';

const CIB = serialize(emptyCib());
const VERSION = '\0'.repeat(VERSION_SIZE);

const directory = mkdtempSync(join(tmpdir(), 'unanswered-'));
const socket = join(directory, 'cib');
const server = createServer((connection) => {
  const reader = new FrameReader(1 << 20, (kind, id, body) => {
    if (kind === FRAME.hello) return;
    const isWrite = body.includes('"bump"');
    if (isWrite) connection.end(Buffer.concat([1, 2].map(() => encodeFrame(FRAME.delayed, id, 'waiting for node2'))));
    else connection.write(Buffer.concat([encodeFrame(FRAME.chunk, id, CIB), encodeFrame(FRAME.done, id, VERSION)]));
  });
  connection.on('data', (chunk: Buffer) => reader.push(chunk)).on('error', () => {});
}).listen(socket);
await once(server, 'listening');
t.teardown(() => {
  server.close();
  rmSync(directory, { recursive: true });
});

async function crm(words: readonly string[], path = socket): Promise<{ status: number; out: string; error: string }> {
  const child = spawn(CRM[0], [...CRM.slice(1), ...words], { env: { HOME: directory, PCMK_cib_socket: path } });
  const texts = [child.stdout, child.stderr].map(async (stream) => (await stream.toArray()).join(''));
  const [status] = await once(child, 'close');
  const [out = '', error = ''] = await Promise.all(texts);
  return { status, out, error };
}

t.test('a write that was sent gives status 3, and its wait is reported once', async (t) => {
  t.match(await crm(['cib', 'accept']), {
    status: 3,
    error: /^crm: waiting for node2\nERROR: .*may have been applied/,
  });
  const { status, out } = await crm(['-o', 'json', 'cib', 'accept']);
  t.equal(status, 3);
  t.match(JSON.parse(out), { status: { code: 3, message: 'The change may be in effect' } });
});

t.test('a write that was never sent gives status 1', async (t) => {
  t.match(await crm(['cib', 'accept'], join(directory, 'absent')), { status: 1 });
});
