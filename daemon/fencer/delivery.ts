/** While fencing is pending, every fencer repeats its pending operations at this interval. */
export const HEARTBEAT_INTERVAL_MS = 4000;
/** A longer round trip counts as a stall. A wrong guess only postpones timeouts. */
const MAX_ROUND_TRIP_MS = 500;

/**
 * Detects stalls of the cluster layer by the round trip of this fencer's own heartbeats. After the loss of a node,
 * Corosync delivers nothing for `token` + `consensus`, and fencing a live node always causes such a loss. Unlike an
 * echo of `DeliveryClock`, a heartbeat is also a barrier: an agent or a timeout waits for the latest one to return.
 */
export class Delivery {
  private sentAt: number | undefined;
  private serial = 0;
  /** Consecutive round trips that were slow. */
  private stalls = 0;

  /** A heartbeat has not come back yet, so a peer's silence means nothing. */
  get isHeartbeatInFlight(): boolean {
    return this.sentAt !== undefined;
  }

  /**
   * True after the first slow round trip. That heartbeat may have been queued while this host was paused, so the local
   * state may still be stale.
   */
  get hasJustResumed(): boolean {
    return this.stalls === 1;
  }

  /** @returns the heartbeat's serial number */
  sent(now: number): number {
    this.sentAt ??= now;
    return ++this.serial;
  }

  isLatest(serial: number | undefined): boolean {
    return this.isHeartbeatInFlight && serial === this.serial;
  }

  /**
   * The latest heartbeat has come back.
   * @returns for how many milliseconds delivery may have been stalled
   */
  returned(now: number): number {
    const roundTrip = now - (this.sentAt ?? now);
    this.sentAt = undefined;
    this.stalls = roundTrip > MAX_ROUND_TRIP_MS ? this.stalls + 1 : 0;
    if (this.stalls === 0) return 0;
    // The stall may have begun up to one interval before the heartbeat. Add that interval only for the first slow round
    // trip, so that timeouts still expire on a slow network.
    return roundTrip + (this.hasJustResumed ? HEARTBEAT_INTERVAL_MS : 0);
  }
}
