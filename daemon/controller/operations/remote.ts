import { Exit } from '../../../cib/cluster/history/operation.js';
import { isProbe } from '../../../cib/cluster/operations/key.js';
import type { Request } from '../../../cib/operations/request.js';
import {
  type ActionResult,
  ConnectionOutput,
  isRemoteNode,
  REMOTE_CONNECTION_LOST,
} from '../../../lib/clients/executor/executor.js';
import type { Emit } from '../effects.js';
import type { ControllerOptions } from '../options.js';
import type { GraphAction } from '../transition/graph.js';
import { NO_TERM, writeKey } from '../transition/key.js';
import { addHistory, remoteState, removeHistory, replaceHistory } from './cib-requests.js';
import type { OperationEvent, UnrecordedResult } from './effects.js';
import { NodeOperations } from './operations.js';
import { OperationSequencer, type WriteContext } from './sequencer.js';

interface RemoteHost {
  readonly options: ControllerOptions;
  readonly emit: Emit;
  /** The cluster node's own resources, which include the connections. */
  readonly local: Pick<OperationSequencer, 'step'>;
}

/** A connection that this node has, or is making. */
interface RemoteConnection {
  /** The action that opens the connection, or the probe that may find it open. */
  readonly start: GraphAction;
  /**
   * `handed over`: the connection is migrating to another node, so stopping it here does not take the remote node down.
   * `detached`: the remote node has left or was lost in maintenance mode, which is not a failure.
   */
  state: 'probing' | 'opening' | 'up' | 'failed' | 'handed over' | 'detached';
  /** By interval, the last result of each running monitor, unless one has failed. */
  readonly monitors: Map<number, ActionResult>;
  /** The last task that the DC requested for the connection resource. */
  lastOrder?: string;
  /** The connection was live-migrated here, so the earlier history is only in the CIB. */
  isInherited?: boolean;
  /** The remote node has asked to shut down. */
  isLeaving?: boolean;
}

const isOpening = (task: string): boolean => task === 'start' || task === 'migrate_from';

function markFailed(connection: RemoteConnection | undefined): void {
  if (connection && connection.state !== 'handed over') connection.state = 'failed';
}

const presence = (node: string, isUp: boolean): Request =>
  remoteState(node, {
    in_ccm: String(isUp),
    'crm-debug-origin': isUp ? 'remote_node_up' : 'remote_node_down',
    ...(isUp && { node_fenced: '0' }),
  });

export function isAboutConnection(event: OperationEvent): boolean {
  if (event.kind === 'ended') return isRemoteNode(event.result.request.agent);
  return event.kind === 'asked' && event.action.resource !== undefined && isRemoteNode(event.action.resource.agent);
}

/** The remote nodes that this node is connected to, and their resources. */
export class RemoteNodes {
  private readonly byName = new Map<string, OperationSequencer>();
  private readonly connections = new Map<string, RemoteConnection>();
  private readonly inMaintenance = new Set<string>();

  constructor(
    private readonly host: RemoteHost,
    private readonly time: () => number,
    private readonly answer: (answer: UnrecordedResult) => void,
    private readonly writes: WriteContext,
  ) {}

  step(node: string, event: OperationEvent): void {
    this.operationsOn(node).step(event);
  }

  private operationsOn(node: string): OperationSequencer {
    let sequencer = this.byName.get(node);
    if (!sequencer) {
      const kind = this.connections.get(node)?.isInherited ? 'inherited' : 'remote';
      const operations = new NodeOperations({ id: node, name: node }, kind, this.time);
      this.byName.set(node, (sequencer = new OperationSequencer(operations, this.host.emit, this.answer, this.writes)));
    }
    return sequencer;
  }

  get nodes(): Iterable<OperationSequencer> {
    return this.byName.values();
  }

  get connected(): string[] {
    return [...this.connections].filter(([, { state }]) => state === 'up').map(([node]) => node);
  }

  /**
   * The quorate partition has connected to this remote node while this node was cut off, and has probed it. If the
   * failure of the former connection came back with this node's history, the healthy remote node would be fenced.
   */
  forgetReplaced(node: string): void {
    if (this.connections.get(node)?.state !== 'failed') return;
    this.connections.delete(node);
    this.byName.delete(node);
    this.host.local.step({ kind: 'forget', resource: node, key: '' });
  }

  /** Without quorum, this node could not know whether another partition has replaced its failed connections. */
  forgetFailed(): void {
    for (const node of [...this.connections.keys()]) this.forgetReplaced(node);
  }

  /** The writes that restore the state and history of the connected nodes. */
  history(): Request[] {
    return [...this.connections].flatMap(([node, connection]) => {
      if (connection.state !== 'up') return [];
      const state = this.operationsOn(node).operations.history.state();
      return [
        presence(node, true),
        ...(connection.isInherited ? [addHistory(state)] : replaceHistory(state, this.host.options.keepsLocks)),
      ];
    });
  }

  /** Transition keys of the results on nodes whose connections have failed. `history` omits those nodes. */
  listOmitted(): string[] {
    return [...this.byName].flatMap(([node, { operations }]) =>
      this.connections.get(node)?.state === 'failed' ? [...operations.history.transitionKeys()] : [],
    );
  }

  /** Handle an event of a connection. It is a local resource whose state determines the remote node's state. */
  stepConnection(event: OperationEvent): void {
    if (event.kind === 'ended') {
      const { resource, interval } = event.result.request;
      if (interval > 0 && this.connections.get(resource)?.state === 'detached') return;
      this.handleResult(event.result);
    } else if (event.kind === 'asked') this.handleOrder(event.action);
    this.host.local.step(event);
  }

  private handleOrder(action: GraphAction): void {
    const node = action.resource?.id ?? '';
    const connection = this.connections.get(node);
    if (connection) connection.lastOrder = action.task;
    if (action.task === 'cancel') connection?.monitors.delete(action.interval);
    if (!connection && isProbe(action.task, action.interval))
      this.connections.set(node, { start: action, state: 'probing', monitors: new Map() });
    if (!isOpening(action.task)) return;
    this.connections.set(node, { start: action, state: 'opening', monitors: new Map() });
    this.host.emit({ kind: 'send', message: { kind: 'remote-state', node, state: 'connecting' } });
  }

  private handleResult(result: ActionResult): void {
    const { resource: node, action, interval } = result.request;
    const connection = this.connections.get(node);
    const succeeded = result.status === 'done' && result.exitStatus === Exit.ok;
    if (connection?.state === 'probing' && isProbe(action, interval)) {
      this.handleProbe(node, connection, succeeded);
      return;
    }
    if (interval > 0) {
      if (succeeded) connection?.monitors.set(interval, result);
      else if (result.status === 'cancelled') connection?.monitors.delete(interval);
      else {
        connection?.monitors.clear();
        markFailed(connection);
        this.step(node, { kind: 'disconnected' });
      }
    }
    if (!succeeded) return;
    // Without a handover, the remote node has either restarted or lost its former host, and so has no monitors.
    const isInherited = action === 'migrate_from' && result.output === ConnectionOutput.handedOver;
    if (connection && isOpening(action)) Object.assign(connection, { state: 'up', isInherited });
    if (action === 'migrate_to' && connection) connection.state = 'handed over';
    else if (isOpening(action) && !isInherited) this.markNodeUp(node, result.output === ConnectionOutput.resumed);
    else if (action === 'stop') {
      const container = connection?.isLeaving && connection.start.parameters['CRM_meta_container'];
      if (container) this.host.local.step({ kind: 'guest-exited', container });
      if (connection?.state !== 'handed over') this.markNodeDown(node);
      this.connections.delete(node);
    }
    // Another node may have hosted the connection meanwhile, so the local history is outdated.
    if (isOpening(action) || action === 'stop') this.byName.delete(node);
  }

  /** A connection survives a controller restart, but the results that arrived over it meanwhile are lost. */
  private handleProbe(node: string, connection: RemoteConnection, isFound: boolean): void {
    if (!isFound) {
      this.connections.delete(node);
      return;
    }
    connection.state = 'up';
    this.byName.delete(node);
    this.markNodeUp(node, true);
  }

  /**
   * Record a remote node as up. Its history is erased to force probes, since its resources may have changed state while
   * it was disconnected.
   * @param isResumed its daemon has kept running, so its attributes, such as promotion scores, are still valid
   */
  private markNodeUp(node: string, isResumed: boolean): void {
    for (const request of removeHistory(node, this.host.options.keepsLocks)) this.host.emit({ kind: 'write', request });
    if (!isResumed) this.host.emit({ kind: 'forget-attributes', node });
    this.host.emit({ kind: 'list-unreported', node });
    this.announcePresence(node, true, !isResumed);
  }

  /** Deletes the node's attributes: with `shutdown` set, it would never be connected again. */
  private markNodeDown(node: string): void {
    this.host.emit({ kind: 'forget-attributes', node });
    this.announcePresence(node, false);
  }

  private announcePresence(node: string, isUp: boolean, hasRestarted = false): void {
    this.host.emit({ kind: 'write', request: presence(node, isUp) });
    const state = isUp ? 'member' : 'lost';
    this.host.emit({
      kind: 'send',
      message: { kind: 'remote-state', node, state, ...(hasRestarted && { hasRestarted }) },
    });
  }

  /** Fail the actions in flight on a lost connection, unless a recurring monitor is about to report the loss. */
  lose(node: string): void {
    const connection = this.connections.get(node);
    // The DC cancels all monitors for maintenance mode, which may have begun before this controller started.
    const isUnmonitored = connection?.lastOrder === 'cancel' && connection.monitors.size === 0;
    if (connection?.state === 'up' && (this.inMaintenance.has(node) || isUnmonitored)) {
      this.step(node, { kind: 'disconnected' });
      this.detach(connection);
    }
    if (connection?.monitors.size) return;
    this.step(node, { kind: 'disconnected' });
    // The connection's first monitor may be ordered after actions that now fail, so nothing else would report the loss.
    const resource = connection?.start.resource;
    if (!resource || connection.state !== 'up' || connection.lastOrder !== undefined) return;
    markFailed(connection);
    this.host.local.step({ kind: 'fail', resource: node, agent: resource.agent, reason: REMOTE_CONNECTION_LOST });
  }

  /** Record the connection as stopped. After the maintenance, the scheduler connects again and probes. */
  private detach(connection: RemoteConnection): void {
    const { start } = connection;
    const key = writeKey({ action: start.id, transition: -1, expected: Exit.ok, term: NO_TERM });
    connection.state = 'detached';
    this.stepConnection({ kind: 'asked', action: { ...start, task: 'stop' }, key });
  }

  /**
   * Fail a fenced node's connection now. A powered-off node does not close it, and the next monitor may be much later.
   */
  fenced(node: string): void {
    const connection = this.connections.get(node);
    if (!connection) return;
    const [health] = connection.monitors.values();
    markFailed(connection);
    if (!health) return;
    const failure = { exitStatus: Exit.error, exitReason: 'Remote node was fenced', changedAt: this.time() };
    this.stepConnection({ kind: 'ended', result: { ...health, ...failure, status: 'error' } });
  }

  setMaintenance(node: string, isOn: boolean): void {
    if (isOn) this.inMaintenance.add(node);
    else this.inMaintenance.delete(node);
    // The node's shutdown request may have arrived before the transition that puts it in maintenance mode.
    if (isOn && this.connections.get(node)?.isLeaving) this.leave(node);
  }

  /**
   * A remote node requests its shutdown. The scheduler drains and disconnects a node that has the `shutdown` attribute.
   * In maintenance mode it would do neither, so the node is disconnected with its resources running.
   */
  leave(node: string): void {
    const connection = this.connections.get(node);
    if (connection) connection.isLeaving = true;
    if (connection && this.inMaintenance.has(node)) {
      this.detach(connection);
      return;
    }
    this.host.emit({
      kind: 'attributes',
      updates: [{ name: 'shutdown', value: String(this.time()), node, remote: true }],
    });
  }
}
