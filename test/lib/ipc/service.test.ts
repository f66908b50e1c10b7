import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { connectDaemon } from '../../../lib/clients/connection.js';
import { aloneMembership } from '../../../lib/clients/membership/alone.js';
import { type Caller, type DaemonService, serve } from '../../../lib/ipc/service.js';
import { systemAccounts } from '../../../lib/os/accounts.js';

t.test('a client receives replies, errors, events and the disconnection', async (t) => {
  // A socket's path must be short.
  const directory = mkdtempSync(join(tmpdir(), 'service-'));
  t.teardown(() => rmSync(directory, { recursive: true }));
  const env = { METRONOME_DIR: directory };
  await t.rejects(connectDaemon('executor', env, 'test'), { code: 'ENOTCONN' }, 'nobody listens');

  const logged: string[] = [];
  const callers: Caller[] = [];
  const request = async (body: unknown, caller: Caller) => {
    callers.push(caller);
    if (body === null || typeof body !== 'object' || !('say' in body)) throw new CibError('EINVAL', 'nothing to say');
    if (body.say === 'bug') throw new Error('a bug');
    caller.send({ heard: body.say });
    return { said: body.say };
  };
  const close = await serve(
    { request },
    {
      path: `${directory}/run/executor`,
      mode: 0o600,
      accounts: systemAccounts,
      log: (_, text) => logged.push(text),
    },
  );
  const connection = await connectDaemon('executor', env, 'te\nst');
  const event = new Promise((resolve) => connection.onEvent(resolve));
  t.same(await connection.request({ say: 'a' }), { said: 'a' });
  t.same(await event, { heard: 'a' });
  await t.rejects(connection.request({}), { code: 'EINVAL', message: 'nothing to say' });
  await t.rejects(connection.request({ say: 'bug' }), { code: 'EIO' });
  t.match(logged, [/a bug/]);
  t.match(callers[0], { pid: process.pid, uid: process.getuid?.(), privileged: true, program: 'te st' });

  const words = ['c', 'd'.repeat(100_000), 'e', 'f'];
  const heard: unknown[] = [];
  connection.onEvent((told) => heard.push(told));
  const replies = await Promise.all(words.map((say) => connection.request<{ said: string }>({ say })));
  t.same([replies, heard], [words.map((said) => ({ said })), words.map((word) => ({ heard: word }))], 'in order');

  const closed = new Promise<void>((resolve) => connection.onClosed(resolve));
  close();
  await closed;
  await t.rejects(connection.request({ say: 'b' }), { code: 'ENOTCONN' });
});

async function connectToService(t: Test, service: DaemonService) {
  const directory = mkdtempSync(join(tmpdir(), 'service-'));
  const path = `${directory}/run/executor`;
  const close = await serve(service, { path, mode: 0o600, accounts: systemAccounts, log() {} });
  t.teardown(() => {
    close();
    rmSync(directory, { recursive: true });
  });
  return connectDaemon('executor', { METRONOME_DIR: directory }, 'test');
}

t.test('a reply may be larger than the backlog at which a client is evicted', async (t) => {
  const size = 66 * 1024 * 1024;
  const connection = await connectToService(t, { request: () => 'x'.repeat(size) });
  t.equal((await connection.request<string>({})).length, size);
});

t.test("a client's queued requests are handled before its disconnection", async (t) => {
  let handled = 0;
  let gone = (): void => {};
  const handledBefore = new Promise((resolve) => {
    gone = () => resolve(handled);
  });
  const request = () => {
    // Use up the time slice.
    for (const end = performance.now() + 11; performance.now() < end; );
    handled++;
  };
  const connection = await connectToService(t, { request, gone });
  for (let count = 0; count < 10; count++) connection.request({}).catch(() => {});
  connection.close();
  t.equal(await handledBefore, 10);
});

t.test('a node that is alone gets its own messages, in order', async (t) => {
  const membership = aloneMembership({ id: 1, name: 'node1' }, 42);
  const heard: string[] = [];
  const group = await membership.join('controller', {
    changed: (members, joined) => heard.push(`${members.length} ${joined[0]?.pid}`),
    received: (message, { node }) => heard.push(`${node}: ${message}`),
  });
  for (const text of ['a', 'b']) group.send(Buffer.from(text));
  t.same(heard, ['1 42']);
  await Promise.resolve();
  t.same(heard, ['1 42', '1: a', '1: b']);
});
