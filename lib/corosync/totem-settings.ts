/** Timeouts in milliseconds and limits, by the names of the `totem` section of corosync.conf. */
export interface TotemSettings {
  /** The time without the token after which a processor declares it lost. */
  readonly token: number;
  /**
   * The time after which a successor that ignores token retransmissions is declared failed. It is slightly below
   * `token`, so that no processor waits for consensus with it. It grows with the cluster, where a briefly slow node is
   * more likely.
   */
  readonly silence: number;
  /** The time without a response from the successor after which the token is retransmitted. */
  readonly tokenRetransmit: number;
  /** How long the representative holds the token of an idle ring. */
  readonly hold: number;
  /** The interval between join messages. */
  readonly join: number;
  /** The time to wait for consensus before unresponsive processors are declared failed. */
  readonly consensus: number;
  /** The interval between merge detection messages. */
  readonly merge: number;
  /** Rotations without a message after which a ring is idle. */
  readonly seqnoUnchanged: number;
  /** Rotations without a received message after which a processor is declared failed. */
  readonly failToReceive: number;
  /** Packets that may be sent during one rotation. */
  readonly windowSize: number;
  /** Packets that a processor may send while it has the token. */
  readonly maxMessages: number;
  /** Token rotations before a missing packet is requested again. */
  readonly missCount: number;
  /** Largest payload of a packet, in bytes. */
  readonly payload: number;
}

const TOKEN_MS = 3000;
const TOKEN_COEFFICIENT_MS = 650;
const RETRANSMITS_BEFORE_LOSS = 4;
/**
 * Corosync rotates an idle token 30 times, which costs each node as much as 30 messages. Here a sender requests the
 * held token instead, which is no slower than waiting for a rotating one.
 */
const IDLE_ROTATIONS = 1;
/** The tick of Corosync's clock: its `hold` is that much shorter. */
const TICK_MS = 10;

export interface GivenSettings extends Partial<Omit<TotemSettings, 'silence'>> {
  readonly tokenCoefficient?: number;
  readonly retransmitsBeforeLoss?: number;
}

/** Derives the missing settings from the node count, by the formulas of corosync.conf(5). */
export function totemSettings(nodes: number, given: GivenSettings = {}): TotemSettings {
  const { tokenCoefficient = TOKEN_COEFFICIENT_MS, retransmitsBeforeLoss = RETRANSMITS_BEFORE_LOSS, ...rest } = given;
  const token = (given.token ?? TOKEN_MS) + Math.max(0, nodes - 2) * tokenCoefficient;
  const tokenRetransmit = given.tokenRetransmit ?? Math.floor(token / (retransmitsBeforeLoss + 0.2));
  return {
    silence: Math.floor((given.token ?? TOKEN_MS) * 0.9) + Math.max(0, nodes - 3) * tokenCoefficient,
    hold: Math.floor(tokenRetransmit * 0.8 - TICK_MS),
    join: 50,
    consensus: Math.floor(token * 1.2),
    merge: 200,
    seqnoUnchanged: IDLE_ROTATIONS,
    failToReceive: 2500,
    windowSize: 50,
    maxMessages: 17,
    missCount: 5,
    payload: 1400,
    ...rest,
    token,
    tokenRetransmit,
  };
}
