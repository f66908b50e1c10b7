import t from 'tap';
import { type ProcessCluster, testContract, testLosses } from '../../../lib/clients/membership/contract.js';
import { Processes } from './processes.js';

const clusterOf = (processes: Processes, close: () => Promise<void>): ProcessCluster => ({
  connect: (node) => processes.connect(node),
  until: (what, holds) => processes.until(what, holds),
  kill: (node) => processes.signal(node, 'SIGKILL'),
  start: (node) => processes.run(node),
  freeze: (node, isFrozen) => processes.signal(node, isFrozen ? 'SIGSTOP' : 'SIGCONT'),
  cut: processes.canCut ? async (node, off) => processes.cut(node, off) : undefined,
  close,
});

testLosses('embedded engine, real processes', async () => {
  const processes = await Processes.start({ nodes: 5 });
  return clusterOf(processes, () => processes.close());
});

let shared: Promise<Processes> | undefined;
t.teardown(async () => (await shared)?.close());
testContract('embedded engine, real processes', async () => {
  shared ??= Processes.start();
  return clusterOf(await shared, async () => {});
});
