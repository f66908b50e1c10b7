import type { RingEffect } from './events.js';
import type { Ordering } from './ordering.js';
import type { CommitToken, NodeId, Packet, Token } from './packet.js';

/** Collects outgoing packets, including those that a processor sends to itself. */
export class Sender {
  effects: RingEffect[] = [];
  /** The tokens of a single-member ring. */
  private own: Packet[] = [];
  /** The last token, kept for retransmission. */
  private token: Extract<RingEffect, { kind: 'send' }> | undefined;

  constructor(private readonly self: NodeId) {}

  /** Send to the given nodes, except the local one. */
  send(nodes: readonly NodeId[], packet: Packet): void {
    const to = nodes.filter((node) => node !== this.self);
    if (to.length > 0) this.effects.push({ kind: 'send', to, packet });
  }

  /** Send to the successor on a ring. */
  forward(members: readonly NodeId[], packet: Token | CommitToken): void {
    const next = members[(members.indexOf(this.self) + 1) % members.length] as NodeId;
    if (next === this.self) {
      this.own.push(packet);
      return;
    }
    this.token = { kind: 'send', to: [next], packet };
    this.effects.push(this.token);
  }

  /** The recipient of the last token. */
  get next(): NodeId | undefined {
    return this.token?.to[0];
  }

  /** Acknowledge a duplicate token, so that the predecessor knows that this processor is alive. */
  answer({ members, ring }: Ordering): void {
    const before = members.at(members.indexOf(this.self) - 1) as NodeId;
    this.send([before], { kind: 'merge', from: this.self, ring });
  }

  repeat(): void {
    if (this.token) this.effects.push(this.token);
  }

  /** Take the next packet addressed to this processor. */
  takeOwn(): Packet | undefined {
    return this.own.shift();
  }
}
