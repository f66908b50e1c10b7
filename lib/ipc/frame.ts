/**
 * Frames of the daemon's socket: `length u32 | kind u8 | id u32 | body`, little endian, where the
 * length counts what follows it. An id pairs a reply with its request, so that requests can be sent
 * without waiting for the replies to earlier ones.
 */

export const FRAME = {
  // client to daemon
  hello: 1,
  /** Sent instead of a hello. A responsive daemon closes the connection. */
  ping: 2,
  request: 3,
  subscribe: 4,
  history: 5,
  /** Precedes the hello of a proxied client, and names the remote node where it runs. */
  relayed: 7,
  // both directions: raw data, with the channel number as the id
  data: 6,
  // daemon to client
  welcome: 16,
  /** Part of a reply's text. */
  chunk: 18,
  /** End of a reply that succeeded: the version as three u32. */
  done: 19,
  failed: 20,
  event: 21,
  /** Why a request's reply is delayed, as text for the user. */
  delayed: 22,
} as const;

export type FrameKind = (typeof FRAME)[keyof typeof FRAME];

export const HEADER_SIZE = 9;

/** Largest text that is sent in one chunk, in bytes; a text may be of any length. */
export const CHUNK_SIZE = 256 * 1024;

export function encodeFrame(kind: FrameKind, id: number, text: string): Buffer {
  const size = Buffer.byteLength(text);
  const frame = Buffer.allocUnsafe(HEADER_SIZE + size);
  writeHeader(frame, 0, kind, id, size);
  frame.write(text, HEADER_SIZE, 'utf8');
  return frame;
}

export function encodeData(channel: number, ...parts: readonly Buffer[]): Buffer {
  const head = Buffer.allocUnsafe(HEADER_SIZE);
  writeHeader(
    head,
    0,
    FRAME.data,
    channel,
    parts.reduce((size, { length }) => size + length, 0),
  );
  return Buffer.concat([head, ...parts]);
}

export function writeHeader(into: Buffer, at: number, kind: FrameKind, id: number, bodySize: number): void {
  into.writeUInt32LE(bodySize + HEADER_SIZE - 4, at);
  into[at + 4] = kind;
  into.writeUInt32LE(id, at + 5);
}

/** A protocol violation. The connection must be closed. */
export class FrameError extends Error {
  override readonly name = 'FrameError';
}

/** The size of the length prefix. */
const LENGTH_SIZE = 4;

/** Splits a byte stream into frames. A body is valid only until `deliver` returns. */
export class FrameReader {
  /** A partly received length prefix. */
  private readonly length = Buffer.alloc(LENGTH_SIZE);
  private lengthHeld = 0;
  /** A partly received frame. Chunks are copied into it, because keeping many small buffers would waste memory. */
  private frame: Buffer | undefined;
  private frameHeld = 0;

  constructor(
    /** Largest frame to accept, in bytes; may change between two frames. */
    public limit: number,
    private readonly deliver: (kind: number, id: number, body: Buffer) => void,
  ) {}

  /** Bytes of a frame that is not complete yet. */
  get held(): number {
    return this.frame ? this.frameHeld : 0;
  }

  /** @throws FrameError for a frame that is too large or too small */
  push(chunk: Buffer): void {
    for (let at = 0; at < chunk.length; ) {
      if (this.frame) {
        at += this.fill(this.frame, chunk, at);
        continue;
      }
      if (this.lengthHeld > 0 || chunk.length - at < LENGTH_SIZE) {
        this.length[this.lengthHeld++] = chunk[at++] as number;
        if (this.lengthHeld < LENGTH_SIZE) continue;
        this.lengthHeld = 0;
        this.frame = Buffer.allocUnsafeSlow(this.checked(this.length.readUInt32LE(0)));
        continue;
      }
      const length = this.checked(chunk.readUInt32LE(at));
      at += LENGTH_SIZE;
      if (chunk.length - at < length) this.frame = Buffer.allocUnsafeSlow(length);
      else {
        this.deliverFrame(chunk.subarray(at, at + length));
        at += length;
      }
    }
  }

  private fill(frame: Buffer, chunk: Buffer, from: number): number {
    const copied = chunk.copy(frame, this.frameHeld, from);
    this.frameHeld += copied;
    if (this.frameHeld === frame.length) {
      this.frame = undefined;
      this.frameHeld = 0;
      this.deliverFrame(frame);
    }
    return copied;
  }

  /** @param frame without its length prefix */
  private deliverFrame(frame: Buffer): void {
    this.deliver(frame[0] as number, frame.readUInt32LE(1), frame.subarray(HEADER_SIZE - LENGTH_SIZE));
  }

  private checked(length: number): number {
    if (length > this.limit) throw new FrameError(`message of ${length} bytes is larger than ${this.limit}`);
    if (length < HEADER_SIZE - LENGTH_SIZE) throw new FrameError(`message of ${length} bytes is too small`);
    return length;
  }
}
