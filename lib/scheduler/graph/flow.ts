/** Walks in a finished graph. */
import { type Action, changesRole } from '../../../cib/cluster/model/action.js';
import type { Synapse } from '../../../cib/cluster/model/graph.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { bundleOf, isClone, isPrimitive, outermost } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { activates, interrupts, withAnnouncement } from './deferral.js';

export const changesPrimitive = ({ task, resource }: Action): boolean => changesRole(task) && isPrimitive(resource);

export class Flow {
  readonly actions: readonly Action[];
  private readonly inputs: ReadonlyMap<Action, readonly Action[]>;
  private readonly outputs = new Map<Action, Action[]>();
  /** What `preparationsOf` has visited, for each node that it was limited to. */
  private readonly prepared = new Map<Node | undefined, Set<Action>>();

  constructor(synapses: readonly Synapse[]) {
    this.actions = synapses.map(({ action }) => action);
    this.inputs = new Map(synapses.map(({ action, inputs }) => [action, inputs]));
    for (const { action, inputs } of synapses)
      for (const input of inputs) if (!this.outputs.get(input)?.push(action)) this.outputs.set(input, [action]);
  }

  has(action: Action): boolean {
    return this.inputs.has(action);
  }

  before(action: Action): readonly Action[] {
    return this.inputs.get(action) ?? [];
  }

  after(action: Action): readonly Action[] {
    return this.outputs.get(action) ?? [];
  }

  /**
   * What has no purpose without a change of a resource: its announcement, the cancellation of a monitor, and the
   * interruptions that make way for it. What an earlier call has returned may be left out.
   * @param urgent the interruptions that have a cause of their own
   */
  preparationsOf(change: Action, urgent: ReadonlySet<Action>): Action[] {
    if (!changesPrimitive(change)) return [];
    const found = withAnnouncement(change).slice(1);
    // An order follows the beginning of a bundle's promotion, and would restart its dependants in every transition.
    if (change.task === 'promote')
      found.push(...(bundleOf(change.resource as Resource)?.actionsByTask.get('promote') ?? []));
    // Way has been made for a start that has begun.
    const unvisited = change.onlyBegun && activates(change) ? [] : [change];
    // The stops on other nodes have causes of their own, or prepare their own starts.
    const node = interrupts(change) && isClone(outermost(change.resource as Resource)) ? change.node : undefined;
    const prepared = this.prepared.get(node) ?? new Set();
    this.prepared.set(node, prepared);
    for (const action of unvisited)
      for (const input of this.before(action)) {
        if (prepared.has(input) || (node && interrupts(input) && input.node !== node)) continue;
        prepared.add(input);
        if (input.task === 'cancel' || (interrupts(input) && !urgent.has(input))) found.push(input);
        else if (input.pseudo || input.task === 'notify' || input.task === 'migrate_from') unvisited.push(input);
      }
    return found.filter((action) => this.has(action));
  }
}
