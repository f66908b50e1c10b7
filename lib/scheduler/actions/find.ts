import type { Action } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';

const NONE: readonly Action[] = [];

/**
 * A resource's actions with a task key, oldest first.
 * @param node filters by node, and is assigned to actions that have none
 */
export function findActions(resource: Resource, key: string, node?: Node): readonly Action[] {
  const actions = resource.actionsByTask.get(key) ?? NONE;
  if (!node) return actions;
  return actions.filter((action) => {
    action.placeOn(node);
    return action.node === node;
  });
}

/** Like `findActions`, but assigns no node. */
export function findActionsOn(resource: Resource, key: string, node: Node | undefined): readonly Action[] {
  if (!node) return NONE;
  return resource.actionsByTask.get(key)?.filter((action) => action.node === node) ?? NONE;
}

/** Tasks whose actions may have another key: it can include an interval, or the notified or cancelled task. */
const AMBIGUOUS = new Set(['monitor', 'notify', 'notified', 'cancel']);

/** A superset of the resource's actions for a task, oldest first. */
export const actionsForTask = (resource: Resource, task: string): readonly Action[] =>
  AMBIGUOUS.has(task) ? resource.actions : (resource.actionsByTask.get(task) ?? NONE);

/** The latest action of a resource for a task, on a node if one is given. */
export function latestAction(resource: Resource, task: string, node?: Node): Action | undefined {
  const actions = actionsForTask(resource, task);
  for (let i = actions.length - 1; i >= 0; i--) {
    const action = actions[i] as Action;
    if (action.task === task && (!node || action.node === node)) return action;
  }
  return undefined;
}
