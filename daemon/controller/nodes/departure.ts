import { earliest } from '../../../lib/os/machine.js';
import { SHUTDOWN_TIMED_OUT } from '../../../lib/os/processes/panic.js';
import type { DcHost } from '../dc/host.js';
import type { NodeOperations } from '../operations/operations.js';

/**
 * The shutdown request is repeated, because it is a transient attribute and is lost if all attribute managers restart.
 */
const REQUEST_INTERVAL_MS = 10_000;
/** Outlasts the interval of the DC's heartbeat, which repeats a postponement. */
const MIN_POSTPONEMENT_MS = 30_000;

interface DepartureHost extends Pick<DcHost, 'self' | 'options' | 'emit' | 'log' | 'time' | 'now'> {
  readonly operations: NodeOperations;
}

/** A node's shutdown: it sets its `shutdown` attribute, the DC moves its resources away and tells it to stop. */
export class Departure {
  private requestedAt: number | undefined;
  private repeatAt: number | undefined;
  /** When this node exits although resources may be running (`shutdown-escalation`). */
  private escalateAt: number | undefined;
  private isStopping = false;
  private exitStatus = 0;

  constructor(private readonly host: DepartureHost) {}

  get isLeaving(): boolean {
    return this.requestedAt !== undefined;
  }

  get deadline(): number | undefined {
    return earliest(this.repeatAt, this.escalateAt);
  }

  begin(): void {
    if (this.isLeaving) return;
    const { operations, options, log, now } = this.host;
    this.requestedAt = this.host.time();
    operations.isStopping = true;
    log('notice', `Shutting down cluster resource manager | limit=${options.shutdownEscalation}ms`);
    this.escalateAt = now + options.shutdownEscalation;
  }

  /** The DC reports that this shutdown waits for a running action, which has a timeout of its own. */
  postpone(): void {
    const { options, now } = this.host;
    if (this.escalateAt !== undefined)
      this.escalateAt = now + Math.max(options.shutdownEscalation, MIN_POSTPONEMENT_MS);
  }

  /** Set the attribute, if this node is leaving. Its value never changes, so a repetition starts no transition. */
  request(): void {
    if (!this.isLeaving || this.isStopping) return;
    const { self, emit, now } = this.host;
    this.repeatAt = now + REQUEST_INTERVAL_MS;
    emit({ kind: 'attributes', updates: [{ name: 'shutdown', value: String(this.requestedAt), node: self.name }] });
  }

  /** @param isClean the node need not be fenced afterwards */
  stop(isClean: boolean, exitStatus: number): void {
    this.exitStatus = exitStatus;
    this.isStopping = true;
    this.repeatAt = undefined;
    this.host.emit({ kind: 'send', message: { kind: 'exiting', isClean } });
  }

  /** Called after every event. A stopping node waits for the actions that it has begun. */
  advance(): void {
    const { operations, emit, log, now } = this.host;
    if (this.isStopping && operations.isQuiet) {
      log('notice', 'Shutdown complete');
      emit({ kind: 'exit', status: this.exitStatus });
    } else if (now >= (this.escalateAt ?? Infinity)) {
      this.escalateAt = undefined;
      log('error', 'Could not shut down in time: resources may be left running');
      emit({ kind: 'exit', status: SHUTDOWN_TIMED_OUT });
    } else if (now >= (this.repeatAt ?? Infinity)) this.request();
  }
}
