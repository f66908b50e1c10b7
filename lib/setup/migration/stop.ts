import { runOrThrow, type Setup } from '../../hosts/setup.js';
import { isActive } from '../../os/processes/services.js';
import { SERVICE } from '../rolling/restart.js';
import type { StackTools } from './stack.js';

/** The command outlives Ctrl-C and the SSH connection. The lock makes a rollback or a second run wait for it. */
const DETACHED = ['setsid', '--fork', '--wait', 'flock', '/run/crm-migrate-sbd.lock'];

/** Stops the daemons of either stack, so that sbd does not reset the node however long they stay stopped. */
export async function stopDaemons(setup: Setup, node: string, metronome: StackTools): Promise<void> {
  if (await isActive(setup.services, node, 'sbd'))
    await runOrThrow(setup, node, [...DETACHED, ...metronome.command('pacemakerd', '--dismiss-sbd')]);
  else await setup.hosts.stop(node, SERVICE);
}
