import { earliest } from '../../os/machine.js';

/** The interval between echoes. An echo that takes longer than this indicates a stall. */
const ECHO_INTERVAL_MS = 1000;
/** An unanswered echo is repeated, so that the loss of one cannot stop the clock for good. */
const ECHO_RETRY_MS = 5000;

/**
 * The time by which a daemon measures how long its peers take. It stops while the cluster layer delivers nothing,
 * which after the loss of a node lasts for Corosync's `token` plus `consensus`. A waiting daemon detects that by
 * sending echoes (`MessageGroup.echo`), so at most two echo intervals of a stall count against a peer.
 */
export class DeliveryClock {
  private monotonic = 0;
  /** The length of all past stalls, in whole milliseconds so that deadlines convert exactly. */
  private lag = 0;
  /** The monotonic time at which this clock stops, unless an echo returns. */
  private stopsAt: number | undefined;
  private echoAt: number | undefined;

  get now(): number {
    return Math.min(this.monotonic, this.stopsAt ?? Infinity) - this.lag;
  }

  get isStalled(): boolean {
    return this.monotonic >= (this.stopsAt ?? Infinity);
  }

  advance(monotonic: number): void {
    this.monotonic = monotonic;
  }

  echoed(): void {
    if (this.stopsAt === undefined) return;
    this.lag += Math.max(0, Math.floor(this.monotonic - this.stopsAt));
    this.echoAt = Math.max(this.monotonic, this.stopsAt);
    this.stopsAt = undefined;
  }

  /**
   * @param isWaiting a timeout for a peer is running
   * @returns whether to send an echo now
   */
  needsEcho(isWaiting: boolean): boolean {
    const { monotonic } = this;
    if (!isWaiting && this.stopsAt === undefined) {
      this.echoAt = undefined;
      return false;
    }
    this.echoAt ??= monotonic + ECHO_INTERVAL_MS;
    if (monotonic < this.echoAt) return false;
    this.stopsAt ??= monotonic + ECHO_INTERVAL_MS;
    this.echoAt = monotonic + ECHO_RETRY_MS;
    return true;
  }

  /**
   * @param deadline on this clock
   * @returns the monotonic time at which it, or the next echo, is due
   */
  wakeUpFor(deadline: number | undefined): number | undefined {
    if (deadline === undefined) return this.echoAt;
    const dueAt = this.lag === 0 ? deadline : Math.ceil(deadline) + this.lag;
    return dueAt > (this.stopsAt ?? Infinity) ? this.echoAt : earliest(dueAt, this.echoAt);
  }
}
