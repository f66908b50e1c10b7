/** The time slice of one user. */
const TIME_SLICE_MS = 10;

export interface TurnsOptions {
  /** A monotonic clock, in milliseconds. */
  now(): number;
  /** Yield to the event loop, so that pending input is read. */
  pause(): Promise<void>;
}

/**
 * Round-robin scheduling between users, so that one user's flood of requests does not delay the others. Work runs at
 * once while its user has time left in the current round, and is queued otherwise. Each round gives every waiting user
 * one time slice.
 */
export class Turns {
  private readonly queues = new Map<number, (() => void)[]>();
  /** Milliseconds that users have taken in this round. */
  private readonly used = new Map<number, number>();
  private isDraining = false;
  /** No work may start until an asynchronous request has finished. */
  private held = false;

  constructor(private readonly options: TurnsOptions) {}

  take(uid: number, work: () => void): void {
    const queue = this.queues.get(uid);
    if (queue) queue.push(work);
    else if (this.held || this.isUsedUp(uid)) {
      this.queues.set(uid, [work]);
      void this.nextRound();
    } else this.run(uid, work);
  }

  /** Start no work until `release`. */
  hold(): void {
    this.held = true;
  }

  release(): void {
    this.held = false;
    if (this.queues.size > 0) void this.nextRound();
  }

  private async nextRound(): Promise<void> {
    if (this.isDraining) return;
    this.isDraining = true;
    while (this.queues.size > 0 && !this.held) {
      await this.options.pause();
      this.used.clear();
      for (const [uid, queue] of [...this.queues]) this.serve(uid, queue);
    }
    this.isDraining = false;
  }

  private serve(uid: number, queue: (() => void)[]): void {
    let done = 0;
    while (done < queue.length && !this.held && !this.isUsedUp(uid)) this.run(uid, queue[done++] as () => void);
    queue.splice(0, done);
    if (queue.length === 0) this.queues.delete(uid);
  }

  private isUsedUp(uid: number): boolean {
    return (this.used.get(uid) ?? 0) >= TIME_SLICE_MS;
  }

  private run(uid: number, work: () => void): void {
    const start = this.options.now();
    work();
    this.used.set(uid, (this.used.get(uid) ?? 0) + this.options.now() - start);
  }
}
