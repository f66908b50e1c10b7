import { note } from '../../../cib/cluster/log.js';
import { type Action, ActionFlag, OrderingFlag, type RelatedAction } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { isClone, isGuest } from '../../../cib/cluster/model/relations.js';
import { Role } from '../../../cib/cluster/model/role.js';

const { runnable, optional, alwaysInGraph } = ActionFlag;
const SOURCE = 'should_add_action_to_graph';

/** Whether an action is part of the transition. */
export function belongsInGraph(cluster: Cluster, action: Action): boolean {
  if (action.begun) return true;
  const state = action.flags & (runnable | optional | alwaysInGraph);
  if ((state & runnable) === 0 || state === (runnable | optional) || isUnmanagedAction(action)) return false;
  if (action.pseudo || action.task === 'stonith' || action.task === 'do_shutdown') return true;

  const { node } = action;
  if (!node) return skipWithError(cluster, action, 'it was not assigned to a node');
  if (action.onDc || (isGuest(node) && !node.remoteReset)) return true;
  if (!node.online) return skipWithError(cluster, action, 'it was scheduled for offline node');
  if (node.unclean) return skipWithError(cluster, action, 'it was scheduled for unclean node');
  return true;
}

/** Unmanaged resources get only monitors and cancellations. */
function isUnmanagedAction({ resource, task, meta }: Action): boolean {
  if (!resource || resource.managed || task === 'monitor') return false;
  return (meta.get('interval') ?? '0') === '0';
}

function skipWithError(cluster: Cluster, { key, id }: Action, cause: string): boolean {
  note(cluster, 'error', SOURCE, `Skipping action ${key} (${id}) because ${cause} (bug?)`);
  return false;
}

const sameNode = (a: Node | undefined, b: Node | undefined): boolean => a !== undefined && a === b;

/** Flags with which an unrunnable input does not block. */
const NON_BLOCKING = OrderingFlag.thenImpliesFirstInGraph | OrderingFlag.firstImpliesThenInGraph | OrderingFlag.ordered;

/**
 * Whether an input belongs in the graph. Also clears orderings that do not apply, such as
 * utilization orderings between different nodes.
 */
export function inputBelongs(cluster: Cluster, action: Action, input: RelatedAction): boolean {
  if (input.inGraph) return true;
  const { flags } = input;
  const first = input.action;
  if (flags === OrderingFlag.none) return false;
  if (!first.runnable && !first.begun) {
    if ((flags & ~NON_BLOCKING) === 0) return false;
    if (flags & (OrderingFlag.minRunnable | OrderingFlag.unmigratableThenBlocks)) return false;
  }
  if (first.migratable) {
    if (flags & OrderingFlag.ifFirstUnmigratable) return false;
    if (flags === OrderingFlag.ordered && first.key.endsWith('_stop_0')) return false;
  }
  if (flags === OrderingFlag.ifOnSameNodeOrTarget) return appliesToTarget(action, input);
  if (flags === OrderingFlag.ifRequiredOnSameNode) {
    const apart = first.node !== undefined && action.node !== undefined && first.node !== action.node;
    return apart || first.optional ? clear(input) : true;
  }
  if (cluster.safeguards && isUnmanagedRestart(first)) return false;
  if (isFailedUnmanagedStop(action, first)) {
    const text = `Ignoring requirement that ${first.key} complete before ${action.key}: unmanaged failed resources cannot prevent clone shutdown`;
    note(cluster, 'warning', 'should_add_input_to_graph', text);
    return false;
  }
  return !first.optional || first.alwaysInGraph || first.inGraph || belongsInGraph(cluster, first);
}

function clear(input: RelatedAction): false {
  input.flags = OrderingFlag.none;
  return false;
}

/** A utilization ordering applies to a migration's target, even if its input is optional. */
function appliesToTarget(action: Action, input: RelatedAction): boolean {
  const { node, optional } = input.action;
  if (action.resource && action.task === 'migrate_to') {
    return sameNode(node, action.resource.assigned) || clear(input);
  }
  return (sameNode(node, action.node) && !optional) || clear(input);
}

/** An order can require an unmanaged resource to regain its present role. That never runs, and nothing needs it. */
function isUnmanagedRestart({ resource, task, node, pseudo, runnable, begun }: Action): boolean {
  if (!resource || resource.managed || resource.startPending || pseudo || begun || !runnable) return false;
  const keepsRole = task === 'start' || (task === 'promote' && resource.role === Role.promoted);
  return keepsRole && node !== undefined && resource.activeNodes.includes(node);
}

/** The stop of a failed, unmanaged resource never runs, and must not block a clone's shutdown. */
function isFailedUnmanagedStop({ resource }: Action, { resource: stopped, key }: Action): boolean {
  if (!stopped || stopped === resource || !stopped.failed || stopped.managed) return false;
  return key.endsWith('_stop_0') && isClone(resource);
}

/** Whether following an input leads back to `start`. */
export function makesLoop(cluster: Cluster, start: Action, action: Action, input: RelatedAction): boolean {
  const first = input.action;
  if (first.visited || !inputBelongs(cluster, action, input)) return false;
  if (first === start) return true;
  first.visited = true;
  let found = false;
  for (let i = first.before.length - 1; i >= 0 && !found; i--) {
    found = makesLoop(cluster, start, first, first.before[i] as RelatedAction);
  }
  first.visited = false;
  return found;
}

function isSorted(relations: readonly RelatedAction[]): boolean {
  let last = 0;
  for (const { action } of relations) {
    if (action.id < last) return false;
    last = action.id;
  }
  return true;
}

/** Sorts the inputs by action ID and merges duplicates. */
export function mergeInputs(action: Action): void {
  if (action.inputsMerged) return;
  action.inputsMerged = true;
  const { before } = action;
  if (before.length < 2) return;
  // Relations are usually already sorted.
  if (!isSorted(before)) before.sort((a, b) => a.action.id - b.action.id);
  let last = before[0] as RelatedAction;
  let kept = 1;
  for (let i = 1; i < before.length; i++) {
    const input = before[i] as RelatedAction;
    if (input.action === last.action) last.flags |= input.flags;
    else {
      last = input;
      before[kept++] = input;
    }
  }
  before.length = kept;
}
