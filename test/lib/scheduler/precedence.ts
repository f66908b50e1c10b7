/** What must follow an action, read from an uninterrupted transition. It shares no code with the planning. */
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Synapse } from '../../../cib/cluster/model/graph.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';

export const topOf = (resource: Resource): Resource => (resource.parent ? topOf(resource.parent) : resource);

const interleaves = ({ kind, meta }: Resource): boolean =>
  kind === 'clone' && /^(?:true|yes|on|1)$/i.test(meta.get('interleave') ?? '');

/** Whether an action needs only its own node's instance of the clone whose action precedes it. */
function needsOwnInstance(first: Action, then: Action): boolean {
  const clone = first.resource && topOf(first.resource);
  const other = then.resource && topOf(then.resource);
  if (clone?.kind !== 'clone' || !other) return false;
  if (other === clone) return first.task === 'start' && then.task === 'promote' && !clone.notify;
  if (other.kind === 'clone') return interleaves(/stop|demote/.test(then.task) ? clone : other);
  return clone.withThisColocations.some(({ dependent, score }) => topOf(dependent) === other && score >= 1_000_000);
}

export class Precedence {
  private readonly outputs = new Map<Action, Action[]>();

  constructor(synapses: readonly Synapse[]) {
    for (const { action } of synapses) this.outputs.set(action, []);
    for (const { action, inputs } of synapses) for (const input of inputs) this.outputs.get(input)?.push(action);
  }

  /** These actions, and all that the graph puts after them. */
  withFollowers(first: readonly Action[]): Set<Action> {
    const found = new Set(first);
    for (const each of found) for (const next of this.outputs.get(each) ?? []) found.add(next);
    return found;
  }

  /** The same, without what follows only another node's instance of a clone. */
  withDependants(first: readonly Action[]): Set<Action> {
    const found = new Set(first);
    for (const origin of found) {
      const passed = new Set([origin]);
      for (const each of passed)
        for (const next of this.outputs.get(each) ?? []) {
          const isLocal = needsOwnInstance(origin, next);
          // Beyond the end of another resource's action, only the actions of that resource count.
          if (next.pseudo && !(isLocal && /^(?:running|stopped|promoted|demoted)$/.test(next.task))) passed.add(next);
          if (!next.pseudo && (!isLocal || next.node === origin.node)) found.add(next);
        }
    }
    return found;
  }
}
