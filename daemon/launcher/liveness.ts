/** Together, these give Pacemaker's limit of half a minute. */
export const PING_INTERVAL_MS = 6000;
export const MAX_MISSED_PINGS = 5;
/** Three minutes. A daemon listens once it has joined its process group, which a stall of Corosync can delay. */
export const MAX_REFUSED_PINGS = 30;

/**
 * Detects hung daemons, which would stay in their process groups and block the cluster. It counts missed pings, not
 * time, so that no daemon is killed after the whole host was paused.
 */
export class Liveness {
  /** When the next round is due, on the monotonic clock; undefined before `begin`. */
  deadline: number | undefined;
  /** By daemon, the rounds since its unanswered ping. */
  private readonly missedRounds = new Map<string, number>();

  begin(now: number): void {
    this.deadline = now + PING_INTERVAL_MS;
  }

  /** The daemon has answered or exited. */
  clear(name: string): void {
    this.missedRounds.delete(name);
  }

  /** @returns the rounds that each daemon has missed; one with 0 is due for a ping. Empty unless a round is due. */
  round(names: readonly string[], now: number): ReadonlyMap<string, number> {
    if (this.deadline === undefined || now < this.deadline) return new Map();
    this.begin(now);
    for (const name of names) this.missedRounds.set(name, (this.missedRounds.get(name) ?? -1) + 1);
    return this.missedRounds;
  }
}
