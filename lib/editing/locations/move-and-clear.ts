/** A move that leaves no constraint. The move and the removal of its constraint are simulated before either is made. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { isSamePlacement, nodesByRole, servingNodes } from '../../services/presence.js';
import { type MoveGoal, missedGoal } from '../../waiting/goals.js';
import { busyAmong } from '../../waiting/pending.js';
import { currentState, partsOf, unmanagedPart } from '../../waiting/state.js';
import type { CommitEdits, Edits } from '../workspace/merge.js';
import type { State } from './plan.js';
import { type Relocations, relocateAll } from './relocate.js';
import { areTakenOver, markTemporary, type TemporaryConstraints } from './temporary.js';

export type MoveObstacle = 'unmanaged' | 'not-running' | 'affects-others' | 'stops-others' | 'not-moved' | 'moves-back';

export class MoveRefused extends CibError {
  /** @param others the other resources that it affects */
  constructor(
    readonly obstacle: MoveObstacle,
    readonly others: readonly string[] = [],
  ) {
    super('ECANCELED', obstacle);
  }
}

export interface MoveAndClear {
  readonly client: CibClient;
  readonly id: string;
  readonly node: string | undefined;
  readonly promoted: boolean;
  /** No other resource may be affected. */
  readonly strict: boolean;
  now(): Date;
}

export interface CheckedMove extends Edits, Placing {
  readonly goal: MoveGoal;
  /** The node that the constraint names. Those of other nodes stay. */
  readonly node: string | undefined;
  /** Whether the constraint can be removed, even if the cluster is still busy. */
  hasMoved(cluster: Cluster): boolean;
}

/**
 * The edits that create the constraint.
 * @throws MoveRefused, and as `relocateAll`
 */
export async function checkMove(move: MoveAndClear, state: State): Promise<CheckedMove> {
  const { id, node, strict } = move;
  const goal: MoveGoal = { kind: 'move', id, node, before: nodesByRole(state.cluster, id) };
  if (unmanagedPart(state.cluster, id) !== undefined) throw new MoveRefused('unmanaged');
  if (servingNodes(goal.before).length === 0) throw new MoveRefused('not-running');
  const { cib, relocated } = await relocateAll(state, [{ ...move, action: 'move' }], move.now());
  markTemporary({ base: state.cib, cib });
  const others = strict ? await othersAffected(move, state, cib) : [];
  if (others.length > 0) throw new MoveRefused('affects-others', others);
  const isReached = (cluster: Cluster): boolean => missedGoal(cluster, goal) === undefined;
  const target = { goal, node: node ?? relocated[0]?.ban?.node };
  const clear = async (moved: State): Promise<Element | undefined> => (await clearedCib(move, target, moved))?.cib;
  const { lostIn } = await checkPlacing(move, state.cib, cib, isReached, clear);
  // A primary that the move restarts looks lost until its agent has set a promotion score again.
  const hasMoved = (cluster: Cluster): boolean =>
    isReached(cluster) && busyAmong(cluster, [id]).length === 0 && lostIn(cluster).length === 0;
  return { base: state.cib, cib, hasMoved, lostIn, ...target };
}

export interface Placing {
  /** A line for what ran before, and will not run again in a later state. */
  lostIn(scheduled: Cluster): string[];
}

/**
 * Simulates temporary constraints, and then their removal, for a move and for a relocation.
 * @param clear gives the CIB without them, or undefined if the resources would not stay
 * @throws MoveRefused
 */
export async function checkPlacing(
  move: Pick<MoveAndClear, 'client' | 'now'>,
  base: Element,
  constrained: Element,
  isReached: (cluster: Cluster) => boolean,
  clear: (moved: State) => Promise<Element | undefined>,
): Promise<Placing> {
  const { scheduleConfigured } = await import('../impact/predict.js');
  const { requirementsKeptBy, willRun } = await import('../../services/requirements.js');
  const { requestsSince } = await import('../../services/requests.js');
  const { predictedOutages } = await import('../../services/predicted-outages.js');
  const { outageLines, unmet } = await import('../../services/unmet.js');
  const moved = await foreseen(move, constrained);
  if (!isReached(moved.cluster)) throw new MoveRefused('not-moved');
  const cleared = await clear(moved);
  if (!cleared) throw new MoveRefused('moves-back');
  const before = await scheduleConfigured(base, move.now().getTime());
  const requirements = requirementsKeptBy(before);
  const lost = predictedOutages(await scheduleConfigured(cleared, move.now().getTime()), requirements, [], []);
  if (lost.length > 0)
    throw new MoveRefused('stops-others', [...new Set(lost.map(({ requirement }) => requirement.id))]);
  return {
    lostIn(scheduled) {
      const down = requirements.filter((requirement) => !willRun(scheduled, requirement));
      return outageLines(unmet(scheduled, down, requestsSince(before, scheduled), []).outages);
    },
  };
}

/**
 * Call it within `temporary.during`, once the cluster has reacted to the constraint.
 * @returns the ids of the removed constraints, which are none if another command has taken them over; undefined if the resource has not moved, and the move was reverted
 * @throws MoveRefused if the constraint has to stay
 */
export async function clearMove(
  move: MoveAndClear,
  checked: CheckedMove,
  temporary: TemporaryConstraints,
  commit: CommitEdits,
): Promise<readonly string[] | undefined> {
  const moved = await currentState(move.client, move.now());
  // Revert instead of clearing, to also restore the constraints that the move replaced.
  if (missedGoal(moved.cluster, checked.goal) !== undefined) return void (await temporary.release());
  if (areTakenOver(checked, moved.cib)) return temporary.settle().then(() => []);
  const cleared = await clearedCib(move, checked, moved);
  if (cleared) await commit({ base: moved.cib, cib: cleared.cib });
  await (cleared ? temporary.settle() : temporary.keep());
  if (!cleared) throw new MoveRefused('moves-back');
  return cleared.relocated.flatMap(({ removed }) => removed);
}

/** @returns undefined if the resource would not stay without its constraint */
async function clearedCib(
  move: MoveAndClear,
  { goal, node }: Pick<CheckedMove, 'goal' | 'node'>,
  moved: State,
): Promise<Relocations | undefined> {
  const cleared = await relocateAll(moved, [{ ...move, node, action: 'clear' }], move.now());
  if (move.strict && (await othersAffected(move, moved, cleared.cib)).length > 0) return undefined;
  const placement = nodesByRole((await foreseen(move, cleared.cib)).cluster, goal.id);
  // Agents change promotion scores after a switchover, so a simulation can predict only whether the instance stays.
  const isDestination = (name: string): boolean => name.toLowerCase() === goal.node?.toLowerCase();
  const stays =
    !move.strict && goal.before.promoted.length > 0
      ? goal.node === undefined || Object.values(placement).flat().some(isDestination)
      : isSamePlacement(nodesByRole(moved.cluster, goal.id), placement);
  return stays ? cleared : undefined;
}

const foreseen = async ({ client, now }: Pick<MoveAndClear, 'client' | 'now'>, cib: Element): Promise<State> =>
  (await import('../holds/idle-state.js')).idleStateOf(client, cib, now().getTime());

async function othersAffected({ client, id, now }: MoveAndClear, state: State, changed: Element): Promise<string[]> {
  const { predictTransition } = await import('../impact/predict.js');
  const { effects } = await predictTransition(state.cib, changed, now().getTime(), await client.installedScheduler?.());
  const own = new Set(partsOf(state.cluster, [id]).map((part) => withoutInstance(part.id)));
  return [...new Set(effects.map(({ subject }) => withoutInstance(subject)))].filter((other) => !own.has(other));
}
