import { whileBusy } from '../../corosync/busy.js';
import { HostError } from '../../os/processes/host-error.js';
import type { SetupContext } from '../context.js';
import type { Host } from '../runner.js';

/**
 * Reloads corosync.conf on all members.
 * @param host the node that sends the request
 * @throws CibError `EIO`
 */
export async function reload(context: SetupContext, host: Host): Promise<void> {
  const runner = await context.runner();
  const { status, stdout, stderr } = await whileBusy(
    () => runner.run(host, ['corosync-cfgtool', '-R']),
    (done) => done.stdout + done.stderr,
    (milliseconds) => context.sleep(milliseconds),
  );
  if (status === 0) return;
  const reason = (stderr.trim() || stdout.trim()).split('\n').at(-1) || `exit status ${status}`;
  throw new HostError('EIO', host, `Corosync cannot reload its configuration: ${reason}`);
}
