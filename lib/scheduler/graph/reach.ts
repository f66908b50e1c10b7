/**
 * The graph orders a clone as a whole, through its pseudo-actions. These wait only on the nodes of the instances that
 * wait, and so do the actions that need just their own node's instance.
 */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isClone, isCollective, isPrimitive, outermost, withAncestors } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { mayOvertake } from '../kinds/clone/overtaking.js';
import { isInside } from '../orderings/order.js';

/** Where an action waits. */
export type Reach = ReadonlySet<Node> | 'everywhere';

/** A pseudo-action of a group or clone, which can wait on some nodes only. */
export const isMarker = ({ pseudo, resource }: Action): boolean =>
  pseudo && resource !== undefined && !isPrimitive(resource);

/** Whether an action other than a marker is within reach. A notification concerns all instances. */
export const isWithin = ({ task, node, resource }: Action, nodes: ReadonlySet<Node>): boolean =>
  task === 'notify' || !node || nodes.has(node) || (task === 'migrate_to' && nodes.has(resource?.assigned as Node));

const ENDS: Readonly<Record<string, string>> = { start: 'running', stop: 'stopped', demote: 'demoted' };

/** Whether two markers enclose the actions of a group or clone, or their notifications do. */
export const isEndOf = (begin: Action, end: Action): boolean =>
  begin.resource === end.resource &&
  (ENDS[begin.task] === end.task ||
    (begin.meta.get('notify_type') === 'pre' && end.meta.get('notify_type') === 'post'));

/**
 * Where an action waits for one of its inputs; undefined if nowhere.
 * @param forced the actions that wait for no other instance of their own clone
 */
export function reachAfter(first: Action, reach: Reach, then: Action, forced: ReadonlySet<Action>): Reach | undefined {
  const { resource: own, node, task } = first;
  const other = then.resource;
  if (!own || !other) return 'everywhere';
  const isInClone = isClone(outermost(own));
  if (isPrimitive(own)) {
    // A probe precedes the start of every instance.
    const ends = isInClone && isMarker(then) && isInside(own, other) && (task !== 'monitor' || then.task === 'stopped');
    return ends && node ? new Set([node]) : 'everywhere';
  }
  // The members and instances that wait hold the end themselves.
  if (isEndOf(first, then)) {
    if (reach !== 'everywhere') return undefined;
    return isInClone ? new Set() : reach;
  }
  if (reach === 'everywhere') return reach;
  if (forced.has(then) && isDown(then) && outermost(other) === outermost(own)) {
    const isAnnouncement = !then.pseudo && then.meta.get('notify_type') === 'pre';
    return isAnnouncement ? undefined : reach;
  }
  return staysOnNodes(first, reach, then) ? reach : 'everywhere';
}

const isDown = ({ task, meta }: Action): boolean => /^(?:stop|demote)/.test(meta.get('notify_operation') ?? task);

function staysOnNodes(first: Action, nodes: ReadonlySet<Node>, then: Action): boolean {
  const own = first.resource as Resource;
  const other = then.resource as Resource;
  if (isInside(own, other) || isInside(other, own)) return true;
  if (own !== other) {
    if (isDown(first) !== isDown(then)) return false;
    return isDown(first) ? needsOwnInstance(own, other) : needsOwnInstance(other, own);
  }
  if (first.task === 'running' && then.task === 'promote') return isClone(own) && mayOvertake(own, nodes);
  // The end of an action leads to its post-notifications. Any other step concerns the clone's limits.
  return then.meta.get('notify_type') === 'post';
}

/** Whether a dependant needs only the instance of a clone that runs on its own node. */
export function needsOwnInstance(dependant: Resource, base: Resource): boolean {
  const clone = outermost(base);
  const service = outermost(dependant);
  if (!isClone(clone) || service === clone) return false;
  // Without `interleave`, the start of any instance restarts the whole dependant.
  if (isCollective(service)) return isClone(service) && isTrue(service.meta.get('interleave'));
  return [...withAncestors(dependant)]
    .flatMap(({ thisWithColocations }) => thisWithColocations)
    .some(
      ({ primary, score, attribute, dependentRole }) =>
        primary === clone && score >= INFINITY_SCORE && attribute === '#uname' && dependentRole <= Role.started,
    );
}
