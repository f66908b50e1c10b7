/** The interruptions that a cleanup or refresh causes while its probes run. Pacemaker restarts some dependants then. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { printableId } from '../../../cib/cluster/model/relations.js';
import { historyIdOn, type Instance, instancesWithin } from '../../../cib/cluster/placement/instances.js';
import { firstOf } from '../../../cib/order/lists.js';
import type { ErasedHistory } from '../../clients/cib/client.js';
import { type AgentModel, SLOW_PROBES, USUAL_AGENTS } from '../../player/agent-model.js';
import { playUntilIdle } from '../../player/player.js';
import { rescheduled } from './course.js';
import type { Effect } from './impact.js';
import { netEffects } from './net.js';
import { isInterruption, withCause, without } from './summary.js';

const MAX_NAMED_RESOURCES = 3;

/** @param probed the scheduler's result for the status that the probes will restore */
export function interruptionsUntilProbed(probed: Cluster, erased: readonly ErasedHistory[]): Effect[] {
  const keys = new Set(erased.map(({ node, resource }) => `${node} ${resource}`));
  const isErased = ({ primitive, place }: Instance): boolean =>
    keys.has(`${place.id} ${historyIdOn(primitive, place)}`);
  const unknown = probed.resources.flatMap(instancesWithin).filter(isErased);
  if (unknown.length === 0) return [];
  const status = probed.cib.child('status')?.clone();
  for (const state of status?.elements('node_state') ?? [])
    for (const history of state.child('lrm')?.child('lrm_resources')?.elements('lrm_resource') ?? [])
      if (keys.has(`${state.id} ${history.id}`)) history.remove();
  const unprobed = rescheduled(probed, status);
  const interruptions = (first: Cluster, agents: AgentModel, strays?: readonly Instance[]): Effect[] =>
    [...netEffects(playUntilIdle(first, { agents, origin: probed, strays }).transitions).values()]
      .flat()
      .filter(isInterruption);
  const names = firstOf([...new Set(unknown.map(({ primitive }) => printableId(primitive)))], MAX_NAMED_RESOURCES);
  const cause = `the history of ${names} is missing until the probes end`;
  const effects = without(interruptions(unprobed, SLOW_PROBES, unknown), interruptions(probed, USUAL_AGENTS));
  return effects.map((effect) => withCause(effect, cause));
}
