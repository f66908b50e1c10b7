/** Packets as bytes, little endian: sequences and ring numbers take six bytes and never wrap. */
import type { CommitEntry, Multicast, NodeId, Packet, RingId, Token } from '../totem/packet.js';

const KINDS = ['multicast', 'token', 'join', 'leave', 'commit', 'merge', 'cancel'] as const;
const EMPTY = Buffer.alloc(0);

/** A growing buffer. One instance is reused, because `take` copies its content. */
class Writer {
  private bytes = Buffer.allocUnsafe(2048);
  private end = 0;

  /** @returns the bytes written since the last call, followed by `rest` */
  take(rest: Buffer = EMPTY): Buffer {
    const written = Buffer.concat([this.bytes.subarray(0, this.end), rest]);
    this.end = 0;
    return written;
  }

  number(value: number, size: number): this {
    if (this.end + size > this.bytes.length) this.bytes = Buffer.concat([this.bytes, Buffer.alloc(this.bytes.length)]);
    this.end = this.bytes.writeUIntLE(value, this.end, size);
    return this;
  }

  numbers(values: readonly number[], size: number): this {
    this.number(values.length, 2);
    for (const value of values) this.number(value, size);
    return this;
  }

  ring({ representative, sequence, incarnation }: RingId): this {
    return this.number(representative, 4).number(sequence, 6).number(incarnation, 4);
  }
}

/** Throws a RangeError on truncated input. */
class Reader {
  private at = 0;

  constructor(private readonly bytes: Buffer) {}

  number(size: number): number {
    const value = this.bytes.readUIntLE(this.at, size);
    this.at += size;
    return value;
  }

  list<Item>(read: () => Item): Item[] {
    return Array.from({ length: this.number(2) }, read);
  }

  ring(): RingId {
    return { representative: this.number(4), sequence: this.number(6), incarnation: this.number(4) };
  }

  rest(): Buffer {
    return this.bytes.subarray(this.at);
  }
}

const writer = new Writer();

export function encodePacket(packet: Packet): Buffer {
  writer.number(KINDS.indexOf(packet.kind), 1);
  switch (packet.kind) {
    case 'multicast':
      writeMulticast(packet);
      writer.number(packet.old ? 1 : 0, 1);
      if (packet.old) writeMulticast(packet.old);
      return writer.take(packet.old ? packet.old.payload : packet.payload);
    case 'token':
      writer.ring(packet.ring);
      for (const field of COUNTERS) writer.number(packet[field], 6);
      return writer.numbers(packet.rtr, 6).take();
    case 'join':
      writer.number(packet.from, 4).number(packet.incarnation, 4).number(packet.ringSequence, 6);
      return writer.numbers(packet.processors, 4).numbers(packet.failed, 4).take();
    case 'leave':
      return writer.number(packet.from, 4).number(packet.incarnation, 4).take();
    case 'commit':
      writer.ring(packet.ring).numbers(packet.members, 4).number(packet.entries.length, 2);
      for (const { incarnation, old, aru, high } of packet.entries)
        writer.number(incarnation, 4).ring(old).number(aru, 6).number(high, 6);
      return writer.take();
    case 'merge':
      return writer.ring(packet.ring).number(packet.from, 4).take();
    case 'cancel':
      return writer.ring(packet.ring).take();
  }
}

const COUNTERS = ['tokenSeq', 'seq', 'aru', 'aruId', 'fcc', 'backlog', 'settled'] as const;

const writeMulticast = ({ ring, seq, from }: Multicast) => writer.ring(ring).number(seq, 6).number(from, 4);

/** @returns undefined if the packet is malformed */
export function decodePacket(bytes: Buffer): Packet | undefined {
  try {
    return read(new Reader(bytes));
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

function read(reader: Reader): Packet | undefined {
  const kind = KINDS[reader.number(1)];
  const node = (): NodeId => reader.number(4);
  switch (kind) {
    case 'multicast': {
      const head = readMulticast(reader);
      if (reader.number(1) === 0) return { ...head, payload: reader.rest() };
      return { ...head, old: { ...readMulticast(reader), payload: reader.rest() } };
    }
    case 'token': {
      const ring = reader.ring();
      const counters = Object.fromEntries(COUNTERS.map((name) => [name, reader.number(6)]));
      return {
        kind,
        ring,
        ...(counters as Pick<Token, (typeof COUNTERS)[number]>),
        rtr: reader.list(() => reader.number(6)),
      };
    }
    case 'join': {
      const head = { from: node(), incarnation: reader.number(4), ringSequence: reader.number(6) };
      return { kind, ...head, processors: reader.list(node), failed: reader.list(node) };
    }
    case 'leave':
      return { kind, from: node(), incarnation: reader.number(4) };
    case 'commit': {
      const entry = (): CommitEntry => {
        const incarnation = reader.number(4);
        return { incarnation, old: reader.ring(), aru: reader.number(6), high: reader.number(6) };
      };
      return { kind, ring: reader.ring(), members: reader.list(node), entries: reader.list(entry) };
    }
    case 'merge':
      return { kind, ring: reader.ring(), from: node() };
    case 'cancel':
      return { kind, ring: reader.ring() };
    default:
      return undefined;
  }
}

function readMulticast(reader: Reader): Multicast {
  const ring = reader.ring();
  return { kind: 'multicast', ring, seq: reader.number(6), from: reader.number(4), payload: EMPTY, old: undefined };
}
