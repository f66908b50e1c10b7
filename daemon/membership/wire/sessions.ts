/**
 * Authenticates peers. An eavesdropper could replay a recorded session, so a new session is accepted only after the
 * peer has returned a random challenge.
 */
import type { NodeId } from '../totem/packet.js';
import { ReplayWindow } from './replay.js';
import { type Envelope, readEnvelope, seal, sessionKey, unseal } from './seal.js';

const DATA = 0;
const CHALLENGE = 1;
const PROOF = 2;
const CHALLENGE_BYTES = 16;
const SESSION_ID_BYTES = 8;

/** The minimum time between two challenges to the same node. */
const RETRY_INTERVAL_MS = 20;

interface Session {
  readonly name: string;
  readonly key: Buffer;
  readonly window: ReplayWindow;
}

interface Unproven extends Session {
  readonly number: Buffer;
  challengedAt: number;
  /** The latest payload, which is delivered once the challenge has been answered. */
  last: Buffer | undefined;
}

/** The result of a received datagram: a payload for the engine, a reply to send, or neither. */
export interface Opened {
  readonly content?: Buffer;
  readonly reply?: Buffer;
}

const NOTHING: Opened = {};

export class Sessions {
  private readonly own: Session;
  private counter = 0;
  private readonly proven = new Map<NodeId, Session>();
  private readonly unproven = new Map<NodeId, Unproven>();

  /** @param random returns cryptographically secure bytes */
  constructor(
    private readonly self: NodeId,
    private readonly authkey: Buffer,
    private readonly random: (size: number) => Buffer,
  ) {
    this.own = this.session(random(SESSION_ID_BYTES).toString('hex'));
  }

  seal(content: Buffer): Buffer {
    return this.encrypt(DATA, content);
  }

  /** @param from the node that owns the datagram's source address */
  open(from: NodeId, datagram: Buffer, now: number): Opened {
    const envelope = readEnvelope(datagram);
    if (envelope?.node !== from) return NOTHING;
    const proven = this.proven.get(from);
    if (proven?.name === envelope.session) return this.openProven(proven, envelope, datagram);
    return this.openUnproven(from, envelope, datagram, now);
  }

  private openProven(session: Session, envelope: Envelope, datagram: Buffer): Opened {
    const content = unseal(session.key, envelope, datagram);
    if (!content || !session.window.accept(envelope.counter)) return NOTHING;
    return content[0] === DATA ? { content: content.subarray(1) } : this.answerChallenge(content);
  }

  private openUnproven(from: NodeId, envelope: Envelope, datagram: Buffer, now: number): Opened {
    const known = this.unproven.get(from);
    const session = known?.name === envelope.session ? known : this.session(envelope.session);
    const content = unseal(session.key, envelope, datagram);
    if (!content || !session.window.accept(envelope.counter)) return NOTHING;
    if (content[0] === CHALLENGE) return this.answerChallenge(content);
    const pending =
      session === known
        ? known
        : { ...session, number: this.random(CHALLENGE_BYTES), challengedAt: -RETRY_INTERVAL_MS, last: undefined };
    this.unproven.set(from, pending);
    if (content[0] === PROOF && content.subarray(1).equals(pending.number)) {
      this.proven.set(from, session);
      this.unproven.delete(from);
      return pending.last ? { content: pending.last } : NOTHING;
    }
    if (content[0] === DATA) pending.last = content.subarray(1);
    if (now - pending.challengedAt < RETRY_INTERVAL_MS) return NOTHING;
    pending.challengedAt = now;
    return { reply: this.encrypt(CHALLENGE, Buffer.concat([Buffer.from(pending.name, 'hex'), pending.number])) };
  }

  /** Answer a challenge, if it is for this node's current session. */
  private answerChallenge(content: Buffer): Opened {
    if (content[0] !== CHALLENGE || content.toString('hex', 1, 1 + SESSION_ID_BYTES) !== this.own.name) return NOTHING;
    return { reply: this.encrypt(PROOF, content.subarray(1 + SESSION_ID_BYTES)) };
  }

  private encrypt(kind: number, content: Buffer): Buffer {
    const envelope = { node: this.self, session: this.own.name, counter: this.counter++ };
    return seal(this.own.key, envelope, Buffer.concat([Buffer.of(kind), content]));
  }

  private session(name: string): Session {
    return { name, key: sessionKey(this.authkey, name), window: new ReplayWindow() };
  }
}
