import { CibError } from '../../cib/result/error.js';
import { type Execution, failureOf, type RunningOperation } from '../../lib/agents/execute.js';
import type { ActionResult, QueuedAction, ResourceAction } from '../../lib/clients/executor/executor.js';
import { ConnectionOutput, REMOTE_CONNECTION_LOST } from '../../lib/clients/executor/executor.js';
import { endpointOf, REMOTE_PORT, type RemoteExecutor } from '../../lib/clients/executor/remote.js';
import type { Clock } from '../../lib/os/time/clock.js';

/** The delay between connection attempts. The node may still be booting. */
const RETRY_INTERVAL_MS = 1000;
const OK: Execution = { status: 'done', exit: 0 };
const RESUMED: Execution = { ...OK, stdout: ConnectionOutput.resumed };
const HANDED_OVER: Execution = { ...OK, stdout: ConnectionOutput.handedOver };

/** A running action on a connection. */
interface Attempt {
  isOver: boolean;
  /** The exit reason if the action times out. */
  timeoutReason: string;
}

export interface RemoteNodesOptions {
  readonly clock: Clock;
  /** For connections without a `port` parameter. */
  readonly defaultPort?: number;
  /** @throws CibError */
  readonly connect: (host: string, port: number, name: string) => Promise<RemoteExecutor>;
  /** A connection has ended without a stop. */
  readonly lost: (node: string) => void;
  /** Receives the result of a forwarded action. */
  readonly ended: (result: ActionResult) => void;
  readonly queued?: (action: QueuedAction) => void;
  /** A remote node has requested its shutdown. */
  readonly leaving: (node: string) => void;
}

/** Connections to remote nodes, as resources (`ocf:pacemaker:remote`). Each has the name of its node. */
export class RemoteNodes {
  private readonly connected = new Map<string, RemoteExecutor>();
  /** Nodes whose connection closed without a stop action. */
  private readonly lost = new Set<string>();
  /** Resources whose stop is running on this node. */
  private readonly stopping = new Set<string>();

  constructor(private readonly options: RemoteNodesOptions) {}

  /** @throws CibError `ENOTCONN` if there is no connection */
  executorOf(node: string): RemoteExecutor {
    const executor = this.connected.get(node);
    if (!executor) throw new CibError('ENOTCONN', `no connection to remote node ${node}`);
    return executor;
  }

  start(action: ResourceAction): RunningOperation {
    const { resource: node, timeout } = action;
    const attempt: Attempt = { isOver: false, timeoutReason: `Timed out waiting for remote node ${node}` };
    let kill = () => {};
    const ended = new Promise<Execution>((resolve) => {
      const end = (execution: Execution) => {
        attempt.isOver = true;
        cancelTimeout();
        resolve(execution);
      };
      const cancelTimeout = this.options.clock.after(timeout, () => {
        this.abandon(node);
        end({ status: 'timeout', exit: 1, reason: attempt.timeoutReason });
      });
      kill = () => end({ status: 'cancelled', exit: 0 });
      void this.perform(action, attempt).catch(failureOf).then(end);
    });
    return { ended, kill };
  }

  /** Tracks the stop of an ordinary resource, which may be the container or virtual machine of a guest node. */
  watchContainer({ resource, action }: ResourceAction, running: RunningOperation): RunningOperation {
    if (action === 'stop') {
      this.stopping.add(resource);
      const ended = () => this.stopping.delete(resource);
      running.ended.then(ended, ended);
    }
    return running;
  }

  /** Breaks connections as a network failure would. */
  disconnect(isAffected: (node: string) => boolean): void {
    for (const [node, executor] of this.connected) if (isAffected(node)) executor.close();
  }

  close(): void {
    for (const executor of this.connected.values()) executor.close();
  }

  private async perform(action: ResourceAction, attempt: Attempt): Promise<Execution> {
    const { resource: node, interval } = action;
    switch (action.action) {
      case 'start':
      case 'migrate_from':
        return this.open(action, attempt);
      case 'stop':
        this.lost.delete(node);
        this.connected.get(node)?.close();
        this.connected.delete(node);
        return OK;
      case 'monitor':
        if (!this.connected.has(node) && (interval === 0 || !this.lost.has(node))) return { status: 'done', exit: 7 };
        try {
          await this.executorOf(node).ping();
          return OK;
        } catch (error) {
          if (!(error instanceof CibError)) throw error;
          return { status: 'error', exit: 1, reason: REMOTE_CONNECTION_LOST };
        }
      default:
        // The migration target opens its own connection, and new parameters apply at the next start.
        return /^(?:migrate_to|reload|reload-agent)$/.test(action.action) ? OK : { status: 'error', exit: 3 };
    }
  }

  /** Retries until the timeout, also after a failed handshake: a container's port is open before its daemon runs. */
  private async open({ resource: node, action, parameters }: ResourceAction, attempt: Attempt): Promise<Execution> {
    const { defaultPort = REMOTE_PORT } = this.options;
    const { host, port } = endpointOf(node, parameters, defaultPort);
    while (!attempt.isOver && !this.connected.has(node)) {
      try {
        const executor = await this.options.connect(host, port, node);
        if (attempt.isOver) executor.close();
        else this.register(node, executor, parameters['CRM_meta_container']);
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        attempt.timeoutReason = error.message;
        await new Promise<void>((resolve) => this.options.clock.after(RETRY_INTERVAL_MS, resolve));
      }
    }
    const { isResumed, isHandover = isResumed } = this.connected.get(node) ?? {};
    if (action === 'migrate_from' && isHandover) return HANDED_OVER;
    return isResumed ? RESUMED : OK;
  }

  /** Closes the connection to an unresponsive node. */
  private abandon(node: string): void {
    this.connected.get(node)?.close();
    if (this.connected.delete(node)) this.lost.add(node);
  }

  private register(node: string, executor: RemoteExecutor, container: string | undefined): void {
    const { ended, leaving, lost } = this.options;
    this.connected.set(node, executor);
    this.lost.delete(node);
    executor.onResult((result) => ended({ ...result, request: { ...result.request, node } }));
    executor.onQueued((action) => this.options.queued?.(action));
    executor.onShutdown(() => {
      // If the guest's container is being stopped, disconnect at once. Otherwise the guest would wait for a transition
      // that cannot begin until that stop has ended.
      if (container !== undefined && this.stopping.has(container)) executor.close();
      else leaving(node);
    });
    executor.onClosed(() => {
      if (this.connected.get(node) !== executor) return;
      this.connected.delete(node);
      this.lost.add(node);
      lost(node);
    });
  }
}
