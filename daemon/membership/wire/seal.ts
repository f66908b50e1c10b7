/** Authenticated encryption of datagrams: AES-256-GCM, with a new session key each time a sender starts. */
import { createCipheriv, createDecipheriv, hkdfSync } from 'node:crypto';

/** `version u8 | node u32 | session 8 bytes | counter u48`, then the ciphertext and its tag. */
const HEADER_BYTES = 19;
const TAG_BYTES = 16;
const VERSION = 1;
const SESSION_ID_BYTES = 8;

/** The bytes that encryption adds to a datagram. */
export const OVERHEAD = HEADER_BYTES + TAG_BYTES;

export interface Envelope {
  readonly node: number;
  /** The sender's session id, in hexadecimal. */
  readonly session: string;
  /** Grows with each datagram of a session. */
  readonly counter: number;
}

/** Derives a session key from the cluster's `authkey`, which may have any length. */
export const sessionKey = (authkey: Buffer, session: string): Buffer =>
  Buffer.from(hkdfSync('sha256', authkey, Buffer.from(session, 'hex'), 'metronome membership', 32));

const nonceOf = (counter: number): Buffer => {
  const nonce = Buffer.alloc(12);
  nonce.writeUIntLE(counter, 0, 6);
  return nonce;
};

export function seal(key: Buffer, { node, session, counter }: Envelope, content: Buffer): Buffer {
  const header = Buffer.allocUnsafe(HEADER_BYTES);
  header[0] = VERSION;
  header.writeUInt32LE(node, 1);
  header.write(session, 5, SESSION_ID_BYTES, 'hex');
  header.writeUIntLE(counter, 5 + SESSION_ID_BYTES, 6);
  const cipher = createCipheriv('aes-256-gcm', key, nonceOf(counter));
  cipher.setAAD(header);
  const ciphertext = cipher.update(content);
  cipher.final();
  return Buffer.concat([header, ciphertext, cipher.getAuthTag()]);
}

/** Read the header, which is not authenticated yet. */
export function readEnvelope(datagram: Buffer): Envelope | undefined {
  if (datagram.length < OVERHEAD || datagram[0] !== VERSION) return undefined;
  return {
    node: datagram.readUInt32LE(1),
    session: datagram.toString('hex', 5, 5 + SESSION_ID_BYTES),
    counter: datagram.readUIntLE(5 + SESSION_ID_BYTES, 6),
  };
}

/** @returns undefined if authentication fails */
export function unseal(key: Buffer, { counter }: Envelope, datagram: Buffer): Buffer | undefined {
  const decipher = createDecipheriv('aes-256-gcm', key, nonceOf(counter), { authTagLength: TAG_BYTES });
  decipher.setAAD(datagram.subarray(0, HEADER_BYTES));
  decipher.setAuthTag(datagram.subarray(datagram.length - TAG_BYTES));
  const content = decipher.update(datagram.subarray(HEADER_BYTES, datagram.length - TAG_BYTES));
  try {
    decipher.final();
    return content;
  } catch {
    return undefined;
  }
}
