/** A move that leaves no constraint, and why a resource would not move. */

import { INFINITY_SCORE } from '../../cib/number/score.js';
import { MOVE_PREFIX, movedResource } from '../../cib/references/relocation.js';
import { CibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import { equal } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { idleStateOf } from '../../lib/editing/holds.js';
import {
  type CheckedMove,
  checkMove,
  clearMove,
  locationsIn,
  MoveRefused,
  relocateAll,
  type State,
  type TemporaryConstraints,
} from '../../lib/editing/operations.js';
import { Transaction } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { shellLine } from '../../lib/os/processes/shell-line.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import type { Explanation, NodeAccount } from '../../lib/services/explain/explanation.js';
import { instancesNamed, nodesByRole } from '../../lib/services/presence.js';
import { missedGoal, waitForIdle } from '../../lib/waiting/waiting.js';
import { explain } from '../../lib/why/explain.js';
import { operationSettings, type Requester, waiterOf } from './review.js';

type Move = Parameters<typeof checkMove>[0];

/** One text for each move that the edits ask for, but that would not happen. Both of their CIBs have the status. */
export async function blockedMoves(client: CibClient, { base, cib }: Edits, now: number): Promise<string[]> {
  const earlier = new Map(locationsIn(base).map((each) => [each.id, each]));
  const moves = locationsIn(cib).flatMap((move) => {
    const id = movedResource(move);
    const former = earlier.get(move.id);
    return id !== undefined && !(former && equal(former, move)) ? id : [];
  });
  if (moves.length === 0) return [];
  const scheduled = schedule((await upgradeConfigured(cib.clone())).root, { now, explain: true });
  const { cluster: settled } = await idleStateOf(client, cib, now);
  return moves.flatMap((id) => {
    const locations = instancesNamed(scheduled, id).flatMap((each) => each.locations);
    const node = locations.find((each) => each.id.startsWith(MOVE_PREFIX))?.nodes[0]?.node.name;
    if (node === undefined) return [];
    if (missedGoal(settled, { kind: 'move', id, node, before: nodesByRole(scheduled, id) }) === undefined) return [];
    return blockedText(explain(scheduled, id, node));
  });
}

function blockedText({ resource, node, causes, obstacles, nodes, remedy }: Explanation): string {
  const reasons = [causes, obstacles.map(({ text }) => text), nodes.flatMap(preferenceFor)].find(
    ({ length }) => length,
  );
  const verdict = [`${resource} would not move to ${node}`, reasons?.join('; ')].filter(Boolean).join(': ');
  return remedy ? `${verdict}\nSuggested change: ${remedy.change}.` : verdict;
}

/** A move has an infinite score, so only another one can keep the resource where it is. */
function preferenceFor({ node, chosen, contributions }: NodeAccount): string[] {
  const infinite = contributions.filter(({ score }) => score >= INFINITY_SCORE).map(({ text }) => text);
  return chosen && infinite.length > 0 ? [`${node} has an infinite score too, from ${infinite.join(' and ')}`] : [];
}

/** The pin and the bans that a passing move ends. */
export function endedRelocations({ base, cib }: Edits, resource: string): string[] {
  const kept = new Set(locationsIn(cib).flatMap((each) => (movedResource(each) === resource ? [] : each.id)));
  return locationsIn(base).flatMap(({ id }) => (id === undefined || kept.has(id) ? [] : id));
}

/** A move that only a lasting constraint can make. */
export class NeedsConstraint extends CibError {
  readonly line: string;

  constructor(message: string, { id, node }: Move) {
    super('EINVAL', message);
    this.line = shellLine(['resource', 'move-with-constraint', id, ...(node === undefined ? [] : [node])]);
  }
}

const mayReturn = (id: string): string =>
  `Unable to ensure that ${id} will stay on the same node after the constraint of its move is removed.`;

/** @throws CibError with the reasons if it would not move, or NeedsConstraint */
export async function startMove(move: Move, state: State): Promise<CheckedMove> {
  const { client, id } = move;
  return checkMove(move, state).catch(async (error: unknown) => {
    if (!(error instanceof MoveRefused)) throw error;
    const { cib } = await relocateAll(state, [{ ...move, action: 'move' }], move.now());
    if (error.obstacle === 'moves-back') throw new NeedsConstraint(mayReturn(id), move);
    if (error.obstacle === 'not-running') throw new NeedsConstraint(`${id} is not running.`, move);
    if (error.obstacle === 'stops-others')
      throw new NeedsConstraint(`Moving ${id} would leave ${error.others.join(', ')} down.`, move);
    const blocked = await blockedMoves(client, { base: state.cib, cib }, move.now().getTime());
    throw new CibError('EINVAL', blocked.join('\n') || `Unable to move ${id}, because of other constraints.`);
  });
}

/**
 * Waits for the move, and removes its constraint.
 * @returns the problems
 */
export async function finishMove(
  move: Move,
  checked: CheckedMove,
  temporary: TemporaryConstraints,
  requester: Requester,
): Promise<string[]> {
  const { client, id } = move;
  const removed = await waitForIdle(client, waiterOf(requester))
    .then(() =>
      clearMove(move, checked, temporary, (edits) =>
        new Transaction(client, edits, operationSettings(requester)).commit(),
      ),
    )
    .catch((error: unknown) => {
      if (!(error instanceof MoveRefused)) throw error;
      const left = `The constraint stays until \`pcs resource clear ${id}\`.`;
      throw new CibError(error.code, mayReturn(id), {}, [left]);
    });
  return removed ? [] : [`${id} did not move, and its constraint was removed.`];
}
