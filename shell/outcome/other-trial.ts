/** What a command does about another command's pending trial. */

import type { CibClient } from '../../lib/clients/cib/client.js';
import { pendingTrial } from '../../lib/clients/cib/trial.js';
import { refuseDuringTrial, relianceWarning } from '../../lib/editing/trial.js';
import type { Session } from '../session.js';
import { reportingOf } from './change.js';

/** For a commit that finds nothing to write. @throws CibError under --rollback-on-failure */
export async function relyOnCluster(session: Session, client: CibClient): Promise<void> {
  if (session.options.rollbackOnFailure) await refuseDuringTrial(client);
  // The client warns, as for a tool's request.
  else if (await pendingTrial(client)) await client.call({ operation: 'noop' });
}

/**
 * For a command that states the desired configuration, parts of which a rollback could take away.
 * @throws CibError if it is followed, since its success would then mean nothing
 */
export async function admitDeploy(session: Session, isPlan: boolean): Promise<void> {
  const client = await session.cib();
  if (!isPlan && reportingOf(session) === 'follow') await refuseDuringTrial(client);
  const trial = isPlan ? await pendingTrial(client) : undefined;
  if (trial) session.say('warning', relianceWarning(trial, session.now().getTime()));
}
