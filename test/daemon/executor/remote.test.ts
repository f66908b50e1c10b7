import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { type Agents, ExecutorDriver } from '../../../daemon/executor/driver.js';
import { RemoteService, serveRemote } from '../../../daemon/executor/remote.js';
import { RemoteNodes } from '../../../daemon/executor/remote-nodes.js';
import { connectDaemon } from '../../../lib/clients/connection.js';
import type { ActionResult, ResourceAction } from '../../../lib/clients/executor/executor.js';
import { connectRemoteExecutor } from '../../../lib/clients/executor/remote.js';
import { type Caller, serve } from '../../../lib/ipc/service.js';
import { systemAccounts } from '../../../lib/os/accounts.js';
import { systemClock } from '../../../lib/os/time/clock.js';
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

t.test('a remote node runs agents for a cluster node, and proxies its clients', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'remote-'));
  const [here, there] = [{ METRONOME_DIR: join(directory, 'c') }, { METRONOME_DIR: join(directory, 'r') }];
  for (const { METRONOME_DIR } of [here, there]) mkdirSync(join(METRONOME_DIR, 'run'), { recursive: true });
  const common = { mode: 0o600, accounts: systemAccounts, log: () => {} };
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
  const result = new Promise<ActionResult>((resolve) => executor.onResult(resolve));
  await executor.execute(START);
  t.match(await result, { request: START, status: 'done', exitStatus: 0 });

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
  const service = new RemoteService(new ExecutorDriver({ agents, clock, log() {} }), () => {}, clock);
  let [requests, hasLeft] = [0, false];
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
});
