import type { Host } from './host.js';
import type { Random } from './random.js';
import type { Timeline } from './timeline.js';

export interface Weather {
  /** Probability that a datagram is lost, and that it comes twice. */
  readonly loss: number;
  readonly duplication: number;
  /** Milliseconds that most datagrams take; a few take up to a hundred times as long. */
  readonly delay: number;
}

export const FAIR: Weather = { loss: 0, duplication: 0, delay: 0.1 };

/** Datagrams between nodes that may be lost, late, doubled and out of order. */
export class Network {
  weather: Weather = FAIR;
  /** Ways that are closed, as `from>to`: each direction by itself. */
  private readonly closed = new Set<string>();

  constructor(
    private readonly timeline: Timeline,
    private readonly random: Random,
  ) {}

  close(from: number, to: number): void {
    this.closed.add(`${from}>${to}`);
  }

  open(from: number, to: number): void {
    this.closed.delete(`${from}>${to}`);
  }

  /** Only nodes of the same side reach each other. */
  split(sides: readonly (readonly number[])[]): void {
    for (const side of sides)
      for (const other of sides)
        if (side !== other) for (const from of side) for (const to of other) this.close(from, to);
  }

  heal(): void {
    this.closed.clear();
  }

  send(from: number, to: number, arrive: () => void): void {
    const { loss, duplication, delay } = this.weather;
    if (this.closed.has(`${from}>${to}`) || this.random.chance(loss)) return;
    const copies = this.random.chance(duplication) ? 2 : 1;
    for (let copy = 0; copy < copies; copy++) {
      const late = this.random.chance(loss / 2) ? 100 : 1;
      this.timeline.after(this.random.between(0.5, 1.5) * delay * late, arrive);
    }
  }
}

/** One way of a connection between two processes: what is sent arrives in order, now and then after a while. */
export class Lane {
  /** When what was sent last arrives. */
  private last = 0;
  private readonly queue: (() => void)[] = [];

  constructor(
    readonly host: Host,
    private readonly random: Random,
    /** Probability of a long delay. */
    private readonly slowness = 0.05,
  ) {}

  send(arrive: () => void): void {
    this.hold(this.random.chance(this.slowness) ? this.random.between(0, 500) : this.random.between(0.1, 3));
    // Rounding may swap two timers of the same moment; the queue keeps the order.
    this.queue.push(arrive);
    this.host.after(this.last - this.host.timeline.now, () => this.queue.shift()?.());
  }

  /** Nothing more arrives for so many milliseconds. */
  hold(duration: number): void {
    this.last = Math.max(this.last, this.host.timeline.now + duration);
  }
}
