import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph } from '../../../cib/cluster/model/graph.js';

/** The part of a transition that waits for ever, even if every action succeeds. */
export interface Stall {
  readonly actions: ReadonlySet<Action>;
  readonly text: string;
}

const MAX_NAMED_ACTIONS = 8;

const stalls = new WeakMap<Graph, Stall | undefined>();

/** @returns undefined if the cluster's transition can complete, or there is none */
export function stallOf({ graph }: Cluster): Stall | undefined {
  if (!graph) return undefined;
  if (!stalls.has(graph)) stalls.set(graph, findStall(graph));
  return stalls.get(graph);
}

/** The ids of the resources that have an action which waits for ever. */
export const stalledResources = (cluster: Cluster): ReadonlySet<string> =>
  new Set([...(stallOf(cluster)?.actions ?? [])].flatMap(({ resource }) => resource?.id ?? []));

export function findStall({ synapses }: Graph): Stall | undefined {
  const waiting = new Map(synapses.map(({ action, inputs }) => [action, inputs.length]));
  const dependants = new Map<number, Action[]>();
  for (const { action, inputs } of synapses) {
    for (const { id } of inputs) {
      if (!dependants.get(id)?.push(action)) dependants.set(id, [action]);
    }
  }
  const ready = synapses.flatMap(({ action, inputs }) => (inputs.length === 0 ? [action] : []));
  for (const action of ready) {
    waiting.delete(action);
    for (const next of dependants.get(action.id) ?? []) {
      const left = (waiting.get(next) as number) - 1;
      waiting.set(next, left);
      if (left === 0) ready.push(next);
    }
  }
  if (waiting.size === 0) return undefined;
  const actions = new Set(waiting.keys());
  return { actions, text: `the transition cannot complete: ${namesOf([...actions])} would wait for ever` };
}

function namesOf(actions: readonly Action[]): string {
  const real = actions.filter(({ pseudo, task }) => !pseudo && task !== 'monitor' && task !== 'notify');
  const names = (real.length > 0 ? real : actions).map(({ task, resource, node }) =>
    [task, resource?.id ?? node?.name].filter(Boolean).join(' '),
  );
  const more = names.length - MAX_NAMED_ACTIONS;
  return names.slice(0, MAX_NAMED_ACTIONS).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
