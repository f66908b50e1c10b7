import t from 'tap';
import { openCorosync } from '../../lib/clients/membership/corosync/corosync.js';
import { CS_TRY_AGAIN, loadLibraries } from '../../lib/clients/membership/corosync/libraries.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { CorosyncNodes } from '../harness/corosync-nodes.js';
import { inNamespace } from '../harness/namespace.js';
import { type ProcessCluster, testContract, testLosses } from '../lib/clients/membership/contract.js';

if (inNamespace(['corosync'])) {
  const clusterOf = (nodes: CorosyncNodes, close: () => Promise<void>): ProcessCluster => ({
    connect: (node) => nodes.connect(node),
    until: (what, holds) => nodes.until(what, holds),
    kill: (node) => nodes.signal(node, 'SIGKILL'),
    start: (node) => nodes.run(node),
    freeze: (node, isFrozen) => nodes.signal(node, isFrozen ? 'SIGSTOP' : 'SIGCONT'),
    cut: async (node, off) => nodes.cut(node, off),
    close,
  });
  testLosses('a real Corosync', async () => {
    const nodes = await CorosyncNodes.start(5, t.testdir());
    return clusterOf(nodes, () => nodes.close());
  });
  let shared: Promise<CorosyncNodes> | undefined;
  t.teardown(async () => (await shared)?.close());
  testContract('a real Corosync', async () => {
    shared ??= CorosyncNodes.start(3, t.testdir());
    return clusterOf(await shared, async () => {});
  });
  t.test('a group is joined though Corosync is busy at first', async (t) => {
    const nodes = await (shared as Promise<CorosyncNodes>);
    const membership = await nodes.connect(1);
    const libraries = await loadLibraries();
    t.teardown(() => membership.close());
    const { cpgJoin } = libraries;
    const busyOnce = (_handle: bigint, _name: unknown, done: (error: null, status: number) => void) => {
      busy.async = cpgJoin.async;
      libraries.cpgJoin = cpgJoin;
      done(null, CS_TRY_AGAIN);
    };
    const busy = { async: busyOnce };
    Object.assign(libraries, { cpgJoin: busy });
    const sizes: number[] = [];
    await membership.join('patient', { received() {}, changed: (members) => void sizes.push(members.length) });
    await nodes.until('it is a member', () => sizes.length > 0);
    t.same(sizes, [1]);
  });
  t.test('the event loop runs while Corosync does not reply', async (t) => {
    const nodes = await (shared as Promise<CorosyncNodes>);
    const membership = await nodes.connect(1);
    t.teardown(() => membership.close());
    await nodes.signal(1, 'SIGSTOP');
    const listed = membership.nodes();
    await new Promise((resolve) => setImmediate(resolve));
    await nodes.signal(1, 'SIGCONT');
    t.equal((await listed).length, 3);
  });
  t.test('thousands of messages wait for a frozen Corosync, and then arrive in order', async (t) => {
    const nodes = await (shared as Promise<CorosyncNodes>);
    const membership = await nodes.connect(1);
    t.teardown(() => membership.close());
    const sent = Array.from({ length: 20_000 }, (_, at) => `${at}`);
    const received: string[] = [];
    const group = await membership.join('flood', { received: (data) => void received.push(`${data}`), changed() {} });
    await nodes.signal(1, 'SIGSTOP');
    for (const text of sent) group.send(Buffer.from(text));
    t.ok(group.backlog > 0);
    await nodes.signal(1, 'SIGCONT');
    await nodes.until('all have arrived', () => received.length === sent.length);
    t.equal(received.join(), sent.join());
  });
  t.test('a missing Corosync is reported', async (t) => {
    await t.rejects(openCorosync(systemClock), { code: 'ENOTCONN' });
  });
}
