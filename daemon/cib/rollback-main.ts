/** `metronome-rollback`: the process in which a CIB manager has the lease of a revision reverted. */
import { CibError } from '../../cib/result/error.js';
import { openLive } from '../../lib/clients/cib/live.js';
import { withClient } from '../../lib/clients/with-client.js';
import { localDaemons } from '../../lib/command/daemons.js';
import { openLog } from '../../lib/os/logging/log.js';
import { openNodeLog } from '../../lib/os/settings.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { rollBackOverdue } from '../../lib/outcome/abandoned-lease.js';
import { trialLines } from '../../lib/outcome/outcome.js';
import { isLaunched, ROLLBACK_PROGRAM } from './settings.js';

/** @returns the exit status */
export async function runRollback([revision = '']: readonly string[]): Promise<number> {
  const { env } = process;
  // Like the daemon, it writes to the cluster's logs only under the launcher.
  const log = isLaunched(env)
    ? openNodeLog(ROLLBACK_PROGRAM, env, systemClock.now).log
    : openLog(ROLLBACK_PROGRAM, 'info', systemClock.now);
  const context = { ...localDaemons(env, ROLLBACK_PROGRAM), now: () => new Date(systemClock.now()) };
  try {
    const opening = openLive(env, ROLLBACK_PROGRAM, { command: ROLLBACK_PROGRAM });
    const end = await withClient(opening, (client) => rollBackOverdue(client, revision, context, !isLaunched(env)));
    const level = end?.state === 'rolled-back' && end.recovered !== false ? 'notice' : 'warning';
    for (const line of end ? trialLines(end) : []) log(level, line);
    return 0;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    log('error', `Could not roll back the change to ${revision}: ${error.message}`);
    return 1;
  }
}
