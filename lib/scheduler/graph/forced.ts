/** The stops and demotions that override a clone's notifications, because their delay is dangerous. */
import type { Action } from '../../../cib/cluster/model/action.js';
import { cloneOf, isClone, outermost } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { interrupts } from './deferral.js';
import { changesPrimitive, type Flow } from './flow.js';
import { isEndOf, isMarker, needsOwnInstance } from './reach.js';
import { isForced } from './urgency.js';

/** Those of the actions, with their notifications and all that they need. They need no other node's instance. */
export function forcedActions(flow: Flow, actions: readonly Action[]): Set<Action> {
  const changes = new Set(actions.filter((action) => interrupts(action) && isForced(action)));
  const forced = new Set<Action>();
  for (const change of changes) {
    const resource = change.resource as Resource;
    const isPerNode = ({ resource: other }: Action): boolean =>
      other !== undefined &&
      isClone(outermost(other)) &&
      (outermost(other) === outermost(resource) || needsOwnInstance(other, resource));
    const needed = new Set([change]);
    for (const action of needed)
      for (const input of flow.before(action)) {
        const isOfOthers = changesPrimitive(input) ? input.node !== change.node : isEndOf(input, action);
        if (isOfOthers && isMarker(action) && isPerNode(action)) continue;
        if (changesPrimitive(input)) changes.add(input);
        else needed.add(input);
      }
    for (const action of needed) if (action.task !== 'notify') forced.add(action);
    const { pre, post } = cloneOf(resource)?.notifications.get(change.task) ?? {};
    for (const marker of [pre, post])
      for (const each of marker ? [marker, ...flow.after(marker)] : []) forced.add(each);
  }
  return forced;
}
