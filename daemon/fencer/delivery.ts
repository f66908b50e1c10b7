/** While fencing is pending, every fencer repeats its pending operations at this interval. */
export const HEARTBEAT_INTERVAL_MS = 4000;
/** A longer round trip counts as a stall. A wrong guess only postpones timeouts. */
const MAX_ROUND_TRIP_MS = 500;

/**
 * Detects stalls of the cluster layer by the round trip of this fencer's own heartbeats. After the loss of a node,
 * Corosync delivers nothing for `token` + `consensus`, and fencing a live node always causes such a loss.
 */
export class Delivery {
  private sentAt: number | undefined;
  private wasStalled = false;

  /** A heartbeat has not come back yet, so a peer's silence means nothing. */
  get isInDoubt(): boolean {
    return this.sentAt !== undefined;
  }

  sent(now: number): void {
    this.sentAt ??= now;
  }

  /** The heartbeat has come back. @returns for how many milliseconds delivery may have been stalled */
  returned(now: number): number {
    const roundTrip = now - (this.sentAt ?? now);
    // A stall may begin a whole interval before a heartbeat. That counts once, so that time passes on a slow network.
    const unnoticed = this.wasStalled ? 0 : HEARTBEAT_INTERVAL_MS;
    this.sentAt = undefined;
    this.wasStalled = roundTrip > MAX_ROUND_TRIP_MS;
    return this.wasStalled ? roundTrip + unnoticed : 0;
  }
}
