import type { LogLevel } from '../host/logging/log.js';
import type { ControllerMessage } from './effects.js';
import type { CoordinatorHost } from './host.js';
import type { NodeOperations } from './operations/operations.js';

interface DepartureHost
  extends Pick<CoordinatorHost, 'nodes' | 'self' | 'options' | 'emit' | 'enter' | 'time' | 'isQuorate'> {
  readonly operations: NodeOperations;
  /** This node's part in the cluster; undefined while it has none. */
  role(): 'coordinator' | 'follower' | undefined;
}

/** How a node leaves the cluster: it asks the coordinator, has its resources moved away, and is told to stop. */
export class Departure {
  isLeaving = false;
  /** When this node stops whether it is ready or not, on the monotonic clock. */
  deadline: number | undefined;
  private isStopping = false;

  constructor(private readonly host: DepartureHost) {}

  private log(level: LogLevel, text: string): void {
    this.host.emit({ kind: 'log', level, text });
  }

  private send(message: ControllerMessage): void {
    this.host.emit({ kind: 'send', message });
  }

  begin(now: number): void {
    if (this.isLeaving) return;
    const { operations, options } = this.host;
    this.isLeaving = true;
    operations.isStopping = true;
    this.log('notice', `Shutting down cluster resource manager | limit=${options.shutdownPatience}ms`);
    this.deadline = now + options.shutdownPatience;
    this.ask();
  }

  /** If this node is leaving, tell the coordinator: it may be another one by now, or not have heard. */
  ask(): void {
    if (!this.isLeaving) return;
    const { operations, self } = this.host;
    const role = this.host.role();
    // Without a quorum the CIB of a new cluster does not know its nodes, and the scheduler lets none of them go.
    if (role === 'coordinator' && (this.host.isQuorate() || operations.hasHistory)) this.letGo(self.id);
    else if (role === 'follower') this.send({ kind: 'leave' });
    // Resources may run here: who is elected is asked.
    else if (!operations.hasHistory) this.stop();
  }

  /** For the coordinator: the scheduler empties a node that has this attribute, and then has it stop. */
  letGo(id: number): void {
    const node = this.host.nodes.get(id)?.name;
    if (node === undefined) return;
    this.log('info', `Creating shutdown request for ${node}`);
    this.host.emit({ kind: 'attributes', updates: [{ name: 'shutdown', value: String(this.host.time()), node }] });
  }

  /** Nothing keeps this node in the cluster any more. */
  stop(): void {
    if (this.isStopping) return;
    this.isStopping = true;
    if (this.host.role() === 'coordinator') this.send({ kind: 'stop', node: this.host.self.id });
    this.host.enter('S_STOPPING', 'I_STOP');
    this.exitIfQuiet();
  }

  /** A node that stops waits for the actions that it has begun. */
  exitIfQuiet(): void {
    if (!this.isStopping || !this.host.operations.isQuiet) return;
    this.log('notice', 'Shutdown complete');
    this.host.emit({ kind: 'exit', status: 0 });
  }

  tick(now: number): void {
    if (this.deadline === undefined || now < this.deadline) return;
    this.deadline = undefined;
    this.log('error', 'Could not shut down in time: resources may be left running');
    this.host.emit({ kind: 'exit', status: 1 });
  }
}
