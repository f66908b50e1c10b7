import { within } from '../../../../cib/cluster/model/relations.js';
import type { Difference } from '../../../simulation/causes/difference.js';
import type { DecisionChange } from '../replay/replays.js';
import { extend, extendByFault, origin, type Trace } from './trace.js';

/** Extends a trace if a probe found the resource active on several nodes. */
export function withSecondCopy(trace: Trace, difference: Difference, { decision, transition }: DecisionChange): Trace {
  if (difference.kind !== 'progress' || !difference.operations.some(({ action }) => action === 'monitor')) return trace;
  const { resource } = difference;
  const found = decision.cluster.resources.flatMap((top) => [...within(top)]).find(({ id }) => id === resource);
  const nodes = found?.activeNodes.map(({ name }) => name).sort() ?? [];
  if (nodes.length < 2) return trace;
  const text = `${resource} was found active on ${nodes.length} nodes: ${nodes.join(', ')}`;
  const fault = origin('failure', transition.at, text, { resource });
  if (trace.cause.kind === 'unknown') return fault;
  if (trace.cause.kind !== 'cleanup') return extendByFault(trace, text);
  // The refresh only revealed the fault.
  return extend(fault, `the probes followed a refresh of ${resource}`);
}
