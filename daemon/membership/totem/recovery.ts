/**
 * The Recovery state. Processors from the same old ring rebroadcast its packets on the new ring, until they all have
 * the same set.
 */

import type { TotemSettings } from '../../../lib/corosync/totem-settings.js';
import { Ordering, type Source, type Visit } from './ordering.js';
import { type CommitToken, type Multicast, type NodeId, sameRing, type Token } from './packet.js';

const NOTHING = Buffer.alloc(0);

export class Recovery {
  readonly next: Ordering;
  /** The members from the same old ring: the transitional configuration. */
  readonly together: ReadonlySet<NodeId>;
  /** Old packets that some member may lack, by sequence number. */
  private readonly unsent: Map<number, Multicast>;

  constructor(
    { ring, members, entries }: CommitToken,
    private readonly old: Ordering,
    self: NodeId,
    settings: TotemSettings,
  ) {
    this.next = new Ordering(ring, members, self, settings);
    const fromOldRing = entries.filter((entry) => sameRing(entry.old, old.ring));
    this.together = new Set(
      members.filter((_, index) => fromOldRing.includes(entries[index] as (typeof entries)[number])),
    );
    const low = Math.min(...fromOldRing.map(({ aru }) => aru));
    const high = Math.max(...fromOldRing.map(({ high }) => high));
    this.unsent = new Map(old.between(low, high).map((packet) => [packet.seq, packet]));
  }

  receive(packet: Multicast): void {
    this.next.receive(packet);
    const { old } = packet;
    if (!old || !sameRing(old.ring, this.old.ring)) return;
    // The old ring keeps the packet even if this recovery fails.
    this.old.receive(old);
    this.unsent.delete(old.seq);
  }

  visit(token: Token): Visit {
    const { token: onward, packets } = this.next.visit(token, this.source);
    return { token: { ...onward, settled: this.settled(token, onward.seq) }, packets };
  }

  private settled(token: Token, seq: number): number {
    if (this.isComplete(token)) return token.settled;
    if (this.unsent.size > 0 || this.next.aru < seq) return 0;
    // New packets restart the count, because earlier processors have not received them yet.
    return seq > token.seq ? 1 : token.settled + 1;
  }

  /** Whether a full rotation found no packet unsent or missing. Once true, it remains true. */
  isComplete({ settled }: Token): boolean {
    return settled >= this.next.members.length;
  }

  private get source(): Source {
    const { unsent } = this;
    return {
      get backlog() {
        return unsent.size;
      },
      get isEmpty() {
        return unsent.size === 0;
      },
      take() {
        const [[seq, old]] = unsent as unknown as [[number, Multicast]];
        unsent.delete(seq);
        return { payload: NOTHING, old };
      },
    };
  }
}
