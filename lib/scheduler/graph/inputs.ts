/** Changes the inputs of an action in a finished graph, and its orderings with them. */
import { type Action, OrderingFlag } from '../../../cib/cluster/model/action.js';
import type { Synapse } from '../../../cib/cluster/model/graph.js';
import { orderActions } from '../orderings/order.js';

/** Returns all inputs of the action. */
export function addInputs(synapses: Synapse[], synapse: Synapse, added: ReadonlySet<Action>): readonly Action[] {
  const { action } = synapse;
  for (const input of added) orderActions(input, action, OrderingFlag.ordered);
  for (const relation of action.before) relation.inGraph ||= added.has(relation.action);
  const inputs = [...new Set([...synapse.inputs, ...added])];
  synapses[synapse.id] = { ...synapse, inputs };
  return inputs;
}

export function dropInputs(synapses: Synapse[], { id }: Synapse, isDropped: (input: Action) => boolean): void {
  const synapse = synapses[id] as Synapse;
  for (const relation of synapse.action.before) if (isDropped(relation.action)) relation.inGraph = false;
  synapses[id] = { ...synapse, inputs: synapse.inputs.filter((input) => !isDropped(input)) };
}
