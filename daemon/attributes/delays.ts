import { isSameName } from '../../lib/clients/membership/registry.js';
import { earliest } from '../../lib/os/machine.js';
import type { Attribute, AttributeChange, AttributeTable } from './attribute.js';
import type { Contribution, SentDelay } from './messages.js';

/** A value that keeps changing is written after at most this many dampening periods. */
const MAX_PERIODS = 3;

/** A node's value that must not be written to the CIB yet. Times are monotonic. */
export interface Delay {
  readonly name: string;
  readonly node: string;
  /** The value that the CIB has meanwhile. */
  readonly previous: string | undefined;
  readonly latest: number;
  until: number;
}

/** The pending delays of dampened attributes. Every member tracks them, so that they survive a change of writer. */
export class Delays {
  private running: Delay[] = [];

  get deadline(): number | undefined {
    return this.running.reduce<number | undefined>((first, { until }) => earliest(first, until), undefined);
  }

  /** A change restarts the delay for all nodes, so that their values are written together. */
  change({ attribute, node, before, after }: AttributeChange & { kind: 'value' }, now: number): void {
    const { name, dampening } = attribute;
    const known = this.find(name, node);
    if (!known) this.running.push({ name, node, previous: before, until: now, latest: now + MAX_PERIODS * dampening });
    else if (known.previous === after) this.end((delay) => delay === known);
    for (const delay of this.running) if (delay.name === name) delay.until = Math.min(now + dampening, delay.latest);
  }

  /** The value that belongs in the CIB now. */
  valueToWrite({ name, values }: Attribute, node: string): string | undefined {
    const delay = this.find(name, node);
    return delay ? delay.previous : values.get(node)?.value;
  }

  /** Whether the CIB still has a value that has been unset. */
  hasDeletion(table: AttributeTable): boolean {
    return this.running.some(({ name, node }) => table.get(name)?.values.get(node)?.value === undefined);
  }

  /** Removes and returns the matching delays. */
  end(isOver: (delay: Delay) => boolean): Delay[] {
    const ended = this.running.filter(isOver);
    if (ended.length > 0) this.running = this.running.filter((delay) => !isOver(delay));
    return ended;
  }

  toSent(table: AttributeTable, now: number): SentDelay[] {
    return this.running.map(({ name, node, previous, until, latest }) => {
      const value = table.get(name)?.values.get(node)?.value;
      return { name, node, previous, value, leftMs: Math.ceil(until - now), maxLeftMs: Math.ceil(latest - now) };
    });
  }

  /** Combines the local delays with the peers' delays, keeping only those whose value survived the merge. */
  merge(contributions: readonly Contribution[], before: AttributeTable, table: AttributeTable, now: number): void {
    const all = [...this.toSent(before, now), ...contributions.flatMap(({ delays = [] }) => delays)];
    this.running = [];
    for (const { name, node, previous, value, leftMs, maxLeftMs } of all) {
      const hasRestarted = contributions.some(({ isFresh, host }) => isFresh && isSameName(host, node));
      // Values from before a node's restart are deleted without delay.
      if (
        (hasRestarted && value === undefined) ||
        this.find(name, node) ||
        table.get(name)?.values.get(node)?.value !== value
      )
        continue;
      this.running.push({ name, node, previous, until: now + leftMs, latest: now + maxLeftMs });
    }
  }

  private find(name: string, node: string): Delay | undefined {
    return this.running.find((delay) => delay.name === name && delay.node === node);
  }
}
