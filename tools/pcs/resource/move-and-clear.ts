/** `pcs resource move`. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { busyAmong, currentState, missedGoal } from '../../../lib/editing/live.js';
import { checkMove, clearMove, type MoveObstacle, MoveRefused } from '../../../lib/editing/operations.js';
import { withSignalCleanup } from '../../../lib/os/before-signal.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { reportGoals, waitSeconds, waitUntilIdle } from '../cli/wait.js';
import { listed, plural } from '../output/text.js';
import { constraintLeft, refuseRelocation } from './move-messages.js';

/** @throws Refused on failure. If a check or the simulation fails, the CIB is unchanged. */
export async function moveAndClear(context: PcsContext, id: string, node: string | undefined): Promise<void> {
  const { reports, world } = context;
  const client = await context.cib();
  const seconds = waitSeconds(context);
  const strict = context.has('strict');
  const move = { client, id, node, strict, promoted: context.has('promoted'), now: () => world.now() };
  const checked = await checkMove(move, await currentState(client, world.now())).catch((error: unknown) => {
    if (error instanceof MoveRefused) throw new Refused(obstacleText(error.obstacle, id, strict, error.others));
    return refuseRelocation(error, 'move', id);
  });
  await context.write(checked);
  if (context.copy) return reports.info('The constraint would be removed after the move');
  reports.info(`Location constraint to move resource '${id}' has been created`);
  const warnOfLeftover = async (): Promise<void> => reports.warning(constraintLeft(id, node));
  const hasMoved = (cluster: Cluster): boolean =>
    !missedGoal(cluster, checked.goal) && busyAmong(cluster, [id]).length === 0;
  const wait = (): Promise<Cluster> => waitUntilIdle(context, seconds, context.has('wait') ? undefined : hasMoved);
  await withSignalCleanup(wait, warnOfLeftover).catch(async (error: unknown) => {
    await warnOfLeftover();
    throw error;
  });
  const removed = await clearMove(move, checked, context.write).catch((error: unknown) => {
    if (!(error instanceof MoveRefused)) throw error;
    throw new Refused(`${obstacleText(error.obstacle, id, strict)} ${constraintLeft(id, node)}`);
  });
  if (!removed) reports.error(obstacleText('not-moved', id, strict));
  for (const constraint of removed ?? []) reports.info(`Removing constraint: ${constraint}`);
  reports.info(`Location constraint created to move resource '${id}' has been removed`);
  await reportGoals(context, await wait(), [checked.goal]);
}

const obstacleText = (obstacle: MoveObstacle, id: string, strict: boolean, others: readonly string[] = []): string =>
  ({
    unmanaged: `'${id}' is unmanaged`,
    'not-running': `It is not possible to move resource '${id}' as it is not running at the moment, use 'pcs resource move-with-constraint' or 'pcs constraint location' commands instead`,
    'affects-others': `Moving resource '${id}' affects ${plural(others, 'resource')}: ${listed(others)}`,
    'not-moved': `Unable to move resource '${id}' using a location constraint. Current location of the resource may be affected by some other constraint.`,
    'moves-back': `Unable to ensure that moved resource '${id}'${strict ? ' or other resources' : ''} will stay on the same node after a constraint used for moving it is removed.`,
  })[obstacle];
