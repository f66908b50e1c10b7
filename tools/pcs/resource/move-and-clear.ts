/** `pcs resource move`: simulates the move and the removal of its constraint, and only then performs both. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { within } from '../../../cib/cluster/model/relations.js';
import type { Element } from '../../../cib/xml/element.js';
import { predictTransition } from '../../../lib/editing/impact.js';
import {
  currentState,
  foresee,
  instancesNamed,
  isSamePlacement,
  type MoveGoal,
  missedGoal,
  placementOf,
  servingNodes,
  unmanagedPart,
} from '../../../lib/editing/live.js';
import { type Relocation, relocate, relocateCopy, type State } from '../../../lib/editing/locations.js';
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
  const state = await currentState(client, world.now());
  const goal: MoveGoal = { kind: 'move', id, node, before: placementOf(state.cluster, id) };
  if (unmanagedPart(state.cluster, id) !== undefined) throw new Refused(`'${id}' is unmanaged`);
  if (servingNodes(goal.before).length === 0) throw new Refused(notRunning(id));
  const { cib: constrained } = await relocateCopy(state, relocationOf(context, goal, 'move'), world.now()).catch(
    (error) => refuseRelocation(error, 'move', id),
  );
  await checkBySimulation(context, goal, state, constrained);

  await context.write({ base: state.cib, cib: constrained });
  if (context.copy) {
    reports.info('The constraint would be removed after the move');
    return;
  }
  reports.info(`Location constraint to move resource '${id}' has been created`);
  const warnOfLeftover = async (): Promise<void> => reports.warning(constraintLeft(id, node));
  await withSignalCleanup(() => waitUntilIdle(context, seconds), warnOfLeftover).catch(async (error: unknown) => {
    await warnOfLeftover();
    throw error;
  });
  const moved = await currentState(client, world.now());
  if (missedGoal(moved.cluster, goal) !== undefined) {
    // Roll back instead of clearing, to also restore the constraints that the move replaced.
    await context.write({ base: constrained, cib: state.cib });
    reports.error(notMoved(id));
  } else if (await staysWhenCleared(context, goal, moved)) {
    const { removed } = await relocate(client, relocationOf(context, goal, 'clear'), world.now(), context.write);
    for (const constraint of removed) reports.info(`Removing constraint: ${constraint}`);
  } else throw new Refused(`${mayMoveBack(context, id)} ${constraintLeft(id, node)}`);
  reports.info(`Location constraint created to move resource '${id}' has been removed`);
  await reportGoals(context, await waitUntilIdle(context, seconds), [goal]);
}

const relocationOf = (context: PcsContext, { id, node }: MoveGoal, action: 'move' | 'clear'): Relocation => ({
  action,
  id,
  node,
  promoted: context.has('promoted'),
});

async function checkBySimulation(
  context: PcsContext,
  goal: MoveGoal,
  state: State,
  constrained: Element,
): Promise<void> {
  const { id } = goal;
  if (context.has('strict')) {
    const others = await othersAffected(context, state, constrained, id);
    if (others.length > 0)
      throw new Refused(`Moving resource '${id}' affects ${plural(others, 'resource')}: ${listed(others)}`);
  }
  const moved = await foresee(await context.cib(), constrained, context.world.now().getTime());
  if (missedGoal(moved.cluster, goal) !== undefined) throw new Refused(notMoved(id));
  if (!(await staysWhenCleared(context, goal, moved))) throw new Refused(mayMoveBack(context, id));
}

async function staysWhenCleared(context: PcsContext, goal: MoveGoal, moved: State): Promise<boolean> {
  const now = context.world.now();
  const { cib } = await relocateCopy(moved, relocationOf(context, goal, 'clear'), now);
  if (context.has('strict')) {
    if ((await othersAffected(context, moved, cib, goal.id)).length > 0) return false;
  } else if (goal.before.promoted.length > 0) {
    // Agents change promotion scores after a switchover, so a simulation cannot predict whether the primary stays.
    return true;
  }
  const { cluster } = await foresee(await context.cib(), cib, now.getTime());
  return isSamePlacement(placementOf(moved.cluster, goal.id), placementOf(cluster, goal.id));
}

async function othersAffected(context: PcsContext, state: State, changed: Element, id: string): Promise<string[]> {
  const installed = await (await context.cib()).installedScheduler?.();
  const { effects } = await predictTransition(state.cib, changed, context.world.now().getTime(), installed);
  const own = partsOf(state.cluster, id);
  return [...new Set(effects.map(({ subject }) => withoutInstance(subject)))].filter((other) => !own.has(other));
}

const partsOf = (cluster: Cluster, id: string): Set<string> =>
  new Set(instancesNamed(cluster, id).flatMap((each) => [...within(each)].map((part) => withoutInstance(part.id))));

const notRunning = (id: string): string =>
  `It is not possible to move resource '${id}' as it is not running at the moment, use 'pcs resource move-with-constraint' or 'pcs constraint location' commands instead`;

const notMoved = (id: string): string =>
  `Unable to move resource '${id}' using a location constraint. Current location of the resource may be affected by some other constraint.`;

const mayMoveBack = (context: PcsContext, id: string): string =>
  `Unable to ensure that moved resource '${id}'${context.has('strict') ? ' or other resources' : ''} will stay on the same node after a constraint used for moving it is removed.`;
