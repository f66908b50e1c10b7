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

/** What the instances of a whole do between them. */
interface WholeActions {
  readonly start: Action;
  readonly started: Action;
  readonly stop: Action;
  readonly stopped: Action;
}

/** Make the actions of instances, and those of the clone (or bundle) as a whole that they are ordered by. */
export function createInstanceActions(whole: Resource, instances: readonly Resource[]): WholeActions {
  const movement: InstanceMovement = { starting: false, stopping: false, restarting: false, active: false };
  for (const instance of instances) {
    kindOf(instance).createActions(instance);
    watch(instance, movement);
  }
  const { starting, stopping, restarting, active } = movement;
  const start = resourcePseudoAction(whole, 'start', !starting, true);
  const started = resourcePseudoAction(whole, 'running', !starting, false);
  started.priority = INFINITY_SCORE;
  if (active || starting) started.runnable = true;
  const stop = resourcePseudoAction(whole, 'stop', !stopping, true);
  const stopped = resourcePseudoAction(whole, 'stopped', !stopping, true);
  stopped.priority = INFINITY_SCORE;
  if (!restarting) stop.migratable = true;
  return { start, started, stop, stopped };
}

function watch(resource: Resource, movement: InstanceMovement): void {
  if (!isPrimitive(resource)) {
    for (const child of resource.children) watch(child, movement);
    return;
  }
  const { actionsByTask, activeNodes } = resource;
  const starts = actionsByTask.get('start')?.some(({ optional, runnable }) => !optional && runnable) ?? false;
  // A stop that fencing implies is one, too
  const stops =
    actionsByTask.get('stop')?.some(({ optional, runnable, pseudo }) => !optional && (runnable || pseudo)) ?? false;
  movement.active ||= activeNodes.length > 0;
  movement.starting ||= starts;
  movement.stopping ||= stops;
  movement.restarting ||= starts && stops;
}
