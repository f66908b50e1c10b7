/** The resources and actions for which a start or promotion waits in vain. */

import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import { primitivesIn, withAncestors, within } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { destinationOf, isUp, type Subject } from './subject.js';

const BLOCKS = OrderingFlag.unrunnableFirstBlocks | OrderingFlag.minRunnable;

/** The unrunnable actions that are the root causes of a blocked action. */
export function rootsOf(action: Action, seen: Set<Action>): Action[] {
  const roots: Action[] = [];
  for (const { action: first, flags } of action.before) {
    if ((flags & BLOCKS) === 0 || first.runnable || seen.has(first)) continue;
    seen.add(first);
    const deeper = rootsOf(first, seen);
    if (deeper.length > 0) roots.push(...deeper);
    else roots.push(first);
  }
  return roots;
}

/** The other resources whose unrunnable actions block its start or promotion. */
export function blockersOf({ primitives }: Subject): Resource[] {
  const blocked = primitives
    .flatMap(({ actions }) => actions)
    .filter(({ task, runnable }) => !runnable && (task === 'start' || task === 'promote'));
  const roots = blocked.flatMap((action) => rootsOf(action, new Set())).flatMap(({ resource }) => resource ?? []);
  const isOwn = (root: Resource): boolean => primitives.some((each) => [...withAncestors(each)].includes(root));
  return [...new Set([...primitives.flatMap(inactivePrerequisites), ...roots])].filter((root) => !isOwn(root));
}

/** The resources that it is ordered after and that will not run, or only in part. */
export const inactivePrerequisites = (primitive: Primitive): Resource[] =>
  requiredBefore(primitive).filter((first) => staysDown(first) || staysIncomplete(first));

export const staysDown = (resource: Resource): boolean =>
  [...within(resource)].every((each) => each.children.length > 0 || !destinationOf(each));

/** Whether a missing member keeps a collective resource from counting as running. */
function staysIncomplete(resource: Resource): boolean {
  if (!resource.actions.some(({ task, runnable }) => task === 'running' && !runnable)) return false;
  return !isUp({ resource, primitives: primitivesIn([resource]) });
}

/** The resources that must start or be promoted before it. */
function requiredBefore(primitive: Primitive): Resource[] {
  const whole = new Set(withAncestors(primitive));
  const firsts = new Set<Resource>();
  for (const { thenResource, thenTask, firstResource, firstTask, flags } of primitive.cluster.orderings) {
    if (!thenResource || !firstResource || (flags & BLOCKS) === 0 || !whole.has(thenResource)) continue;
    if (!UPWARD.test(thenTask) || !UPWARD.test(firstTask) || whole.has(firstResource)) continue;
    // A group or clone counts as running after all its members, which does not order one member after another.
    if (firstResource.parent === thenResource) continue;
    firsts.add(firstResource);
  }
  return [...firsts];
}

const UPWARD = /_(?:start|running|promote|promoted)_0$|^(?:start|running|promote|promoted)$/;
