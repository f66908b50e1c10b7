/**
 * The total ordering protocol on one ring: packets get their places in the order from the token,
 * and what is missing is asked for by it. A new ring has an ordering of its own, so a recovery that
 * fails leaves the old one as it was.
 */

import type { TotemSettings } from '../../../lib/corosync/totem-settings.js';
import type { Multicast, NodeId, RingId, Token } from './packet.js';

/** Sequence numbers that may be missing at the slowest processor before nobody may send more. */
const RECEIVE_WINDOW = 1024;
/** Requests for retransmission that a token may carry. */
const MAX_REQUESTS = 30;

/** Where the packets that wait to be sent come from. */
export interface Source {
  /** About how many there are. */
  readonly backlog: number;
  readonly isEmpty: boolean;
  take(): Pick<Multicast, 'payload' | 'old'>;
}

/** What a visit of the token leads to. */
export interface Visit {
  /** The token as it goes on. */
  readonly token: Token;
  /** To be sent before it. */
  readonly packets: readonly Multicast[];
}

export class Ordering {
  /** All up to this were received. */
  aru = 0;
  /** Highest that was received. */
  high = 0;
  private readonly packets = new Map<number, Multicast>();
  /** How many visits of the token a packet has been missing for. */
  private readonly missed = new Map<number, number>();
  private delivered = 0;
  private released = 0;
  private lastTokenSeq = -1;
  /** `aru` of the token as it left the last time. */
  private lastAru = 0;
  private unchangedAru = 0;
  /** Successive visits at which no packet was new on the ring, and nobody lacked one. */
  idleVisits = 0;
  private lastSeq = 0;
  /** Flow control: `my_trc` and `my_pbl` of the paper, what was sent and waited at the last visit. */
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
   * The token is here: send again what others lack, send what waits, ask for what is missing.
   * @param source of new packets; undefined if none may be sent
   */
  visit(token: Token, source: Source | undefined): Visit {
    this.lastTokenSeq = token.tokenSeq;
    const { packets, open } = this.answer(token.rtr);
    const allowed = this.allowance(token, source?.backlog ?? 0) - packets.length;
    let seq = token.seq;
    for (let sent = 0; source && !source.isEmpty && sent < allowed; sent++) {
      const packet: Multicast = { kind: 'multicast', ring: this.ring, seq: ++seq, from: this.self, ...source.take() };
      packets.push(packet);
      this.receive(packet);
    }
    const backlog = source?.backlog ?? 0;
    const aru = this.lower(token, seq);
    this.count(seq, aru.aru, aru.aruId);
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
    // What was there when the token left, and is still below the mark now, everybody has received.
    this.release(Math.min(this.lastAru, token.aru, this.delivered));
    this.lastAru = aru.aru;
    return { token: onward, packets };
  }

  /** The processor that has received nothing new for too long, if there is one. */
  stuck({ aruId }: Token): NodeId | undefined {
    return this.unchangedAru > this.settings.failToReceive ? aruId : undefined;
  }

  /** Packets that can be delivered: all before them have been. */
  take(): Multicast[] {
    const ready: Multicast[] = [];
    while (this.delivered < this.aru) ready.push(this.packets.get(++this.delivered) as Multicast);
    return ready;
  }

  /**
   * What can be delivered when the ring is over: nothing behind a gap that might depend on what is
   * missing, so only packets of those who come along, who have everything that they depend on.
   */
  takeRest(together: ReadonlySet<NodeId>): Multicast[] {
    const ready = this.take();
    for (; this.delivered < this.high; this.delivered++) {
      const packet = this.packets.get(this.delivered + 1);
      if (packet && together.has(packet.from)) ready.push(packet);
    }
    return ready;
  }

  /** Packets of this ring in a range, without what is missing. */
  between(low: number, high: number): Multicast[] {
    const found: Multicast[] = [];
    for (let seq = low + 1; seq <= high; seq++) {
      const packet = this.packets.get(seq);
      if (packet) found.push(packet);
    }
    return found;
  }

  /** Packets to send again, and the requests that this processor cannot answer. */
  private answer(requests: readonly number[]): { packets: Multicast[]; open: number[] } {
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
      // A share of the window as large as this processor's share of what waits.
      const share = Math.floor((windowSize * backlog) / total);
      if (share > 0) allowed = Math.min(allowed, share);
    }
    return allowed;
  }

  private lower(token: Token, seq: number): Pick<Token, 'aru' | 'aruId'> {
    if (this.aru >= token.aru && token.aruId !== this.self && token.aruId !== 0)
      return { aru: token.aru, aruId: token.aruId };
    return { aru: this.aru, aruId: this.aru === seq ? 0 : this.self };
  }

  private count(seq: number, aru: number, aruId: NodeId): void {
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
