import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { unpack } from '../../../cib/cluster/unpack.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { type Agents, ExecutorDriver } from '../../../daemon/executor/driver.js';
import { RemoteService, serveRemote } from '../../../daemon/executor/remote.js';
import { RemoteNodes } from '../../../daemon/executor/remote-nodes.js';
import { connectDaemon } from '../../../lib/clients/connection.js';
import type { ActionResult, ResourceAction } from '../../../lib/clients/executor/executor.js';
import { connectRemoteExecutor } from '../../../lib/clients/executor/remote.js';
import { type Caller, serve } from '../../../lib/ipc/service.js';
import { systemAccounts } from '../../../lib/os/accounts.js';
import type { SocketConnection } from '../../../lib/os/net/socket-listener.js';
import { systemClock } from '../../../lib/os/time/clock.js';
import { PROTOCOL_VERSIONS } from '../../../lib/os/versions.js';
import { checkRemoteNodes } from '../../../lib/setup/upgrade/remote-nodes.js';
import { Host } from '../../simulator/host.js';
import { Timeline } from '../../simulator/timeline.js';

const KEY = Buffer.from('a key that both have');
const START: ResourceAction = {
  resource: 'db',
  agent: { standard: 'ocf', provider: 'test', type: 'Thing' },
  action: 'start',
  interval: 0,
  timeout: 20_000,
  startDelay: 0,
  parameters: {},
  userData: 'x'.repeat(200_000),
};

const agents: Agents = {
  start: () => ({ ended: Promise.resolve({ status: 'done', exit: 0 }), kill: () => {} }),
  alert: async () => ({ kind: 'exited', status: 0, stdout: '', stderr: '' }),
  metadata: async () => '<resource-agent/>',
  executorOf: () => {
    throw new Error('there is no node behind this one');
  },
};

/** The check must leave the node with its host, as the rest of the test shows. */
async function checkBeforeUpgrade(t: Test, port: number, keyFile: string): Promise<void> {
  writeFileSync(keyFile, KEY);
  const connection = (
    id: string,
    port: number,
  ) => `<primitive id="${id}" class="ocf" provider="pacemaker" type="remote">
    <instance_attributes id="${id}-a"><nvpair id="${id}-s" name="server" value="127.0.0.1"/>
    <nvpair id="${id}-p" name="port" value="${port}"/></instance_attributes></primitive>`;
  const cib = `<cib><configuration><resources>${connection('far', port)}</resources></configuration><status/></cib>`;
  const cluster = unpack(parseXml(cib), { now: 0 });
  const check = (version: number, key = keyFile) =>
    checkRemoteNodes(cluster, { id: 'next', protocol: { min: version, max: version } }, { PCMK_authkey_location: key });
  const { max } = PROTOCOL_VERSIONS;
  t.same(await check(max + 1), [], 'a node that is offline is not asked');
  for (const node of cluster.nodes) node.online = true;
  t.same(await check(max), []);
  await t.rejects(check(max + 1), { code: 'ENOTSUP', message: 'next could not connect to far' });
  t.same(await check(max + 1, `${keyFile}.absent`), ['far']);
}

t.test('a remote node runs agents for a cluster node, and proxies its clients', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'remote-'));
  const here = { METRONOME_DIR: join(directory, 'c') };
  const there = { METRONOME_DIR: join(directory, 'r') };
  for (const { METRONOME_DIR } of [here, there]) mkdirSync(join(METRONOME_DIR, 'run'), { recursive: true });
  const logged: string[] = [];
  const log = (level: string, text: string) => void logged.push(`${level}: ${text}`);
  const common = { mode: 0o600, accounts: systemAccounts, log };
  const request = (body: unknown, { remoteNode }: Caller) => ({ heard: body, remoteNode });
  const closeAttributes = await serve({ request }, { path: `${here.METRONOME_DIR}/run/attributes`, ...common });
  const driver = new ExecutorDriver({ agents, clock: systemClock, log: () => {} });
  const service = new RemoteService(driver, () => {}, systemClock, 'standby');
  const run = `${there.METRONOME_DIR}/run`;
  const remote = await serveRemote(service, {
    directory: run,
    key: () => KEY,
    port: 0,
    address: '127.0.0.1',
    ...common,
  });
  t.teardown(() => {
    closeAttributes();
    driver.stop();
    remote.close();
    rmSync(directory, { recursive: true });
  });

  const node = { name: 'far', host: '127.0.0.1', port: remote.port, key: KEY };
  await t.rejects(connectRemoteExecutor({ ...node, key: Buffer.from('another') }, here, 'test'), { code: 'EACCES' });
  const orphan = await connectDaemon('attributes', there, 'agent');
  await t.rejects(orphan.request({ ask: 1 }), { code: 'ENOTCONN' }, 'no cluster node is connected');

  const strangers = Array.from({ length: 70 }, () => connect(remote.port, '127.0.0.1'));
  // Only so many may wait without having proven anything.
  const sentAway = strangers.slice(0, 6).map((socket) => new Promise((resolve) => socket.once('close', resolve)));
  await Promise.all(sentAway);
  const executor = await connectRemoteExecutor(node, here, 'test');
  for (const socket of strangers) socket.destroy();
  await checkBeforeUpgrade(t, remote.port, join(directory, 'authkey'));
  const result = new Promise<ActionResult>((resolve) => executor.onResult(resolve));
  await executor.execute(START);
  t.match(await result, { request: START, status: 'done', exitStatus: 0 });

  t.equal(logged.filter((line) => line.startsWith('warning: Refused a connection from 127.0.0.1')).length, 1);
  t.ok(logged.includes('notice: Remote client connection accepted from 127.0.0.1'));

  const client = await connectDaemon('attributes', there, 'agent');
  t.same(await client.request({ ask: 2, long: START.userData }), {
    heard: { ask: 2, long: START.userData },
    remoteNode: 'far',
  });
  client.close();

  t.match(executor, { isResumed: false, startState: 'standby' });
  const nodes = new RemoteNodes({
    clock: systemClock,
    connect: (_, port) => connectRemoteExecutor({ ...node, port }, here, 'test'),
    lost() {},
    ended() {},
    leaving() {},
  });
  const start = (port: string) => nodes.start({ ...START, resource: 'far', parameters: { port } }).ended;
  t.match(await start('99999'), { status: 'error' }, 'an invalid port fails the action alone');
  t.match(await start(String(remote.port)), { exit: 0, stdout: 'resumed' });
  t.equal(nodes.executorOf('far').startState, undefined);
  const unanswered = nodes.executorOf('far').metadata(START.agent);
  nodes.close();
  await t.rejects(unanswered, { code: 'ENOTCONN' }, 'open requests fail with their connection');

  const asked = new Promise<void>((resolve) => executor.onShutdown(resolve));
  const left = service.leave();
  await asked;
  await executor.ping();
  executor.close();
  await left;
  t.pass('it stops once the cluster has let it go');
});

t.test('a shutdown request is repeated, and a dead cluster node is not waited for', async (t) => {
  const { clock, timeline } = new Host(new Timeline());
  const logged: string[] = [];
  const service = new RemoteService(
    new ExecutorDriver({ agents, clock, log() {} }),
    (_, text) => logged.push(text),
    clock,
  );
  let requests = 0;
  let hasLeft = false;
  const callerWith = (send: () => void) => ({ privileged: true, send }) as unknown as Caller;
  const alive = callerWith(() => {
    requests++;
    service.request({ kind: 'agent', resource: '' }, alive);
  });
  for (const host of [callerWith(() => {}), alive]) service.request({ kind: 'greet' }, host);
  void service.leave().then(() => (hasLeft = true));
  await timeline.play(50_000);
  t.same([requests, hasLeft], [3, false]);
  service.gone(alive);
  await Promise.resolve();
  t.ok(hasLeft);
  t.match(logged, { length: 2, 0: /^Sending shutdown request/, 1: /did not acknowledge the shutdown request/ });
});

t.test('local clients are proxied to the newest cluster node, and end with its connection', async (t) => {
  const { clock } = new Host(new Timeline());
  const service = new RemoteService(new ExecutorDriver({ agents, clock, log() {} }), () => {}, clock, 'standby');
  const effects: string[] = [];
  service.onHostChanged = (isConnected) => effects.push(isConnected ? 'host changed' : 'no host');
  const hostOf = (name: string) =>
    ({
      privileged: true,
      send: (event) => void effects.push(`${name}: ${Object.values(event).join(' ')}`),
      sendData: (channel, data) => void effects.push(`${name}: ${channel} ${data ?? 'closed'}`),
    }) as Caller;
  const clientOf = (name: string) => {
    const client = { write(_data: Buffer) {}, close() {} };
    const connection: Partial<SocketConnection> = {
      send: (data) => effects.push(`${name} gets ${data}`),
      end: () => effects.push(`${name} ends`),
      destroy: () => effects.push(`${name} is dropped`),
      onData: (write) => Object.assign(client, { write }),
      onClose: (close) => Object.assign(client, { close }),
    };
    service.accept(connection as SocketConnection, 'cib');
    return client;
  };
  const first = hostOf('first');
  const second = hostOf('second');
  const greet = (host: Caller) => service.request({ kind: 'greet' }, host);

  t.same(greet(first), { isResumed: false, isHandover: false, startState: 'standby' });
  service.request({ kind: 'listen' }, first);
  const a = clientOf('a');
  const b = clientOf('b');
  t.same(greet(second), { isResumed: true, isHandover: true, startState: undefined });
  const c = clientOf('c');
  t.same(effects.splice(0), [
    'host changed',
    'first: open 1 cib',
    'first: open 2 cib',
    'host changed',
    'second: open 3 cib',
  ]);

  a.write(Buffer.from('question'));
  for (const host of [first, second]) service.data(1, Buffer.from('answer'), host);
  service.data(1, Buffer.alloc(0), first);
  a.close();
  t.same(effects.splice(0), ['first: 1 question', 'a gets answer', 'a ends']);

  service.gone(first);
  b.close();
  c.close();
  service.gone(second);
  t.same(effects.splice(0), ['b is dropped', 'second: 3 closed', 'no host']);
  t.has(greet(first), { isResumed: true, isHandover: false });
});
