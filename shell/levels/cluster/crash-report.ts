/** The verdict of `crash_test`. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { CibError } from '../../../cib/result/error.js';
import type { LiveContext } from '../../../lib/live-test/context.js';
import { awaitLoss, fence } from '../../../lib/live-test/nodes.js';
import { observeRecovery } from '../../../lib/live-test/recovery.js';
import { downtimeLine } from '../../../lib/live-test/text.js';
import type { CommandResult } from '../../level.js';
import { liveContext } from '../../scenarios/live-context.js';
import type { Session } from '../../session.js';

export async function reportRecovery(
  session: Session,
  cause: (live: LiveContext, cluster: Cluster) => Promise<void>,
): Promise<CommandResult<never>> {
  const live = await liveContext(session);
  const { fenced, downtimes, unread, down } = await observeRecovery(live, (cluster) => cause(live, cluster));
  for (const node of fenced) session.say('info', `Node "${node}" was fenced`);
  for (const row of downtimes) session.say('info', downtimeLine(row));
  if (unread.length > 0)
    session.say('warning', `The downtime is unknown: cannot read the logs of ${unread.join(', ')}`);
  if (down.length > 0) session.say('error', `${down.join(', ')} did not recover: see 'crm resource why ${down[0]}'`);
  else session.say('info', 'The cluster is idle, and all services that ran before are running');
  return { failed: down.length > 0 };
}

export const fenceAndReport = (session: Session, node: string): Promise<CommandResult<never>> =>
  reportRecovery(session, async (live, cluster) => {
    if (!cluster.options.fencingEnabled) throw new CibError('ENOTSUP', `Cannot fence ${node}: fencing is disabled`);
    session.say('info', `Trying to fence node "${node}"`);
    await fence(live, cluster, node, 'crash_test');
    await awaitLoss(live, cluster, node);
  });
