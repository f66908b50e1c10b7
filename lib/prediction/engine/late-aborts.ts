/**
 * An agent that writes an attribute can take as long as many others in a row. Its abort then falls deep into the
 * transition, where other resources have stopped and lost their stickiness. Random timings seldom reach that far.
 */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';
import { isPrimitive } from '../../../cib/cluster/model/relations.js';
import { execute } from '../../simulation/execute.js';
import { type AgentModel, maySetScore, ROLE_TASKS, STEP_DURATION, USUAL_AGENTS } from './agent-model.js';
import { abortsTransition } from './idle.js';

const MAX_MODELS = 8;

/** The number of starts, stops and role changes in the graph's longest chain. */
function depthOf(graph: Graph): number {
  const depths = new Map<Action, number>();
  let deepest = 0;
  execute(graph, ({ action, inputs }) => {
    const before = inputs.reduce((most, input) => Math.max(most, depths.get(input) ?? 0), 0);
    const depth = !action.pseudo && ROLE_TASKS.includes(action.task) ? before + 1 : before;
    depths.set(action, depth);
    deepest = Math.max(deepest, depth);
    return 'done';
  });
  return deepest;
}

function mayAbort(action: Action): boolean {
  const { resource, task } = action;
  return maySetScore(action) || (isPrimitive(resource) && abortsTransition({ primitive: resource, task }));
}

/** The other actions that begin in the given step still complete. */
const abortingIn = (step: number): AgentModel => ({
  keepsScores: false,
  durationOf: (action) => (mayAbort(action) ? (step - 0.5) * STEP_DURATION : USUAL_AGENTS.durationOf(action)),
});

/** Models that spread the abort evenly over the graph, between its usual place in the second step and the last step. */
export function lateAborts(graph: Graph | undefined): AgentModel[] {
  const steps = graph ? depthOf(graph) - 3 : 0;
  const count = Math.min(MAX_MODELS, steps);
  return Array.from({ length: count }, (_, at) => abortingIn(2 + Math.round(((at + 1) * steps) / count)));
}
