import { CibError, ignoreCode } from '../../../cib/result/error.js';
import { clusterNode } from '../../os/cluster-node.js';
import type { Environment } from '../../os/environment.js';
import { hostNameOf } from '../../os/lab.js';
import type { Clock } from '../../os/time/clock.js';
import { type Connection, connectDaemon } from '../connection.js';
import type { Administration, VoteReader } from './administration.js';
import { aloneMembership } from './alone.js';
import { embeddedMembership } from './embedded.js';
import { administerEmbedded } from './embedded-administration.js';
import type { Membership } from './membership.js';

/**
 * Open an administrative connection to the membership engine.
 * @throws CibError `ENOTCONN` if it does not run
 */
export async function openAdministration(env: Environment, program: string): Promise<Administration> {
  const embedded = await viaEmbedded(env, program, administerEmbedded);
  if (!embedded && clusterNode.remote) throw new CibError('ENOTSUP', 'cannot administer Corosync with --host');
  return embedded ?? (await import('./corosync/administration.js')).administerCorosync();
}

/** @throws as `openAdministration` */
export async function openVoteReader(env: Environment, program: string): Promise<VoteReader> {
  if (!clusterNode.remote) return openAdministration(env, program);
  const embedded = await viaEmbedded(env, program, administerEmbedded);
  return embedded ?? (await import('./corosync/tools.js')).readVotesWithTools();
}

/**
 * Connect to the engine that `METRONOME_ENGINE` selects: `embedded`, `corosync`, or `alone` for a single node named by
 * `METRONOME_NODE`. The default is the embedded engine if it runs, and otherwise Corosync.
 * @throws CibError `ENOTCONN` if the engine does not run
 */
export async function openMembership(env: Environment, clock: Clock): Promise<Membership> {
  if (env['METRONOME_ENGINE'] === 'alone') return aloneMembership({ id: 1, name: hostNameOf(env) }, process.pid);
  const embedded = await viaEmbedded(env, 'membership', (connection) => embeddedMembership(connection, process.pid));
  return embedded ?? (await import('./corosync/corosync.js')).openCorosync(clock);
}

/** @returns undefined if Corosync is to be used instead */
async function viaEmbedded<Client>(
  env: Environment,
  program: string,
  over: (connection: Connection) => Promise<Client>,
): Promise<Client | undefined> {
  if (env['METRONOME_ENGINE'] === 'corosync') return undefined;
  const client = connectDaemon('membership', env, program).then(over);
  return env['METRONOME_ENGINE'] === 'embedded' ? client : client.catch(ignoreCode('ENOTCONN'));
}
