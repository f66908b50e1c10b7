import type { Action } from '../../../cib/cluster/model/action.js';
import { isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { INFINITY_SCORE } from '../../../cib/number/score.js';
import { kindOf } from '../kinds/kind.js';
import { resourcePseudoAction } from './create.js';

interface InstanceMovement {
  starting: boolean;
  stopping: boolean;
  restarting: boolean;
  active: boolean;
}

/** The pseudo-actions of a clone or bundle. */
interface CollectiveActions {
  readonly start: Action;
  readonly started: Action;
  readonly stop: Action;
  readonly stopped: Action;
}

/** Creates the actions of the instances, and the pseudo-actions of their clone or bundle. */
export function createInstanceActions(collective: Resource, instances: readonly Resource[]): CollectiveActions {
  const movement: InstanceMovement = { starting: false, stopping: false, restarting: false, active: false };
  for (const instance of instances) {
    kindOf(instance).createActions(instance);
    collectMovement(instance, movement);
  }
  const { starting, stopping, restarting, active } = movement;
  const start = resourcePseudoAction(collective, 'start', !starting, true);
  const started = resourcePseudoAction(collective, 'running', !starting, false);
  started.priority = INFINITY_SCORE;
  if (active || starting) started.runnable = true;
  const stop = resourcePseudoAction(collective, 'stop', !stopping, true);
  const stopped = resourcePseudoAction(collective, 'stopped', !stopping, true);
  stopped.priority = INFINITY_SCORE;
  if (!restarting) stop.migratable = true;
  return { start, started, stop, stopped };
}

function collectMovement(resource: Resource, movement: InstanceMovement): void {
  if (!isPrimitive(resource)) {
    for (const child of resource.children) collectMovement(child, movement);
    return;
  }
  const { actionsByTask, activeNodes } = resource;
  const starts = actionsByTask.get('start')?.some(({ optional, runnable }) => !optional && runnable) ?? false;
  // Includes stops implied by fencing.
  const stops =
    actionsByTask.get('stop')?.some(({ optional, runnable, pseudo }) => !optional && (runnable || pseudo)) ?? false;
  movement.active ||= activeNodes.length > 0;
  movement.starting ||= starts;
  movement.stopping ||= stops;
  movement.restarting ||= starts && stops;
}
