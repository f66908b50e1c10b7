import { CibError } from '../../../cib/result/error.js';
import { must, type Setup } from '../bootstrap/setup.js';

const LOCK = '/run/cluster-upgrade';
/** Replaces the owner `$1` with `$2`, and prints who owns the lock then. */
const SWAP = `[ "$(cat ${LOCK})" != "$1" ] || echo "$2" > ${LOCK}; cat ${LOCK}`;

/**
 * A second upgrade could end maintenance mode while the first has a node stopped. The lock of a process that no
 * longer runs is taken over.
 * @param node holds the lock; the same for all callers
 * @throws CibError `EBUSY`
 */
export async function withUpgradeLock(setup: Setup, node: string, task: () => Promise<void>): Promise<void> {
  const self = `${setup.context.host} ${process.pid}`;
  const swap = async (from: string, to: string) =>
    (await must(setup, node, ['flock', LOCK, 'sh', '-c', SWAP, 'sh', from, to])).trim();
  for (let owner = await swap('', self); owner !== self; owner = await swap(owner, self)) {
    const [host, pid] = owner.split(' ');
    if (pid && (await setup.runner.run(host, ['grep', '-qs', 'crm', `/proc/${pid}/cmdline`])).status === 0)
      throw new CibError('EBUSY', `Another upgrade is running on ${host} (process ${pid})`);
  }
  try {
    await task();
  } finally {
    await swap(self, '').catch(() => {});
  }
}
