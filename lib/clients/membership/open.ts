import { hostname } from 'node:os';
import { CibError } from '../../../cib/result/error.js';
import type { Environment } from '../../os/environment.js';
import type { Clock } from '../../os/time/clock.js';
import { connectDaemon } from '../connection.js';
import type { Administration } from './administration.js';
import { aloneMembership } from './alone.js';
import { embeddedMembership } from './embedded.js';
import { administerEmbedded } from './embedded-administration.js';
import type { Membership } from './membership.js';

/**
 * Open an administrative connection to the membership engine.
 * @throws CibError `ENOTCONN` if it does not run
 */
export async function openAdministration(env: Environment, program: string): Promise<Administration> {
  const engine = env['METRONOME_ENGINE'];
  if (engine !== 'corosync') {
    try {
      return await administerEmbedded(await connectDaemon('membership', env, program));
    } catch (error) {
      const isMissing = error instanceof CibError && error.code === 'ENOTCONN';
      if (!isMissing || engine === 'embedded') throw error;
    }
  }
  const { administerCorosync } = await import('./corosync/administration.js');
  return administerCorosync();
}

/**
 * Connect to the engine that `METRONOME_ENGINE` selects: `embedded`, `corosync`, or `alone` for a single node named by
 * `METRONOME_NODE`. The default is the embedded engine if it runs, and otherwise Corosync.
 * @throws CibError `ENOTCONN` if the engine does not run
 */
export async function openMembership(env: Environment, clock: Clock): Promise<Membership> {
  const engine = env['METRONOME_ENGINE'];
  if (engine === 'alone') return aloneMembership({ id: 1, name: env['METRONOME_NODE'] ?? hostname() }, process.pid);
  if (engine !== 'corosync') {
    try {
      return await embeddedMembership(await connectDaemon('membership', env, 'membership'), process.pid);
    } catch (error) {
      const isMissing = error instanceof CibError && error.code === 'ENOTCONN';
      if (!isMissing || engine === 'embedded') throw error;
    }
  }
  const { openCorosync } = await import('./corosync/corosync.js');
  return openCorosync(clock);
}
