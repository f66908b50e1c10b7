/**
 * The total ordering protocol on one ring. The token assigns sequence numbers and carries retransmission requests. Each
 * ring has its own instance, so a failed recovery leaves the old one intact.
 */

import type { TotemSettings } from '../../../lib/corosync/totem-settings.js';
import type { Multicast, NodeId, RingId, Token } from './packet.js';

/** How many packets the slowest processor may lag before all sending stops. */
const RECEIVE_WINDOW = 1024;
/** Requests for retransmission that a token may carry. */
const MAX_REQUESTS = 30;

/** A queue of outgoing packets. */
export interface Source {
  /** The approximate number of packets queued. */
  readonly backlog: number;
  readonly isEmpty: boolean;
  take(): Pick<Multicast, 'payload' | 'old'>;
}

/** The result of processing the token. */
export interface Visit {
  /** The token to forward. */
  readonly token: Token;
  /** The packets to send before the token. */
  readonly packets: readonly Multicast[];
}

export class Ordering {
  /** "All received up to": the highest sequence number without a gap before it. */
  aru = 0;
  /** The highest sequence number received. */
  high = 0;
  private readonly packets = new Map<number, Multicast>();
  /** How many visits of the token a packet has been missing for. */
  private readonly missed = new Map<number, number>();
  private delivered = 0;
  private released = 0;
  private lastTokenSeq = -1;
  /** The token's `aru` when it was last forwarded. */
  private lastAru = 0;
  private unchangedAru = 0;
  /** Consecutive token visits with no new or missing packet on the ring. */
  idleVisits = 0;
  private lastSeq = 0;
  /** Flow control: packets sent and queued at the last visit (`my_trc` and `my_pbl` in the paper). */
  private sentLast = 0;
  private backlogLast = 0;

  constructor(
    readonly ring: RingId,
    readonly members: readonly NodeId[],
    private readonly self: NodeId,
    private readonly settings: TotemSettings,
  ) {}

  receive(packet: Multicast): void {
    const { seq } = packet;
    if (seq <= this.aru || seq > this.aru + 2 * RECEIVE_WINDOW || this.packets.has(seq)) return;
    this.packets.set(seq, packet);
    this.missed.delete(seq);
    if (seq > this.high) this.high = seq;
    while (this.packets.has(this.aru + 1)) this.aru++;
  }

  isNew(token: Token): boolean {
    return token.tokenSeq > this.lastTokenSeq;
  }

  /**
   * Process the token: retransmit requested packets, send queued ones and request missing ones.
   * @param source the new packets; undefined if none may be sent
   */
  visit(token: Token, source: Source | undefined): Visit {
    this.lastTokenSeq = token.tokenSeq;
    const { packets, open } = this.retransmit(token.rtr);
    const allowed = this.allowance(token, source?.backlog ?? 0) - packets.length;
    let seq = token.seq;
    for (let sent = 0; source && !source.isEmpty && sent < allowed; sent++) {
      const packet: Multicast = { kind: 'multicast', ring: this.ring, seq: ++seq, from: this.self, ...source.take() };
      packets.push(packet);
      this.receive(packet);
    }
    const backlog = source?.backlog ?? 0;
    const aru = this.updateAru(token, seq);
    this.updateCounters(seq, aru.aru, aru.aruId);
    const onward: Token = {
      ...token,
      ...aru,
      tokenSeq: token.tokenSeq + 1,
      seq,
      rtr: this.request(open, seq),
      fcc: Math.max(0, token.fcc + packets.length - this.sentLast),
      backlog: Math.max(0, token.backlog + backlog - this.backlogLast),
    };
    this.sentLast = packets.length;
    this.backlogLast = backlog;
    // All processors have the packets that the token's aru covered on two consecutive visits.
    this.release(Math.min(this.lastAru, token.aru, this.delivered));
    this.lastAru = aru.aru;
    return { token: onward, packets };
  }

  /** The processor that has received nothing new for too long, if there is one. */
  stuck({ aruId }: Token): NodeId | undefined {
    return this.unchangedAru > this.settings.failToReceive ? aruId : undefined;
  }

  /** Take the packets that can be delivered in order. */
  take(): Multicast[] {
    const ready: Multicast[] = [];
    while (this.delivered < this.aru) ready.push(this.packets.get(++this.delivered) as Multicast);
    return ready;
  }

  /**
   * Take the remaining deliverable packets when the ring ends. A packet after a gap may depend on the missing one, so
   * it is delivered only if its sender is in the transitional configuration.
   */
  takeRest(together: ReadonlySet<NodeId>): Multicast[] {
    const ready = this.take();
    for (; this.delivered < this.high; this.delivered++) {
      const packet = this.packets.get(this.delivered + 1);
      if (packet && together.has(packet.from)) ready.push(packet);
    }
    return ready;
  }

  /** The received packets after `low`, up to and including `high`. */
  between(low: number, high: number): Multicast[] {
    const found: Multicast[] = [];
    for (let seq = low + 1; seq <= high; seq++) {
      const packet = this.packets.get(seq);
      if (packet) found.push(packet);
    }
    return found;
  }

  /** Packets to send again, and the requests that this processor cannot answer. */
  private retransmit(requests: readonly number[]): { packets: Multicast[]; open: number[] } {
    const packets: Multicast[] = [];
    const open: number[] = [];
    for (const seq of requests) {
      const packet = this.packets.get(seq);
      if (packet && packets.length < this.settings.maxMessages) packets.push(packet);
      else open.push(seq);
    }
    return { packets, open };
  }

  /** How many packets may be sent now: section 4.3 of the paper. */
  private allowance(token: Token, backlog: number): number {
    const { maxMessages, windowSize } = this.settings;
    if (token.seq - token.aru > RECEIVE_WINDOW - windowSize) return 0;
    let allowed = Math.min(maxMessages, windowSize - token.fcc);
    const total = token.backlog + backlog - this.backlogLast;
    if (total > 0) {
      // Share the window in proportion to each processor's backlog.
      const share = Math.floor((windowSize * backlog) / total);
      if (share > 0) allowed = Math.min(allowed, share);
    }
    return allowed;
  }

  private updateAru(token: Token, seq: number): Pick<Token, 'aru' | 'aruId'> {
    if (this.aru >= token.aru && token.aruId !== this.self && token.aruId !== 0)
      return { aru: token.aru, aruId: token.aruId };
    return { aru: this.aru, aruId: this.aru === seq ? 0 : this.self };
  }

  private updateCounters(seq: number, aru: number, aruId: NodeId): void {
    this.unchangedAru = aru === this.lastAru && aruId !== 0 ? this.unchangedAru + 1 : 0;
    this.idleVisits = seq === this.lastSeq && aru === seq ? this.idleVisits + 1 : 0;
    this.lastSeq = seq;
  }

  private request(open: readonly number[], seq: number): number[] {
    const requests = [...open];
    for (let missing = this.aru + 1; missing <= seq && requests.length < MAX_REQUESTS; missing++) {
      if (this.packets.has(missing)) continue;
      const visits = (this.missed.get(missing) ?? 0) + 1;
      this.missed.set(missing, visits);
      if (visits >= this.settings.missCount && !requests.includes(missing)) requests.push(missing);
    }
    return requests;
  }

  private release(upTo: number): void {
    while (this.released < upTo) this.packets.delete(++this.released);
  }
}
