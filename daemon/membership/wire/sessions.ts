/**
 * Who may say something to this node. Whoever has the key can seal a datagram, and whoever listened
 * once can send it again: so a node that is heard with an unknown session is asked to prove, by
 * sending back a number that nobody knew before, that it is there now.
 */
import type { NodeId } from '../totem/packet.js';
import { ReplayWindow } from './replay.js';
import { type Envelope, readEnvelope, seal, sessionKey, unseal } from './seal.js';

const DATA = 0;
const CHALLENGE = 1;
const PROOF = 2;
const NUMBER = 16;
const SESSION = 8;

/** Between two questions to the same node, in milliseconds. */
const RETRY_INTERVAL_MS = 20;

interface Session {
  readonly name: string;
  readonly key: Buffer;
  readonly window: ReplayWindow;
}

interface Unproven extends Session {
  readonly number: Buffer;
  askedAt: number;
  /** What it said last: counts once it has proved itself. */
  last: Buffer | undefined;
}

/** What comes of a datagram: something for the engine, something to send back, or neither. */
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

  /** @param random gives bytes that nobody can foresee */
  constructor(
    private readonly self: NodeId,
    private readonly authkey: Buffer,
    private readonly random: (size: number) => Buffer,
  ) {
    this.own = this.session(random(SESSION).toString('hex'));
  }

  seal(content: Buffer): Buffer {
    return this.close(DATA, content);
  }

  /** @param from whose address the datagram came from */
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
    return content[0] === DATA ? { content: content.subarray(1) } : this.answer(content);
  }

  private openUnproven(from: NodeId, envelope: Envelope, datagram: Buffer, now: number): Opened {
    const known = this.unproven.get(from);
    const session = known?.name === envelope.session ? known : this.session(envelope.session);
    const content = unseal(session.key, envelope, datagram);
    if (!content || !session.window.accept(envelope.counter)) return NOTHING;
    if (content[0] === CHALLENGE) return this.answer(content);
    const asked =
      session === known
        ? known
        : { ...session, number: this.random(NUMBER), askedAt: -RETRY_INTERVAL_MS, last: undefined };
    this.unproven.set(from, asked);
    if (content[0] === PROOF && content.subarray(1).equals(asked.number)) {
      this.proven.set(from, session);
      this.unproven.delete(from);
      return asked.last ? { content: asked.last } : NOTHING;
    }
    if (content[0] === DATA) asked.last = content.subarray(1);
    if (now - asked.askedAt < RETRY_INTERVAL_MS) return NOTHING;
    asked.askedAt = now;
    return { reply: this.close(CHALLENGE, Buffer.concat([Buffer.from(asked.name, 'hex'), asked.number])) };
  }

  /** Another node asks for a proof; only if it means this run of this node. */
  private answer(content: Buffer): Opened {
    if (content[0] !== CHALLENGE || content.toString('hex', 1, 1 + SESSION) !== this.own.name) return NOTHING;
    return { reply: this.close(PROOF, content.subarray(1 + SESSION)) };
  }

  private close(kind: number, content: Buffer): Buffer {
    const envelope = { node: this.self, session: this.own.name, counter: this.counter++ };
    return seal(this.own.key, envelope, Buffer.concat([Buffer.of(kind), content]));
  }

  private session(name: string): Session {
    return { name, key: sessionKey(this.authkey, name), window: new ReplayWindow() };
  }
}
