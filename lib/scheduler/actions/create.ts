import { pairsOf } from '../../../cib/cluster/context.js';
import { Action, ActionFlag } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { findConfig } from '../../../cib/cluster/operations/config.js';
import { operationKey, taskKey } from '../../../cib/cluster/operations/key.js';
import { onFailOf, roleAfterFailure } from '../../../cib/cluster/operations/on-fail.js';
import { metaOf } from '../../../cib/cluster/operations/shared-meta.js';
import { updateRunnable } from './runnable.js';

export interface NewAction {
  readonly intervalMs?: number;
  /** Replaces the task in the action's key. Used for notifications and cancellations. */
  readonly name?: string;
}

/**
 * Finds or creates a resource's action on a node. An existing action becomes required
 * unless `optional` is set.
 */
export function resourceAction(
  resource: Resource,
  task: string,
  node: Node | undefined,
  optional: boolean,
  { intervalMs = 0, name = task }: NewAction = {},
): Action {
  const key = taskKey(name, intervalMs);
  const action =
    existing(resource, key, node) ?? listed(newAction(resource, { task, name, intervalMs, node, optional }), key);
  return updated(action, optional);
}

/** A required action that its resource does not list, so that no constraint, group or clone orders it. */
export const separateAction = (resource: Resource, task: string, node: Node): Action =>
  updated(newAction(resource, { task, name: task, intervalMs: 0, node, optional: false }), false);

function updated(action: Action, optional: boolean): Action {
  const { cluster } = action.resource as Resource;
  if (isUnmanagedAction(action)) action.add(ActionFlag.optional);
  else if (!optional) action.clear(ActionFlag.optional);
  if (action.config && action.node && !action.attributesEvaluated) {
    if (action.config.children.length > 0) {
      action.extra = pairsOf(cluster, action.config, 'instance_attributes', { node: action.node });
    }
    action.attributesEvaluated = true;
  }
  updateRunnable(action);
  return action;
}

/** A one-time action of a resource that is not managed is never required. */
const isUnmanagedAction = ({ node, flags, resource, meta }: Action): boolean =>
  resource?.managed === false && node !== undefined && (flags & ActionFlag.pseudo) === 0 && !meta.has('interval');

/** The oldest matching action on the node. Also assigns the node to actions that have none. */
function existing(resource: Resource, key: string, node: Node | undefined): Action | undefined {
  const actions = resource.actionsByTask.get(key);
  if (!actions || !node) return actions?.[0];
  let found: Action | undefined;
  for (const action of actions) {
    action.placeOn(node);
    if (action.node === node) found ??= action;
  }
  return found;
}

interface Details {
  readonly task: string;
  readonly name: string;
  readonly intervalMs: number;
  readonly node: Node | undefined;
  readonly optional: boolean;
}

function newAction(resource: Resource, { task, name, intervalMs, node, optional }: Details): Action {
  const { cluster } = resource;
  const flags = ActionFlag.runnable | (optional ? ActionFlag.optional : 0);
  const action = new Action(
    cluster.nextActionId,
    resource,
    operationKey(resource.id, name, intervalMs),
    task,
    intervalMs,
    node,
    flags,
  );
  let config = findConfig(resource, task, intervalMs);
  if (!config && name.includes('_notify_')) config = findConfig(resource, 'notify', 0);
  action.config = config?.xml;
  action.meta = metaOf(resource, node, task, intervalMs, config);
  action.needs = needsOf(resource, task);
  action.onFail = onFailOf(resource, task, intervalMs, action.meta.get('on-fail'));
  action.failRole = roleAfterFailure(resource, task, action.onFail);
  cluster.nextActionId++;
  cluster.actions.push(action);
  return action;
}

function listed(action: Action, key: string): Action {
  const resource = action.resource as Resource;
  resource.actions.push(action);
  const others = resource.actionsByTask.get(key);
  if (others) others.push(action);
  else resource.actionsByTask.set(key, [action]);
  return action;
}

/** Only starts and promotions need quorum or fencing. */
function needsOf({ requires }: Resource, task: string): Action['needs'] {
  if (!/^(?:start|promote)$/i.test(task)) return 'nothing';
  return requires === 'unfencing' ? 'fencing' : requires;
}

/** A pseudo-action of a collective resource, such as a clone's `running`. */
export function resourcePseudoAction(resource: Resource, task: string, optional: boolean, runnable: boolean): Action {
  const action = resourceAction(resource, task, undefined, optional);
  action.add(runnable ? ActionFlag.pseudo | ActionFlag.runnable : ActionFlag.pseudo);
  return action;
}

export const startAction = (resource: Resource, node: Node | undefined, optional: boolean): Action =>
  resourceAction(resource, 'start', node, optional);
export const stopAction = (resource: Resource, node: Node | undefined, optional: boolean): Action =>
  resourceAction(resource, 'stop', node, optional);
