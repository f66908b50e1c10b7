import type { Cancel, Clock } from '../../lib/os/time/clock.js';
import type { Timeline } from './timeline.js';

/** The wall clock when a simulation begins. */
export const EPOCH_MS = Date.UTC(2026, 0, 1);

/**
 * A simulated machine, as long as it runs: a machine that starts again is another. What is to happen
 * on it goes through `after`: it waits while the machine is frozen, and is forgotten once it has crashed.
 */
export class Host {
  private state: 'running' | 'frozen' | 'crashed' = 'running';
  private readonly missed: (() => void)[] = [];
  /** How far the wall clock is off. */
  private offset = 0;

  constructor(
    readonly timeline: Timeline,
    /** Wall clock at the beginning, in milliseconds since 1970. */
    private readonly epoch = EPOCH_MS,
  ) {}

  get isRunning(): boolean {
    return this.state === 'running';
  }

  get hasCrashed(): boolean {
    return this.state === 'crashed';
  }

  readonly clock: Clock = {
    now: () => this.epoch + this.timeline.now + this.offset,
    monotonic: () => this.timeline.now,
    after: (delay, callback) => this.after(delay, callback),
  };

  after(delay: number, action: () => void): Cancel {
    let cancelled = false;
    const perform = () => {
      if (cancelled || this.state === 'crashed') return;
      if (this.state === 'frozen') this.missed.push(perform);
      else action();
    };
    const cancel = this.timeline.after(delay, perform);
    return () => {
      cancelled = true;
      cancel();
    };
  }

  crash(): void {
    this.state = 'crashed';
    this.missed.length = 0;
  }

  /** As by SIGSTOP: time goes on without it. */
  freeze(): void {
    if (this.state === 'running') this.state = 'frozen';
  }

  /** What was missed happens now, in order. */
  thaw(): void {
    if (this.state !== 'frozen') return;
    this.state = 'running';
    for (const perform of this.missed.splice(0)) this.timeline.after(0, perform);
  }

  /** Set the wall clock forward or back. */
  shiftClock(milliseconds: number): void {
    this.offset += milliseconds;
  }
}
