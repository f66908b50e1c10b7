/**
 * The Recovery state: those who come from the same old ring exchange its packets, as messages of the
 * new ring, until each has all that any of them has.
 */

import type { TotemSettings } from '../../../lib/corosync/totem-settings.js';
import { Ordering, type Source, type Visit } from './ordering.js';
import { type CommitToken, type Multicast, type NodeId, sameRing, type Token } from './packet.js';

const NOTHING = Buffer.alloc(0);

export class Recovery {
  readonly next: Ordering;
  /** Who comes along from the old ring: the transitional configuration. */
  readonly together: ReadonlySet<NodeId>;
  /** Old packets that perhaps not all have, by sequence number. */
  private readonly unsent: Map<number, Multicast>;

  constructor(
    { ring, members, entries }: CommitToken,
    private readonly old: Ordering,
    self: NodeId,
    settings: TotemSettings,
  ) {
    this.next = new Ordering(ring, members, self, settings);
    const companions = entries.filter((entry) => sameRing(entry.old, old.ring));
    this.together = new Set(
      members.filter((_, index) => companions.includes(entries[index] as (typeof entries)[number])),
    );
    const low = Math.min(...companions.map(({ aru }) => aru));
    const high = Math.max(...companions.map(({ high }) => high));
    this.unsent = new Map(old.between(low, high).map((packet) => [packet.seq, packet]));
  }

  receive(packet: Multicast): void {
    this.next.receive(packet);
    const { old } = packet;
    if (!old || !sameRing(old.ring, this.old.ring)) return;
    // It stays with the old ring, also if this recovery fails.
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
    // What is sent now, those before in the rotation have not received yet.
    return seq > token.seq ? 1 : token.settled + 1;
  }

  /** A whole rotation found nobody who had anything to send or lacked anything. It stays so. */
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
