/** `resource move --clear`. */
import { CibError } from '../../../cib/result/error.js';
import { liveSource } from '../../../lib/clients/cib/client.js';
import {
  type CheckedMove,
  checkMove,
  clearMove,
  type MoveObstacle,
  MoveRefused,
  type Operation,
  TemporaryConstraints,
} from '../../../lib/editing/operations.js';
import type { CommitEdits } from '../../../lib/editing/workspace.js';
import { missedGoal, stateIn } from '../../../lib/waiting/waiting.js';
import { commitNow, operate } from '../../change/immediate.js';
import type { CommandResult } from '../../level.js';
import { failure, remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { idleCluster, waiterOf } from '../../wait.js';

const OBSTACLES: Readonly<Record<MoveObstacle, string>> = {
  unmanaged: 'is unmanaged',
  'not-running': 'is not running',
  'affects-others': 'would affect other resources',
  'stops-others': 'would leave other resources down',
  'not-moved':
    "would not move, because of other constraints, its stickiness or the node's state: see `crm resource why`",
  'moves-back': 'would move back without its constraint: it needs more stickiness, or a move without --clear',
};

export async function moveAndClear(
  session: Session,
  [id = '', ...others]: readonly string[],
  node: string | undefined,
  lifetime: string | undefined,
): Promise<CommandResult> {
  const client = await session.cib();
  if (others.length > 0 || lifetime !== undefined)
    throw new CibError('EINVAL', '--clear takes one resource, and no lifetime');
  if (!liveSource(client)) throw new CibError('ENOTCONN', '--clear waits for the move, and so needs a running cluster');
  if (session.options.rollbackOnFailure)
    throw new CibError('ENOTSUP', '--rollback-on-failure cannot cover the two commits of --clear');
  const explain = (error: unknown): never => {
    if (!(error instanceof MoveRefused)) throw error;
    const others = error.others.length > 0 ? `: ${error.others.join(', ')}` : '';
    throw new CibError('ECANCELED', `${id} ${OBSTACLES[error.obstacle]}${others}`);
  };
  const move = { client, id, node, promoted: false, strict: false, now: session.now };
  const intents = [{ kind: 'move', id } as const];
  const temporary = new TemporaryConstraints(client, await waiterOf(session));
  let checked: CheckedMove | undefined;
  const operation: Operation = async (cib) => {
    const state = await stateIn(cib, client, session.now());
    checked = await checkMove(move, state);
    // A clone may have an instance there.
    if (!missedGoal(state.cluster, checked.goal)) throw new CibError('already');
    temporary.edits = checked;
    return checked;
  };
  // The plan id is that of the move.
  const commit: CommitEdits = (edits) => commitNow(session, edits, { intents, settings: { ifPlan: undefined } });
  return temporary.during(async () => {
    try {
      await operate(session, operation, { intents, settings: { leases: temporary.leases } }).catch(explain);
    } catch (error) {
      if (!(error instanceof CibError) || error.code !== 'already') throw error;
      return remarks(`${id} already runs on ${node}`);
    }
    if (!checked || session.previews) return {};
    const { goal, hasMoved, lostIn } = checked;
    const moved = await idleCluster(session, hasMoved);
    const removed = await clearMove(move, checked, temporary, commit).catch((error: unknown) => {
      if (error instanceof MoveRefused)
        session.say('warning', `the constraint stays until \`crm resource clear ${id}\``);
      return explain(error);
    });
    if (!removed) return failure(`${id} did not move, and its constraint was removed: see \`crm resource why ${id}\``);
    const lost = lostIn(moved);
    const end = removed.length > 0 ? 'its constraint was removed' : 'another command has replaced its constraint';
    if (lost.length > 0) return failure(`${id} was moved, and ${end}`, ...lost);
    return { ...remarks(`${id} was moved, and ${end}`), goals: [goal] };
  });
}
