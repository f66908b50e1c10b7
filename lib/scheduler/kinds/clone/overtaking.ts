/** A starting instance may alone hold the last commit, so a promotion usually waits for it. */
import type { Node } from '../../../../cib/cluster/model/node.js';
import type { Clone, Resource } from '../../../../cib/cluster/model/resource.js';
import { Role } from '../../../../cib/cluster/model/role.js';
import { addScores } from '../../../../cib/number/score.js';
import { assignedNode } from '../../assignment/destination.js';
import { kindOf } from '../kind.js';
import { hasAgentScore } from './promotion-score.js';

/** Whether the clone's promotions need not wait for the instances that start on these nodes. */
export function mayOvertake(clone: Clone, nodes: ReadonlySet<Node>): boolean {
  if (clone.notify || hasAgentScore(clone)) return false;
  const isStarting = (instance: Resource): boolean => nodes.has(assignedNode(instance) as Node);
  const chosen = clone.children.filter((each) => kindOf(each).nextRole(each) === Role.promoted && !isStarting(each));
  const starting = clone.children.filter(isStarting);
  const isPreferred = (one: Resource, other: Resource): boolean =>
    one.promotionPriority > other.promotionPriority || locationScore(one, clone) > locationScore(other, clone);
  // An instance that is not to stay has no rank.
  return starting.length >= nodes.size && !starting.some((one) => chosen.some((other) => isPreferred(one, other)));
}

/** The score that location constraints give to the promotion of an instance. */
function locationScore(instance: Resource, clone: Clone): number {
  const node = assignedNode(instance);
  return [...instance.locations, ...clone.locations]
    .flatMap(({ role, nodes }) => (role === Role.promoted ? nodes.filter((each) => each.node === node) : []))
    .reduce((sum, { score }) => addScores(sum, score), 0);
}
