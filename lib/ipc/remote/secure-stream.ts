import { createHash, randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import type { SocketConnection } from '../../os/net/socket-listener.js';
import { type Ciphers, Handshake, MAX_PLAIN } from './noise.js';

/** Identifies the protocol and its version. */
const PROLOGUE = Buffer.from('metronome remote 1');
const LENGTH_SIZE = 2;
const HANDSHAKE_TIMEOUT_MS = 10_000;
/** Idle time before the first TCP keepalive probe. */
const KEEPALIVE_DELAY_MS = 5000;

/** Derive the pre-shared key from a key file of any length. */
const sharedKey = (file: Buffer): Buffer => createHash('sha256').update(PROLOGUE).update(file).digest();

/**
 * Authenticate the peer by the pre-shared key, and encrypt the connection.
 * @param side the initiator is the side that connected
 * @throws Error if authentication fails or times out
 */
export async function secure(socket: Socket, key: Buffer, side: 'initiator' | 'responder'): Promise<SocketConnection> {
  if (key.length === 0) throw new Error('the key file is empty');
  // Callers learn of errors through the `close` event.
  socket.on('error', () => socket.destroy());
  socket.setNoDelay(true);
  socket.setKeepAlive(true, KEEPALIVE_DELAY_MS);
  const timeout = setTimeout(() => socket.destroy(new Error('peer is not responding')), HANDSHAKE_TIMEOUT_MS);
  try {
    const messages = new Messages(socket);
    const handshake = new Handshake(sharedKey(key), randomBytes(32), PROLOGUE);
    if (side === 'initiator') {
      socket.write(withLength(handshake.write()));
      handshake.read(await messages.next(), true);
    } else {
      const first = await messages.next();
      handshake.read(first, false);
      socket.write(withLength(handshake.write(undefined, first)));
    }
    return new SecureConnection(socket, messages, handshake.finish(side));
  } catch (error) {
    socket.destroy();
    throw error;
  } finally {
    clearTimeout(timeout);
  }
}

function withLength(message: Buffer): Buffer {
  const length = Buffer.alloc(LENGTH_SIZE);
  length.writeUInt16BE(message.length);
  return Buffer.concat([length, message]);
}

/** Splits the byte stream into length-prefixed messages. */
class Messages {
  private data: Buffer = Buffer.alloc(0);
  private deliver: ((message: Buffer) => void) | undefined;

  constructor(private readonly socket: Socket) {
    socket.on('data', (chunk: Buffer) => {
      this.data = this.data.length === 0 ? chunk : Buffer.concat([this.data, chunk]);
      this.deliverMessages();
    });
  }

  next(): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      this.socket.once('error', reject);
      this.socket.once('close', () => reject(new Error('connection closed')));
      this.onMessage((message) => {
        this.deliver = undefined;
        resolve(message);
      });
    });
  }

  onMessage(deliver: (message: Buffer) => void): void {
    this.deliver = deliver;
    this.deliverMessages();
  }

  private deliverMessages(): void {
    while (this.deliver && this.data.length >= LENGTH_SIZE) {
      const end = LENGTH_SIZE + this.data.readUInt16BE(0);
      if (this.data.length < end) return;
      const message = this.data.subarray(LENGTH_SIZE, end);
      this.data = this.data.subarray(end);
      this.deliver(message);
    }
  }
}

class SecureConnection implements SocketConnection {
  readonly credentials = undefined;

  constructor(
    private readonly socket: Socket,
    private readonly messages: Messages,
    private readonly ciphers: Ciphers,
  ) {}

  get backlog(): number {
    return this.socket.writableLength;
  }

  send(data: Buffer): void {
    if (this.socket.destroyed) return;
    for (let at = 0; at < data.length; at += MAX_PLAIN)
      this.socket.write(withLength(this.ciphers.sending.encrypt(data.subarray(at, at + MAX_PLAIN))));
  }

  end = () => void this.socket.end();
  destroy = () => void this.socket.destroy();
  pause = () => void this.socket.pause();
  resume = () => void this.socket.resume();

  onData(listener: (chunk: Buffer) => void): void {
    this.messages.onMessage((message) => {
      let plain: Buffer;
      try {
        plain = this.ciphers.receiving.decrypt(message);
      } catch {
        // The message was corrupted or tampered with.
        this.socket.destroy();
        return;
      }
      listener(plain);
    });
  }

  onClose(listener: () => void): void {
    if (this.socket.destroyed) listener();
    else this.socket.once('close', listener);
  }
}
