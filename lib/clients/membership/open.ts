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
 * What administrators ask of the membership engine.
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
 * The way to the cluster's membership, as the environment has it. `METRONOME_ENGINE` is `embedded`,
 * `corosync` for a real Corosync, or `alone` for a node without others, which `METRONOME_NODE` names;
 * if it is absent, the embedded engine is taken if it runs.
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
