/** Milliseconds between two rounds of questions, and the rounds that a daemon may miss: Pacemaker's half a minute. */
export const PING_INTERVAL = 6000;
export const MOST_MISSED = 5;

/**
 * Which daemons answer. One that hangs keeps its place in the cluster, which then waits for it for ever.
 * Rounds count, not time: if a whole host stands still, none of its daemons is to blame.
 */
export class Liveness {
  /** When the next round is due, on the monotonic clock; undefined before `begin`. */
  deadline: number | undefined;
  /** Rounds that have passed since a question that is still open, by daemon. */
  private readonly open = new Map<string, number>();

  begin(now: number): void {
    this.deadline = now + PING_INTERVAL;
  }

  /** It has answered, or ended. */
  clear(name: string): void {
    this.open.delete(name);
  }

  /** @returns how many rounds each daemon has missed; one that has missed none is to be asked. Empty unless a round is due. */
  round(names: readonly string[], now: number): ReadonlyMap<string, number> {
    if (this.deadline === undefined || now < this.deadline) return new Map();
    this.begin(now);
    for (const name of names) this.open.set(name, (this.open.get(name) ?? -1) + 1);
    return this.open;
  }
}
