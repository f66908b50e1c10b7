import { Exit } from '../../../cib/cluster/history/operation.js';
import type { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { type ActionResult, isRemoteNode } from '../../clients/executor/executor.js';
import type { Emit } from '../effects.js';
import { remoteState } from '../nodes.js';
import type { ControllerOptions } from '../options.js';
import type { GraphAction } from '../transition/graph.js';
import { NO_COORDINATOR, writeKey } from '../transition/key.js';
import type { Answer, OperationEvent } from './effects.js';
import { removeHistory } from './history.js';
import { OperationEffects } from './local.js';
import { NodeOperations } from './operations.js';

interface RemoteHost {
  readonly options: ControllerOptions;
  readonly emit: Emit;
  /** Something happens to a resource of this node. */
  operate(event: OperationEvent): void;
}

/** A connection that this node has, or is making. */
interface RemoteConnection {
  readonly start: GraphAction;
  /** What its monitor has told last, if that was that all is well. */
  health?: ActionResult | undefined;
  /** Another node takes it over: its end here is not that of the remote node. */
  isHandedOver?: boolean;
}

const isOpening = (task: string): boolean => task === 'start' || task === 'migrate_from';

/** The remote nodes that this node is connected to: their resources are looked after as its own are. */
export class RemoteNodes {
  private readonly byName = new Map<string, OperationEffects>();
  private readonly connections = new Map<string, RemoteConnection>();
  private readonly inMaintenance = new Set<string>();

  constructor(
    private readonly host: RemoteHost,
    private readonly time: () => number,
    private readonly answer: (answer: Answer) => void,
    private readonly nextWrite: () => number,
  ) {}

  step(node: string, event: OperationEvent): void {
    let effects = this.byName.get(node);
    if (!effects) {
      const operations = new NodeOperations({ id: node, name: node }, true, this.time);
      this.byName.set(node, (effects = new OperationEffects(operations, this.host.emit, this.answer, this.nextWrite)));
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

  /** A connection is a resource of this node: what becomes of it says the same of the remote node. */
  watch(event: OperationEvent): void {
    if (event.kind === 'ended' && isRemoteNode(event.result.request.agent)) this.takeResult(event.result);
    if (event.kind !== 'asked') return;
    const { resource, task } = event.action;
    if (resource && isRemoteNode(resource.agent) && isOpening(task))
      this.connections.set(resource.id, { start: event.action });
  }

  private takeResult(result: ActionResult): void {
    const { resource: node, action, interval } = result.request;
    const connection = this.connections.get(node);
    const isWell = result.status === 'done' && result.exitStatus === Exit.ok;
    if (interval > 0) {
      if (connection) connection.health = isWell ? result : undefined;
      if (!isWell && result.status !== 'cancelled') this.step(node, { kind: 'disconnected' });
    }
    if (!isWell) return;
    if (action === 'migrate_to' && connection) connection.isHandedOver = true;
    else if (action === 'start') this.arrive(node);
    else if (action === 'stop') {
      if (!connection?.isHandedOver) this.tellPresence(node, false);
      this.connections.delete(node);
    }
    // It may have been connected to another node meanwhile: what is known here is old.
    if (isOpening(action) || action === 'stop') this.byName.delete(node);
  }

  /** Nobody knows what has happened there without a connection: its resources are probed, and monitored, anew. */
  private arrive(node: string): void {
    for (const request of removeHistory(node, this.host.options.keepsLocks)) this.host.emit({ kind: 'write', request });
    this.tellPresence(node, true);
  }

  /** Its attributes go either way: with `shutdown` among them it would never be connected again. */
  private tellPresence(node: string, isUp: boolean): void {
    this.host.emit({ kind: 'forget-attributes', node });
    const request = remoteState(node, {
      in_ccm: String(isUp),
      'crm-debug-origin': isUp ? 'remote_node_up' : 'remote_node_down',
      ...(isUp && { node_fenced: '0' }),
    });
    this.host.emit({ kind: 'write', request });
  }

  /** A node without power does not close its connection, and the next monitor may be a long way off. */
  fenced(node: string): void {
    const health = this.connections.get(node)?.health;
    if (!health) return;
    const failure = { exitStatus: Exit.error, exitReason: 'Remote node was fenced', changedAt: this.time() };
    this.host.operate({ kind: 'ended', result: { ...health, ...failure, status: 'error' } });
  }

  maintain(node: string, isOn: boolean): void {
    if (isOn) this.inMaintenance.add(node);
    else this.inMaintenance.delete(node);
  }

  /**
   * A remote node wants to stop: the scheduler empties a node that has the attribute `shutdown`, and then
   * disconnects it. In maintenance it would do neither: then the node is let go with all that runs there.
   */
  leave(node: string): void {
    const start = this.connections.get(node)?.start;
    if (start && this.inMaintenance.has(node)) {
      const key = writeKey({ action: start.id, transition: -1, expected: Exit.ok, coordinator: NO_COORDINATOR });
      this.host.operate({ kind: 'asked', action: { ...start, task: 'stop' }, key });
      return;
    }
    this.host.emit({
      kind: 'attributes',
      updates: [{ name: 'shutdown', value: String(this.time()), node, remote: true }],
    });
  }
}
