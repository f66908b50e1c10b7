import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Graph, Synapse } from '../../../cib/cluster/model/graph.js';
import { interruptionOf, isForLackOfQuorum, needsLostNode, stopsWithoutQuorum } from '../orderings/quorum.js';
import { findStall } from './stall.js';

/**
 * Replaces each input that waits for a lost node by what precedes it, so that the stops for lack of quorum happen, and in
 * their order. Other actions keep their inputs: the end of a group's stop, for example, must not release a start.
 */
export function passOverLostNodes(cluster: Cluster, graph: Graph): void {
  const stalled = stopsWithoutQuorum(cluster) ? findStall(graph)?.actions : undefined;
  if (!stalled) return;
  const synapses = new Map(graph.synapses.map((synapse) => [synapse.action, synapse]));
  const replacementOf = (input: Action): readonly Action[] | undefined => {
    if (!synapses.has(input)) return needsLostNode(input) ? predecessorsOf(input) : undefined;
    const onlyMarksProgress = (input.pseudo || input.task === 'notify') && !interruptionOf(input);
    return onlyMarksProgress && stalled.has(input) ? synapses.get(input)?.inputs : undefined;
  };
  // It grows by the stops that must precede these.
  const required = new Set([...stalled].filter(isForLackOfQuorum));
  for (const action of required) {
    const { id, priority, inputs: former } = synapses.get(action) as Synapse;
    const reached = new Set(former);
    const inputs: Action[] = [];
    for (const input of reached) {
      const replacement = replacementOf(input);
      if (replacement) for (const earlier of replacement) reached.add(earlier);
      else if (input !== action) inputs.push(input);
    }
    graph.synapses[id] = { id, priority, action, inputs };
    for (const input of inputs) if (stalled.has(input) && interruptionOf(input)) required.add(input);
  }
}

/** The inputs that an action outside the graph would have. */
const predecessorsOf = ({ before }: Action): Action[] =>
  before
    .filter(({ action, flags }) => flags !== OrderingFlag.none && (action.inGraph || isPassedOver(action)))
    .map(({ action }) => action);

const isPassedOver = (action: Action): boolean => !action.optional && needsLostNode(action);
