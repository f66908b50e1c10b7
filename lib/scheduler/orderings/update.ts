import { type Action, ActionFlag, OrderingFlag, type RelatedAction } from '../../../cib/cluster/model/action.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isCollective, outermost } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { latestAction } from '../actions/find.js';
import { colocationsWithThis } from '../assignment/colocation/lists.js';
import { Changed, kindOf, type Update } from '../kinds/kind.js';
import { applyEffect, isIdle } from './effects.js';
import { orderActions } from './order.js';
import { completionAction } from './whole-resource.js';

const { optional, runnable } = ActionFlag;

/**
 * Applies all of an action's incoming orderings, and propagates any changed flags
 * to the related actions.
 */
export function updateAction(then: Action): void {
  const before = then.flags;
  let changed: number = Changed.none;
  if (then.requiredRunnableBefore > 0) {
    // It becomes runnable again once enough runnable inputs have been counted.
    then.runnableBefore = 0;
    then.clear(runnable);
  }
  for (let i = then.before.length - 1; i >= 0; i--) {
    changed = (changed & ~Changed.first) | applyUnlessIdle(then.before[i] as RelatedAction, then);
    if ((changed & Changed.first) !== 0) updateFirst(then.before[i] as RelatedAction);
  }
  if (then.requiredRunnableBefore > 0)
    changed = then.flags === before ? changed & ~Changed.second : changed | Changed.second;
  if ((changed & Changed.second) === 0) return;
  if ((before & runnable) !== 0 && !then.runnable) blockDependents(then);
  updateAction(then);
  updateAfter(then);
}

/** Propagates a change of the first action to its successors and predecessors. */
function updateFirst({ action: first }: RelatedAction): void {
  updateAfter(first);
  updateAction(first);
}

/** Updates an action's successors. */
export function updateAfter({ after }: Action): void {
  for (let i = after.length - 1; i >= 0; i--) updateAction((after[i] as RelatedAction).action);
}

function nodeOf(action: Action): Node | undefined {
  const { resource, node } = action;
  return resource ? kindOf(resource).orderedNode(action) : node;
}

/** Skips an ordering that had no effect, until one of its actions changes. */
function applyUnlessIdle(relation: RelatedAction, then: Action): number {
  const { action: first, flags } = relation;
  const firstState = first.state;
  const thenState = then.state;
  if (relation.idleAtFirst === firstState && relation.idleAtThen === thenState) return Changed.none;
  const changed = applyRelation(relation, then);
  const isIdle = changed === Changed.none && first.state === firstState && then.state === thenState;
  // `minRunnable` orderings must be counted on every pass.
  if (isIdle && relation.flags === flags && (flags & OrderingFlag.minRunnable) === 0) {
    relation.idleAtFirst = firstState;
    relation.idleAtThen = thenState;
  }
  return changed;
}

function applyRelation(relation: RelatedAction, then: Action): number {
  const { action } = relation;
  const firstNode = nodeOf(action);
  const thenNode = nodeOf(then);
  if ((relation.flags & OrderingFlag.ifOnSameNode) !== 0 && firstNode && thenNode && firstNode !== thenNode) {
    relation.flags = OrderingFlag.none;
    return Changed.none;
  }
  if (action.resource && (relation.flags & OrderingFlag.thenCancelsFirst) !== 0 && !then.optional) {
    action.optional = true;
    if (action.task === 'reload-agent') action.resource.reload = false;
  }
  const first = effectiveFirst(action, then);
  if (first === action) {
    const firstFlags = flagsFor(first, thenNode);
    const thenFlags = flagsFor(then, firstNode);
    return applyFlags(first, then, firstFlags, thenFlags, relation);
  }
  if (!orderActions(first, then, relation.flags)) return Changed.none;
  // The ordering with the completion action replaces this one.
  relation.flags = OrderingFlag.none;
  return Changed.second;
}

/** An action ordered after another collective resource waits for its completion action. */
function effectiveFirst(first: Action, then: Action): Action {
  const { resource } = first;
  if (!resource || !then.resource || resource === then.resource) return first;
  for (let up = then.resource.parent; up; up = up.parent) if (up === resource) return first;
  return completionAction(first, resource);
}

/** An action's effective flags in an ordering. */
function flagsFor(action: Action, node: Node | undefined): number {
  const { resource } = action;
  return resource ? kindOf(resource).flagsFor(action, node) : action.flags;
}

/** Applies one ordering flag through the resource kind's `update` method. */
function dispatch(
  resource: Resource | undefined,
  first: Action,
  then: Action,
  type: number,
  filter: number,
  flags: number,
  node: Node | undefined,
): number {
  // Even a no-op update may pair the instances of interleaved clones.
  if (!resource || (isIdle(type, flags) && !isCollective(resource))) return Changed.none;
  return kindOf(resource).update(first, then, { node, flags, filter, type });
}

function applyFlags(
  first: Action,
  then: Action,
  firstFlags: number,
  thenFlags: number,
  relation: RelatedAction,
): number {
  let changed: number = Changed.none;
  const { resource } = then;
  // Only clones use the node: it limits their ordering, unless they are interleaved.
  let { node } = then;
  // `relation.flags` is reread at each step, because an update may clear flags.
  if ((relation.flags & OrderingFlag.firstImpliesSameNodeThen) !== 0) {
    relation.flags = (relation.flags & ~OrderingFlag.firstImpliesSameNodeThen) | OrderingFlag.firstImpliesThen;
    node = first.node;
  }
  if ((relation.flags & OrderingFlag.firstImpliesThen) !== 0) {
    const required = (firstFlags & optional) === 0;
    if (resource)
      changed |= dispatch(resource, first, then, OrderingFlag.firstImpliesThen, optional, firstFlags & optional, node);
    else if (required && then.optional) changed |= clear(then, optional, Changed.second);
  }
  if ((relation.flags & OrderingFlag.intermediateStop) !== 0) {
    changed |= dispatch(resource, first, then, OrderingFlag.intermediateStop, optional | runnable, firstFlags, node);
  }
  if ((relation.flags & OrderingFlag.thenImpliesFirst) !== 0) {
    const required = (firstFlags & optional) === 0;
    if (first.resource)
      changed |= dispatch(first.resource, first, then, OrderingFlag.thenImpliesFirst, optional, firstFlags, node);
    else if (required && first.runnable) changed |= clear(first, runnable, Changed.first);
  }
  if ((relation.flags & UNCOMMON_FLAGS) !== 0) changed |= applyRare(first, then, firstFlags, relation, node);
  if ((relation.flags & OrderingFlag.unrunnableFirstBlocks) !== 0) {
    if (resource)
      changed |= dispatch(resource, first, then, OrderingFlag.unrunnableFirstBlocks, runnable, firstFlags, node);
    else if ((firstFlags & runnable) === 0 && then.runnable) changed |= clear(then, runnable, Changed.second);
  }
  if ((relation.flags & MIGRATION_FLAGS) !== 0) {
    for (const type of [OrderingFlag.unmigratableThenBlocks, OrderingFlag.firstElseThen]) {
      if ((relation.flags & type) !== 0) changed |= dispatch(resource, first, then, type, optional, firstFlags, node);
    }
  }
  if ((relation.flags & OrderingFlag.ordered) !== 0) {
    changed |= dispatch(resource, first, then, OrderingFlag.ordered, runnable, firstFlags, node);
  }
  if ((relation.flags & OrderingFlag.asymmetric) !== 0) {
    changed |= dispatch(resource, first, then, OrderingFlag.asymmetric, runnable, firstFlags, node);
  }

  if (
    (relation.flags & OrderingFlag.firstImpliesThenInGraph) !== 0 &&
    first.runnable &&
    (firstFlags & optional) === 0
  ) {
    then.alwaysInGraph = true;
  }
  if ((relation.flags & OrderingFlag.thenImpliesFirstInGraph) !== 0 && (thenFlags & optional) === 0) {
    first.alwaysInGraph = true;
  }
  if ((relation.flags & MANDATORY_FLAGS) !== 0 && isBlockedStop(first) && then.runnable) {
    changed |= clear(then, runnable, Changed.second);
  }
  return changed;
}

const MIGRATION_FLAGS = OrderingFlag.unmigratableThenBlocks | OrderingFlag.firstElseThen;
const UNCOMMON_FLAGS =
  OrderingFlag.promotedThenImpliesFirst | OrderingFlag.minRunnable | OrderingFlag.nestedRemoteProbe;

function applyRare(
  first: Action,
  then: Action,
  firstFlags: number,
  relation: RelatedAction,
  node: Node | undefined,
): number {
  let changed: number = Changed.none;
  const { resource } = then;
  if ((relation.flags & OrderingFlag.promotedThenImpliesFirst) !== 0) {
    const flags = firstFlags & optional;
    changed |= dispatch(resource, first, then, OrderingFlag.promotedThenImpliesFirst, optional, flags, node);
  }
  if ((relation.flags & OrderingFlag.minRunnable) !== 0) {
    if (resource) changed |= dispatch(resource, first, then, OrderingFlag.minRunnable, runnable, firstFlags, node);
    else if ((firstFlags & runnable) !== 0) changed |= countRunnable(then);
  }
  if ((relation.flags & OrderingFlag.nestedRemoteProbe) !== 0 && resource) {
    const isLost = (firstFlags & runnable) === 0 && first.resource && first.resource.activeNodes.length > 0;
    if (isLost) relation.flags = OrderingFlag.none;
    else changed |= dispatch(resource, first, then, OrderingFlag.unrunnableFirstBlocks, runnable, firstFlags, node);
  }
  return changed;
}

const MANDATORY_FLAGS = OrderingFlag.firstImpliesThen | OrderingFlag.thenImpliesFirst | OrderingFlag.intermediateStop;

/** An unrunnable stop of a blocked resource. */
const isBlockedStop = ({ resource, task, runnable: canRun }: Action): boolean =>
  resource !== undefined && !resource.managed && resource.blocked && !canRun && task === 'stop';

function clear(action: Action, flag: number, changed: number): number {
  action.clear(flag);
  return changed;
}

function countRunnable(then: Action): number {
  then.runnableBefore++;
  if (then.runnableBefore < then.requiredRunnableBefore || then.runnable) return Changed.none;
  then.runnable = true;
  return Changed.second;
}

/**
 * Applies one ordering flag to two actions, without descending into child resources.
 * @returns a set of `Changed`
 */
export function updateOrdered(first: Action, then: Action, update: Update): number {
  const thenFlags = then.flags;
  const firstFlags = first.flags;
  applyEffect(first, then, update, thenFlags);
  let changed: number = Changed.none;
  if (then.flags !== thenFlags) {
    changed |= Changed.second;
    // Propagate at once, which the members of a cloned group rely on.
    if (then.resource?.parent) updateAction(then);
  }
  if (first.flags !== firstFlags) changed |= Changed.first;
  return changed;
}

/** An unrunnable start or promotion blocks the dependents of mandatory colocations. */
export function blockDependents(action: Action): void {
  if (action.runnable || (action.task !== 'start' && action.task !== 'promote') || !action.resource) return;
  const primary = outermost(action.resource);
  for (const child of primary.children) {
    const same = latestAction(child, action.task);
    if (!same || same.runnable) return;
  }
  for (const { score, primaryRole, dependentRole, dependent } of colocationsWithThis(primary)) {
    if (score < INFINITY_SCORE) continue;
    if (action.task === 'promote' && primaryRole !== Role.promoted) continue;
    block(dependent, dependentRole === Role.promoted ? 'promote' : 'start', action.resource);
  }
}

function block(resource: Resource, task: string, cause: Resource): void {
  const { actions } = resource;
  for (let i = actions.length - 1; i >= 0; i--) {
    const action = actions[i] as Action;
    if (!action.runnable || action.task !== task) continue;
    action.runnable = false;
    action.reason ??= `colocation with ${cause.id}`;
    blockDependents(action);
    updateAction(action);
  }
  for (const child of resource.children) block(child, task, cause);
}
