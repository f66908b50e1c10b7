import t from 'tap';
import { openCorosync } from '../../daemon/clients/membership/corosync/corosync.js';
import { CS_TRY_AGAIN, loadLibraries } from '../../daemon/clients/membership/corosync/libraries.js';
import { systemClock } from '../../daemon/host/time/clock.js';
import { type ProcessCluster, testContract, testLosses } from '../daemon/clients/membership/contract.js';
import { CorosyncNodes } from '../harness/corosync-nodes.js';
import { inNamespace } from '../harness/namespace.js';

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
    const [membership, libraries] = [await nodes.connect(1), await loadLibraries()];
    t.teardown(() => membership.close());
    const { cpgJoin } = libraries;
    const busyOnce = () => {
      libraries.cpgJoin = cpgJoin;
      return CS_TRY_AGAIN;
    };
    Object.assign(libraries, { cpgJoin: busyOnce });
    const sizes: number[] = [];
    await membership.join('patient', { received() {}, changed: (members) => void sizes.push(members.length) });
    await nodes.until('it is a member', () => sizes.length > 0);
    t.same(sizes, [1]);
  });
  t.test('where there is none, that is said', async (t) => {
    await t.rejects(openCorosync(systemClock), { code: 'ENOTCONN' });
  });
}
