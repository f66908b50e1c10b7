import { type GroupListener, type GroupMember, memberKey } from './membership.js';

const FIRST = 1;
const LAST = 2;

/**
 * Fragments messages for a group with a size limit. A message is ordered at the position of its last part.
 *
 * A process that joins between two parts must receive the message, but cannot reassemble it. So at a join all members
 * discard incomplete messages, and the senders retransmit them. A sender holds back later messages until its fragmented
 * one has been delivered, so that they cannot overtake it.
 */
export class LargeMessages implements GroupListener {
  /** Bytes of messages that have not been transmitted. */
  backlog = 0;
  private readonly waiting: Buffer[] = [];
  private inFlight: Buffer | undefined;
  private readonly incomplete = new Map<string, Buffer[]>();

  /**
   * @param limit the maximum part size, in bytes
   * @param transmit sends a part to the group, including this process
   */
  constructor(
    private readonly self: GroupMember,
    private readonly limit: number,
    private readonly transmit: (part: Buffer) => void,
    private readonly listener: GroupListener,
  ) {}

  send(message: Buffer): void {
    this.waiting.push(message);
    this.backlog += message.length;
    this.flush();
  }

  changed(members: readonly GroupMember[], joined: readonly GroupMember[], left: readonly GroupMember[]): void {
    // No retransmission is needed if the first part has not been delivered yet.
    const interrupted = joined.length > 0 && this.incomplete.has(memberKey(this.self));
    if (joined.length > 0) this.incomplete.clear();
    for (const member of left) this.incomplete.delete(memberKey(member));
    this.listener.changed(members, joined, left);
    if (interrupted && this.inFlight) this.transmitParts(this.inFlight);
  }

  received(part: Buffer, from: GroupMember): void {
    const flags = part[0] as number;
    const content = part.subarray(1);
    if (flags === (FIRST | LAST)) {
      this.listener.received(content, from);
      return;
    }
    const key = memberKey(from);
    if (flags & FIRST) this.incomplete.set(key, []);
    const parts = this.incomplete.get(key);
    if (!parts) return;
    parts.push(content);
    if (!(flags & LAST)) return;
    this.incomplete.delete(key);
    this.listener.received(Buffer.concat(parts), from);
    if (key !== memberKey(this.self)) return;
    this.inFlight = undefined;
    this.flush();
  }

  private flush(): void {
    while (!this.inFlight) {
      const message = this.waiting.shift();
      if (!message) return;
      this.backlog -= message.length;
      if (message.length > this.limit) this.inFlight = message;
      this.transmitParts(message);
    }
  }

  private transmitParts(message: Buffer): void {
    for (let at = 0; at === 0 || at < message.length; at += this.limit) {
      const part = Buffer.allocUnsafe(1 + Math.min(this.limit, message.length - at));
      part[0] = (at === 0 ? FIRST : 0) | (at + this.limit >= message.length ? LAST : 0);
      message.copy(part, 1, at, at + this.limit);
      this.transmit(part);
    }
  }
}
