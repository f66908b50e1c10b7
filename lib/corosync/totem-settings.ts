/** Timeouts in milliseconds and limits, by the names of the `totem` section of corosync.conf. */
export interface TotemSettings {
  /** Without the token for so long, a processor takes it for lost. */
  readonly token: number;
  /**
   * Without a sign of the next processor for so long, though the token is sent to it again and again,
   * it is taken for failed. A little less than `token`: then nobody has to wait for a consensus with it.
   * The more nodes there are, the likelier one of them is slow for a moment.
   */
  readonly silence: number;
  /** Without a sign of the next processor for so long, the token is sent to it again. */
  readonly tokenRetransmit: number;
  /** How long the representative holds the token of an idle ring. */
  readonly hold: number;
  /** Between two join messages. */
  readonly join: number;
  /** To wait for processors to agree before they are taken for failed. */
  readonly consensus: number;
  /** Between two messages by which rings find each other. */
  readonly merge: number;
  /** Rotations without a message after which a ring is idle. */
  readonly seqnoUnchanged: number;
  /** Rotations during which a processor may receive nothing before it is taken for failed. */
  readonly failToReceive: number;
  /** Packets that may be sent during one rotation. */
  readonly windowSize: number;
  /** Packets that a processor may send while it has the token. */
  readonly maxMessages: number;
  /** Visits of the token for which a missing packet may be merely late. */
  readonly missCount: number;
  /** Largest payload of a packet, in bytes. */
  readonly payload: number;
}

const TOKEN = 3000;
const TOKEN_COEFFICIENT = 650;
const RETRANSMITS_BEFORE_LOSS = 4;
/**
 * Corosync lets an idle ring turn 30 times, which costs each node as much as 30 messages. Whoever has
 * something to say asks for the token, which takes no longer than to wait for one that turns.
 */
const IDLE_ROTATIONS = 1;
/** The tick of Corosync's clock: its `hold` is that much shorter. */
const TICK = 10;

export interface GivenSettings extends Partial<Omit<TotemSettings, 'silence'>> {
  readonly tokenCoefficient?: number;
  readonly retransmitsBeforeLoss?: number;
}

/** Completes the settings for so many nodes, by the formulas of corosync.conf(5). */
export function totemSettings(nodes: number, given: GivenSettings = {}): TotemSettings {
  const { tokenCoefficient = TOKEN_COEFFICIENT, retransmitsBeforeLoss = RETRANSMITS_BEFORE_LOSS, ...rest } = given;
  const token = (given.token ?? TOKEN) + Math.max(0, nodes - 2) * tokenCoefficient;
  const tokenRetransmit = given.tokenRetransmit ?? Math.floor(token / (retransmitsBeforeLoss + 0.2));
  return {
    silence: Math.floor((given.token ?? TOKEN) * 0.9) + Math.max(0, nodes - 3) * tokenCoefficient,
    hold: Math.floor(tokenRetransmit * 0.8 - TICK),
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
