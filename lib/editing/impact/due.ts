/** How a change alters the starts that the cluster is about to make anyway. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { outermost, primitivesOf } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { firstOf } from '../../../cib/order/lists.js';
import { wholeTransition } from '../../player/player.js';
import { leadersOf } from '../../scheduler/graph/deferred-starts.js';
import type { Course } from './course.js';
import type { Doubt, Effect } from './impact.js';

const MAX_NAMED_RESOURCES = 5;

const nameOf = ({ id }: Resource): string => withoutInstance(id);

const startsIn = ({ actions }: Cluster): Action[] =>
  actions.filter(({ task, optional, pseudo }) => task === 'start' && !optional && !pseudo);

/** The resources that now start on another node, and those of them that score the same on their former one. */
function shiftedStarts(before: Cluster, after: Cluster): { shifted: Resource[]; tied: Resource[] } {
  const due = new Map(startsIn(before).map(({ key, node }) => [key, node?.name]));
  const shifted = startsIn(after).filter(({ key, node }) => due.has(key) && due.get(key) !== node?.name);
  const isTie = ({ key, resource }: Action): boolean =>
    [...(resource?.candidates.values() ?? [])].some(
      ({ node, score }) => node.name === due.get(key) && score === resource?.assignedScore,
    );
  const resourcesOf = (actions: Action[]): Resource[] => actions.flatMap(({ resource }) => resource ?? []);
  return { shifted: resourcesOf(shifted), tied: resourcesOf(shifted.filter(isTie)) };
}

/**
 * The primitives that were about to start anyway, and only get another node to balance the load, or to follow such a
 * one. Almost any change can do that, so it does not wait for them.
 */
export function rebalancedStarts(before: Cluster, after: Cluster): Set<string> {
  const { shifted, tied } = shiftedStarts(before, after);
  return new Set(tied.length > 0 ? shifted.map(nameOf) : []);
}

/** The recovery from a lost node is not an effect of a change that only shifts its destination to balance the load. */
export function withoutRecoveries(
  effects: readonly Effect[],
  before: () => Cluster,
  after: Cluster,
): readonly Effect[] {
  const isRecovery = ({ from, to }: Effect): boolean => to !== undefined && findNode(after, from)?.unclean === true;
  if (!effects.some(isRecovery)) return effects;
  const { shifted, tied } = shiftedStarts(before(), after);
  const leaders = leadersOf(after);
  const leaderOf = (resource: Resource): Resource | undefined => leaders.get(outermost(resource));
  const balanced = new Set(tied.map(leaderOf));
  const names = new Set(shifted.filter((each) => balanced.has(leaderOf(each))).map(nameOf));
  return effects.filter((effect) => !(isRecovery(effect) && names.has(withoutInstance(effect.subject))));
}

/**
 * A start that is due can begin before the change arrives. If the change keeps that resource stopped, it then stops it.
 * @param configured the primitives before the change
 */
export function doubtsAboutDueStarts(course: Course, configured: ReadonlySet<string>, before: () => Cluster): Doubt[] {
  const { after } = course.commit;
  if (!after.dc?.online) return [];
  const started = course.transitions.flatMap(({ operations }) => operations.filter(({ task }) => task === 'start'));
  const running = primitivesOf(after).filter(({ activeNodes }) => activeNodes.length > 0);
  const known = new Set([...started.map(({ primitive }) => primitive), ...running].map(nameOf));
  if ([...configured].every((id) => known.has(id))) return [];
  const withdrawn = wholeTransition(before())
    .operations.filter(({ task, primitive }) => task === 'start' && !known.has(nameOf(primitive)))
    .map(({ primitive }) => nameOf(primitive));
  const names = firstOf([...new Set(withdrawn)], MAX_NAMED_RESOURCES);
  const text = `the cluster is about to start ${names}, and the change undoes a start that has begun by then`;
  return names ? [{ text, mayInterrupt: true }] : [];
}
