import { Heap } from '../../lib/os/heap.js';
import type { Cancel } from '../../lib/os/time/clock.js';

interface Planned {
  readonly at: number;
  /** What is planned for the same moment happens in the order in which it was planned. */
  readonly order: number;
  action: (() => void) | undefined;
}

/** Events at one moment that can only be a circle. */
const ENDLESS = 100_000;

const isBefore = (a: Planned, b: Planned): boolean => a.at < b.at || (a.at === b.at && a.order < b.order);

/** Lets what `await`s go on. */
const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/**
 * Simulated time: a queue of what will happen. Time passes only from one event to the next, so ten
 * minutes take as long as what happens in them.
 */
export class Timeline {
  /** Milliseconds since the beginning. */
  now = 0;
  private readonly heap = new Heap(isBefore);
  private planned = 0;
  /** Events since time has passed. */
  private still = 0;

  after(delay: number, action: () => void): Cancel {
    const item: Planned = { at: this.now + Math.max(0, delay), order: this.planned++, action };
    this.heap.push(item);
    return () => {
      item.action = undefined;
    };
  }

  /** Free the cancelled events, which otherwise stay until they are due. */
  dropCancelled(): void {
    this.heap.retain(({ action }) => action !== undefined);
  }

  /** Let this many milliseconds pass. Only for what never waits for promises. */
  run(duration: number): void {
    const end = this.now + duration;
    while (this.next(end)) {}
    this.now = end;
  }

  /**
   * The same for code with promises: what they lead to happens before the next event.
   * @param isOver ends the time early, after the event that makes it true
   */
  async play(duration: number, isOver?: () => boolean): Promise<void> {
    const end = this.now + duration;
    await settle();
    while (this.next(end)) {
      await settle();
      if (isOver?.()) return;
    }
    this.now = end;
  }

  private next(end: number): boolean {
    const { heap } = this;
    while (heap.first && !heap.first.action) heap.removeFirst();
    const { first } = heap;
    if (!first || first.at > end) return false;
    heap.removeFirst();
    this.still = first.at === this.now ? this.still + 1 : 0;
    if (this.still > ENDLESS) throw new Error(`time stands still after ${this.now} ms: something never sleeps`);
    this.now = first.at;
    first.action?.();
    return true;
  }
}
