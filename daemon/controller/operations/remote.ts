import { Exit } from '../../../cib/cluster/history/operation.js';
import type { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import type { Emit } from '../effects.js';
import type { Answer, OperationEvent } from './effects.js';
import { OperationEffects } from './local.js';
import { NodeOperations } from './operations.js';

/** The remote nodes that this node is connected to: their resources are looked after as its own are. */
export class RemoteNodes {
  private readonly byName = new Map<string, OperationEffects>();

  constructor(
    private readonly time: () => number,
    private readonly emit: Emit,
    private readonly answer: (answer: Answer) => void,
    private readonly nextWrite: () => number,
  ) {}

  step(node: string, event: OperationEvent): void {
    let effects = this.byName.get(node);
    if (!effects) {
      const operations = new NodeOperations({ id: node, name: node }, true, this.time);
      this.byName.set(node, (effects = new OperationEffects(operations, this.emit, this.answer, this.nextWrite)));
    }
    effects.step(event);
  }

  written(id: number, error: CibError | undefined): boolean {
    return [...this.byName.values()].some((effects) => effects.written(id, error));
  }

  /** What was done on them since they are connected here: a `node_state` for each. */
  histories(): Element[] {
    return [...this.byName.values()].map(({ operations }) => operations.history());
  }

  /** A connection is a resource of this node: that it has started, or stopped, says the same of the remote node. */
  watch(event: OperationEvent): void {
    if (event.kind !== 'ended' || event.result.status !== 'done' || event.result.exitStatus !== Exit.ok) return;
    const { resource, agent, action } = event.result.request;
    if (agent.provider !== 'pacemaker' || agent.type !== 'remote') return;
    if (action !== 'start' && action !== 'migrate_from' && action !== 'stop') return;
    // It may have been connected to another node meanwhile: what is known here is old.
    this.byName.delete(resource);
    const isUp = action !== 'stop';
    if (action === 'start') this.emit({ kind: 'forget-attributes', node: resource });
    const input = new Element('node_state', {
      remote_node: 'true',
      id: resource,
      uname: resource,
      in_ccm: String(isUp),
      'crm-debug-origin': isUp ? 'remote_node_up' : 'remote_node_down',
      ...(isUp && { node_fenced: '0' }),
    });
    this.emit({
      kind: 'write',
      request: { operation: 'modify', section: 'status', input, options: { canCreate: true } },
    });
  }

  /** A remote node wants to stop: the scheduler empties a node that has this attribute, and then disconnects it. */
  leave(node: string): void {
    this.emit({ kind: 'attributes', updates: [{ name: 'shutdown', value: String(this.time()), node, remote: true }] });
  }
}
