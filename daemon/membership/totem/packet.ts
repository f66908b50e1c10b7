/** The packets of the Totem single ring protocol, as data. A packet is never changed once it is sent. */

/** Starts at 1. */
export type NodeId = number;

/**
 * Identifies a ring. The sequence increases with every ring that a processor enters. The incarnation keeps IDs unique
 * when a representative restarts and loses its sequence.
 */
export interface RingId {
  readonly representative: NodeId;
  readonly sequence: number;
  readonly incarnation: number;
}

export const sameRing = (a: RingId, b: RingId): boolean =>
  a.sequence === b.sequence && a.representative === b.representative && a.incarnation === b.incarnation;

export const sameMembers = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((node, index) => node === b[index]);

/** One datagram of the ordered message stream. */
export interface Multicast {
  readonly kind: 'multicast';
  readonly ring: RingId;
  readonly seq: number;
  readonly from: NodeId;
  /** Messages and parts of messages, as `Outbox` packs them. */
  readonly payload: Buffer;
  /** In recovery: an encapsulated packet of the old ring. */
  readonly old: Multicast | undefined;
}

/** The regular token, which permits its holder to send. Fields are named as in the paper. */
export interface Token {
  readonly kind: 'token';
  readonly ring: RingId;
  /** Incremented at every hop, to detect retransmitted tokens. */
  readonly tokenSeq: number;
  /** Highest sequence number of any packet on the ring. */
  readonly seq: number;
  /** All processors have received all packets up to this sequence number. */
  readonly aru: number;
  /** The processor that lowered `aru`; 0 if it equals `seq`. */
  readonly aruId: NodeId;
  /** Retransmission requests. */
  readonly rtr: readonly number[];
  /** Flow control: packets sent during the last rotation. */
  readonly fcc: number;
  /** Flow control: packets that wait to be sent, at all processors. */
  readonly backlog: number;
  /** In recovery: successive processors that had nothing left to send and lacked nothing. */
  readonly settled: number;
}

/** A processor's membership proposal in the Gather state. */
export interface Join {
  readonly kind: 'join';
  readonly from: NodeId;
  readonly incarnation: number;
  /** Highest sequence of a ring that the sender has entered. */
  readonly ringSequence: number;
  /** Processors considered: `proc_set`. */
  readonly processors: readonly NodeId[];
  /** The nodes that are considered failed: `fail_set`. */
  readonly failed: readonly NodeId[];
}

/** Announces a clean shutdown, so that the others need not wait for a timeout. */
export interface Leave {
  readonly kind: 'leave';
  readonly from: NodeId;
  readonly incarnation: number;
}

/** A member's receive state on its old ring. */
export interface CommitEntry {
  readonly incarnation: number;
  readonly old: RingId;
  readonly aru: number;
  readonly high: number;
}

/** Circulates twice on a new ring: first to collect the members' entries, then to distribute them. */
export interface CommitToken {
  readonly kind: 'commit';
  readonly ring: RingId;
  /** In the order of the ring. */
  readonly members: readonly NodeId[];
  /** One for each member visited so far. */
  readonly entries: readonly CommitEntry[];
}

/** Announces a ring to the nodes outside it. */
export interface MergeDetect {
  readonly kind: 'merge';
  readonly ring: RingId;
  readonly from: NodeId;
}

/** Asks the representative not to hold the token any longer. */
export interface HoldCancel {
  readonly kind: 'cancel';
  readonly ring: RingId;
}

export type Packet = Multicast | Token | Join | Leave | CommitToken | MergeDetect | HoldCancel;

/** The token that the representative creates for a new ring. */
export const firstToken = (ring: RingId): Token => ({
  kind: 'token',
  ring,
  tokenSeq: 0,
  seq: 0,
  aru: 0,
  aruId: 0,
  rtr: [],
  fcc: 0,
  backlog: 0,
  settled: 0,
});
