import { note } from '../../../cib/cluster/log.js';
import { type Action, ActionFlag, noteActionChange, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { contentOf, instancesOf, isCollective, isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { actionsForTask, latestAction } from '../actions/find.js';
import { assign } from '../assignment/assign.js';
import { InstancesByNode } from '../assignment/compatible.js';
import { Changed, kindOf, type Update } from '../kinds/kind.js';
import { taskOfChild } from '../kinds/tasks.js';
import { isIdle } from './effects.js';
import { orderActions } from './order.js';
import { updateAfter, updateOrdered } from './update.js';

const { optional, runnable, pseudo } = ActionFlag;
const STOPPING_TASKS = new Set(['stop', 'demote', 'migrate_to']);
const MANDATORY = OrderingFlag.unrunnableFirstBlocks | OrderingFlag.firstImpliesThen;

/**
 * The effective flags of a clone or bundle action: required if any instance's action is required,
 * and runnable if any is runnable.
 */
export function flagsOfInstances(action: Action, instances: readonly Resource[], node: Node | undefined): number {
  // Cached, because every ordering of the action needs them, and a large clone has many.
  const collective = action.resource as Resource;
  if (node) return flagsOnNode(action, collective, instances, node);
  if (action.flagsOfAllAt === collective.actionChanges) return action.flagsOfAll;
  action.flagsOfAll = calculateFlags(action, instances, node);
  action.flagsOfAllAt = collective.actionChanges;
  return action.flagsOfAll;
}

function flagsOnNode(action: Action, collective: Resource, instances: readonly Resource[], node: Node): number {
  if (!action.flagsOnNode || action.flagsOnNodeAt !== collective.actionChanges) {
    action.flagsOnNode = arePrimitives(instances) ? flagsByNode(action, instances) : new Map();
    action.flagsOnNodeAt = collective.actionChanges;
  }
  const cached = action.flagsOnNode.get(node);
  if (cached === undefined && !arePrimitives(instances)) return calculateFlags(action, instances, node);
  const flags = cached ?? optional | pseudo;
  if ((flags & optional) === 0) action.clear(optional);
  return flags;
}

const arePrimitives = ([first]: readonly Resource[]): boolean => isPrimitive(first);

/** The combined flags on each node, for primitive instances. */
function flagsByNode(action: Action, instances: readonly Resource[]): Map<Node, number> {
  const byNode = new Map<Node, number>();
  const task = instanceTask(action);
  for (const instance of instances) {
    for (const own of actionsForTask(instance, task)) {
      const { node } = own;
      if (!node || own !== latestAction(instance, task, node)) continue;
      const flags = byNode.get(node) ?? optional | pseudo;
      byNode.set(node, (flags | (own.flags & runnable)) & (own.flags | ~optional));
    }
  }
  return byNode;
}

function calculateFlags(action: Action, instances: readonly Resource[], node: Node | undefined): number {
  let flags = optional | runnable | pseudo;
  let anyRunnable = false;
  const task = instanceTask(action);
  for (const instance of instances) {
    const own = latestAction(instance, task, isPrimitive(instance) ? node : undefined);
    if (!own) continue;
    const ownFlags = kindOf(instance).flagsOf(own, node);
    if ((ownFlags & optional) === 0) {
      flags &= ~optional;
      action.clear(optional);
    }
    if ((ownFlags & runnable) !== 0) anyRunnable = true;
  }
  if (anyRunnable) return flags;
  if (!node) action.clear(runnable);
  return flags & ~runnable;
}

/** Maps a clone's task to its instances' task. A notification maps to the notified task. */
function instanceTask({ task, key, resource }: Action): string {
  const isNotification = task === 'notify' || task === 'notified';
  const own = isNotification ? (/_notify_(.*)_\d+$/.exec(key)?.[1] ?? task) : task;
  return taskOfChild((resource as Resource).children[0] as Resource, own);
}

/** Applies an ordering to an action of a clone or bundle and to those of its instances. */
export function updateInstances(first: Action, then: Action, update: Update): number {
  if (interleaves(first, then)) return updateInterleaved(first, then, update);
  const instances = instancesOf(then.resource as Resource);
  if (isIdle(update.type, update.flags) && instances.every(isPrimitive)) return Changed.none;
  let changed = updateOrdered(first, then, update);
  for (const instance of instances) {
    changed |= updateInstance(instance, first, then, update);
  }
  return changed;
}

/** The dependent clone's `interleave` meta-attribute decides. */
export function interleaves(first: Action, then: Action): boolean {
  if (!first.resource || !then.resource || first.resource === then.resource) return false;
  if (!isCollective(first.resource) || !isCollective(then.resource)) return false;
  const isDown = then.key.endsWith('_stop_0') || then.key.endsWith('_demote_0');
  return isTrue((isDown ? first.resource : then.resource).meta.get('interleave'));
}

function updateInstance(instance: Resource, first: Action, then: Action, update: Update): number {
  const own = latestAction(instance, then.task, update.node);
  if (!own) return Changed.none;
  const kind = kindOf(instance);
  if ((kind.flagsOf(own, update.node) & runnable) === 0) return Changed.none;
  const changed = kind.update(first, own, update);
  if ((changed & Changed.second) !== 0) updateAfter(own);
  return changed;
}

function updateInterleaved(first: Action, then: Action, update: Update): number {
  const { node, type } = update;
  let changed: number = Changed.none;
  const task = instanceTask(first);
  const current = first.key.endsWith('_stopped_0') || first.key.endsWith('_demoted_0');
  const matches = new InstancesByNode(instancesOf(first.resource as Resource), { current });
  for (const instance of instancesOf(then.resource as Resource)) {
    const match = matches.compatibleWith(instance);
    if (!match) {
      if (unassignIfMandatory(first, then, instance, type, current)) changed |= Changed.second;
      continue;
    }
    const firstOwn = instanceAction(first, match, task, node, true);
    const thenOwn = firstOwn && instanceAction(then, instance, then.task, node, false);
    if (!thenOwn) continue;
    if (orderActions(firstOwn, thenOwn, type)) changed |= Changed.first | Changed.second;
    const flags = kindOf(match).flagsOf(firstOwn, node);
    changed |= kindOf(instance).update(firstOwn, thenOwn, { ...update, flags });
  }
  return changed;
}

/** Unassigns an instance that has no counterpart in a mandatory interleaved ordering. */
function unassignIfMandatory(first: Action, then: Action, instance: Resource, type: number, current: boolean): boolean {
  if (current || (type & MANDATORY) === 0) return false;
  const text = `Inhibiting ${instance.id} from being active because there is no ${first.resource?.id} instance to interleave`;
  note((then.resource as Resource).cluster, 'info', 'unassign_if_mandatory', text);
  noteActionChange(instance);
  return assign(instance, undefined, true, true);
}

/**
 * An instance's action. For a bundle, the bundled resource's action replaces the container's
 * if it is a first action other than a stop, or a then action that changes the role.
 */
function instanceAction(
  action: Action,
  instance: Resource,
  task: string,
  node: Node | undefined,
  isFirst: boolean,
): Action | undefined {
  const isStop = action.task === 'stop' || action.task === 'stopped';
  const isRole = /^(?:promoted?|demoted?)$/.test(action.task);
  const inside = (isFirst ? !isStop : isRole) ? contentOf(instance) : undefined;
  const found = latestAction(inside ?? instance, task, inside ? undefined : node);
  if (!found && !instance.removed && !STOPPING_TASKS.has(task)) {
    const text = `No ${task} action found for ${instance.id} to interleave (bug?)`;
    note(instance.cluster, 'error', 'find_instance_action', text);
  }
  return found;
}
