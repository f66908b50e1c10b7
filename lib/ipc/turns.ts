/** Milliseconds that one user may take before others have a turn. */
const SLICE = 10;

export interface TurnsOptions {
  /** Milliseconds, never going back. */
  now(): number;
  /** Settles when what has come in meanwhile has been read. */
  pause(): Promise<void>;
}

/**
 * Users take turns: whoever asks for much waits for it alone. Work is done at once as long as its
 * user has time left in this round; else it waits in the user's queue. A round gives each user who
 * waits a slice of time, and so many users are served however many requests one of them has.
 */
export class Turns {
  private readonly queues = new Map<number, (() => void)[]>();
  /** Milliseconds that users have taken in this round. */
  private readonly used = new Map<number, number>();
  private waiting = false;
  /** Something under way must end before anything else is begun. */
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

  /** Begin nothing until `release`. */
  hold(): void {
    this.held = true;
  }

  release(): void {
    this.held = false;
    if (this.queues.size > 0) void this.nextRound();
  }

  private async nextRound(): Promise<void> {
    if (this.waiting) return;
    this.waiting = true;
    while (this.queues.size > 0 && !this.held) {
      await this.options.pause();
      this.used.clear();
      for (const [uid, queue] of [...this.queues]) this.serve(uid, queue);
    }
    this.waiting = false;
  }

  private serve(uid: number, queue: (() => void)[]): void {
    let done = 0;
    while (done < queue.length && !this.held && !this.isUsedUp(uid)) this.run(uid, queue[done++] as () => void);
    queue.splice(0, done);
    if (queue.length === 0) this.queues.delete(uid);
  }

  private isUsedUp(uid: number): boolean {
    return (this.used.get(uid) ?? 0) >= SLICE;
  }

  private run(uid: number, work: () => void): void {
    const start = this.options.now();
    work();
    this.used.set(uid, (this.used.get(uid) ?? 0) + this.options.now() - start);
  }
}
