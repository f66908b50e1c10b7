import { currentRole } from '../../../cib/cluster/kinds/status.js';
import { type Action, ActionFlag, OrderingFlag } from '../../../cib/cluster/model/action.js';
import { Role } from '../../../cib/cluster/model/role.js';
import type { Update } from '../kinds/kind.js';
import { interruptionOf, needsLostNode, stopsWithoutQuorum } from './quorum.js';

const { optional, runnable, migratable, pseudo, onlyBegun } = ActionFlag;

/** Whether the first action's flags make the update a no-op, which is the common case. */
export function isIdle(type: number, flags: number): boolean {
  if (type === OrderingFlag.firstImpliesThen) return (flags & optional) !== 0;
  if (type === OrderingFlag.unrunnableFirstBlocks) return (flags & runnable) !== 0;
  return type === OrderingFlag.ordered;
}

/** Applies one ordering flag to two actions, without descending into child resources. */
export function applyEffect(first: Action, then: Action, { flags, filter, type }: Update, thenFlags: number): void {
  switch (type) {
    case OrderingFlag.asymmetric:
      blockAfterUnrunnable(first, then);
      break;
    case OrderingFlag.thenImpliesFirst:
      if ((thenFlags & optional) === 0) requireFirst(first, then, flags, filter);
      break;
    case OrderingFlag.promotedThenImpliesFirst:
      if (then.resource?.role === Role.promoted && (filter & optional) !== 0 && !then.optional) {
        clearBecauseOf(first, optional, then);
        if (first.migratable && !then.migratable) clearBecauseOf(first, migratable, then);
      }
      break;
    case OrderingFlag.unmigratableThenBlocks:
      if ((filter & optional) === 0) break;
      if (!then.migratable || !then.runnable) clearBecauseOf(first, runnable, then);
      if (!then.optional) clearBecauseOf(first, optional, then);
      break;
    case OrderingFlag.firstElseThen:
      if ((filter & optional) === 0 || first.runnable) break;
      clearBecauseOf(then, migratable, first);
      then.clear(pseudo);
      break;
    case OrderingFlag.unrunnableFirstBlocks:
      if ((filter & runnable) === 0 || !then.runnable || (flags & runnable) !== 0) break;
      clearBecauseOf(then, runnable, first);
      clearBecauseOf(then, migratable, first);
      break;
    case OrderingFlag.firstImpliesThen:
      if ((filter & optional) === 0 || (flags & optional) !== 0 || first.migratable) break;
      then.clear(onlyBegun);
      clearBecauseOf(then, optional, first);
      break;
    case OrderingFlag.intermediateStop:
      restart(first, then, filter);
  }
}

function requireFirst(first: Action, then: Action, flags: number, filter: number): void {
  if ((filter & optional) !== 0 && (flags & optional) === 0 && first.optional) {
    clearBecauseOf(first, optional, then);
  }
  if ((flags & migratable) !== 0 && !then.migratable) clearBecauseOf(first, migratable, then);
}

/** An unrunnable action blocks its successor, unless the successor's resource is already in the target state. */
function blockAfterUnrunnable(first: Action, then: Action): void {
  const { resource, node, task } = then;
  if (!resource || first.runnable) return;
  // It still waits for that input, unless `passOverLostNodes` removes it.
  if (stopsWithoutQuorum(resource.cluster) && interruptionOf(then) && needsLostNode(first)) return;
  if (then.optional) {
    const role = currentRole(resource);
    if (role === Role.stopped && task === 'stop') return;
    const isOnlyHere = resource.activeNodes.length === 1 && resource.activeNodes[0] === node;
    if (role >= Role.started && task === 'start' && isOnlyHere) return;
  }
  clearBecauseOf(then, optional, first);
  clearBecauseOf(then, runnable, first);
}

/** Makes `first` required if `then` is required, or is an unrunnable start of the same resource. */
function restart(first: Action, then: Action, filter: number): void {
  const isRequired = !then.optional && !(then.onlyBegun && then.task === 'start');
  const isRestart = (filter & optional) !== 0 && isRequired;
  const isStop =
    (filter & runnable) !== 0 && !then.runnable && then.resource?.managed === true && first.resource === then.resource;
  if (!isRestart && !isStop) return;
  if (first.runnable) clearBecauseOf(first, optional, then);
  if (isRequired) clearBecauseOf(first, optional, then);
  if (!then.migratable) clearBecauseOf(first, migratable, then);
  if (!first.optional && !first.runnable) clearBecauseOf(then, runnable, first);
}

const CHANGES = new Map<number, string>([
  [ActionFlag.runnable, 'unrunnable'],
  [ActionFlag.migratable, 'unmigrateable'],
  [ActionFlag.optional, 'required'],
]);

/** Clears an action's flag, and records the causing action as the reason. */
export function clearBecauseOf(action: Action, flag: number, cause: Action): void {
  if ((action.flags & flag) === 0) return;
  action.clear(flag);
  if (action.resource === cause.resource || action.reason !== undefined) return;
  const resourceSuffix = cause.resource ? ` ${cause.resource.id}` : '';
  action.reason = `${CHANGES.get(flag) ?? '(null)'}${resourceSuffix} ${cause.task}`;
}
