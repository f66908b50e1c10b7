import { CibError } from '../../../cib/result/error.js';
import type { Setup } from '../../hosts/setup.js';

/** A directory on a node: who can make it may change the membership of the cluster. crmsh uses the same. */
const DIRECTORY = '/run/.crmsh_lock_directory';
const STEP_SECONDS = 10;

/**
 * Change the membership while no other node does.
 * @throws CibError `EBUSY` if another node still holds the lock after `lockTimeoutSeconds`
 */
export async function locked<T>(setup: Setup, host: string, task: () => Promise<T>): Promise<T> {
  const { context, runner, note, lockTimeoutSeconds } = setup;
  const end = context.now().getTime() + lockTimeoutSeconds * 1000;
  while ((await runner.run(host, ['mkdir', DIRECTORY])).status !== 0) {
    if (context.now().getTime() >= end) {
      throw new CibError(
        'EBUSY',
        `Timed out after ${lockTimeoutSeconds} seconds. Cannot continue since the lock directory exists at the node(${host}:${DIRECTORY})`,
      );
    }
    note(`Other nodes are changing the membership: waiting for ${host}`);
    await context.sleep(STEP_SECONDS * 1000);
  }
  try {
    return await task();
  } finally {
    await runner.run(host, ['rmdir', DIRECTORY]);
  }
}
