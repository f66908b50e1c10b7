/**
 * Packs small messages into one packet, and fragments large ones. A payload is a sequence of chunks, each `flags u8 |
 * length u32 | bytes`.
 */
import type { NodeId } from './packet.js';

const FIRST = 1;
const LAST = 2;
const CHUNK_HEADER = 5;

interface QueuedMessage {
  readonly data: Buffer;
  sent: number;
}

/** Messages that wait to be sent, in order. */
export class Outbox {
  /** Starts at `head`. It is compacted periodically, which is cheaper than shifting. */
  private queue: QueuedMessage[] = [];
  private head = 0;
  /** The bytes that have not been sent yet. */
  bytes = 0;

  /** @param size of a payload, in bytes */
  constructor(private readonly size: number) {}

  get isEmpty(): boolean {
    return this.head === this.queue.length;
  }

  /** The approximate number of packets queued. */
  get backlog(): number {
    return this.isEmpty ? 0 : Math.ceil((this.bytes + (this.queue.length - this.head) * CHUNK_HEADER) / this.size);
  }

  add(data: Buffer): void {
    this.queue.push({ data, sent: 0 });
    this.bytes += data.length;
  }

  /** The next payload. */
  take(): Buffer {
    const parts: Buffer[] = [];
    let room = this.size;
    while (!this.isEmpty && room > CHUNK_HEADER) {
      const waiting = this.queue[this.head] as QueuedMessage;
      const { data, sent } = waiting;
      const end = Math.min(data.length, sent + room - CHUNK_HEADER);
      const header = Buffer.allocUnsafe(CHUNK_HEADER);
      header[0] = (sent === 0 ? FIRST : 0) | (end === data.length ? LAST : 0);
      header.writeUInt32LE(end - sent, 1);
      parts.push(header, data.subarray(sent, end));
      room -= CHUNK_HEADER + end - sent;
      this.bytes -= end - sent;
      waiting.sent = end;
      if (end === data.length) this.drop();
    }
    return Buffer.concat(parts);
  }

  /** Resend a partly sent message from its start, because a new ring discards earlier fragments. */
  restart(): void {
    const waiting = this.queue[this.head];
    if (!waiting) return;
    this.bytes += waiting.sent;
    waiting.sent = 0;
  }

  private drop(): void {
    this.head++;
    if (this.head < 1024 && !this.isEmpty) return;
    this.queue = this.queue.slice(this.head);
    this.head = 0;
  }
}

/** Reassembles each sender's messages. */
export class Assembler {
  private readonly parts = new Map<NodeId, Buffer[]>();

  /** @returns the messages that this payload completes */
  add(from: NodeId, payload: Buffer): Buffer[] {
    const complete: Buffer[] = [];
    for (let at = 0; at + CHUNK_HEADER <= payload.length; ) {
      const flags = payload[at] as number;
      const end = at + CHUNK_HEADER + payload.readUInt32LE(at + 1);
      const part = payload.subarray(at + CHUNK_HEADER, end);
      at = end;
      if (flags === (FIRST | LAST)) {
        complete.push(part);
        continue;
      }
      const before = flags & FIRST ? [] : this.parts.get(from);
      // The first fragment was sent on an earlier ring, without this processor.
      if (!before) continue;
      before.push(part);
      if (flags & LAST) {
        this.parts.delete(from);
        complete.push(Buffer.concat(before));
      } else this.parts.set(from, before);
    }
    return complete;
  }
}
