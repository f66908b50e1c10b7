import { createHash, randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import type { SocketConnection } from '../../os/net/socket-listener.js';
import { type Ciphers, Handshake, MAX_PLAIN } from './noise.js';

/** Version of what is spoken over the connection. */
const PROLOGUE = Buffer.from('metronome remote 1');
const LENGTH_SIZE = 2;
/** Milliseconds in which the other side has to prove that it has the key. */
const HANDSHAKE_TIMEOUT_MS = 10_000;
/** Milliseconds of silence after which the system asks whether the other side is still there. */
const KEEP_ALIVE = 5000;

/** The key of a handshake, of the content of a key file of any length. */
const sharedKey = (file: Buffer): Buffer => createHash('sha256').update(PROLOGUE).update(file).digest();

/**
 * Encrypt a connection, once the other side has proven that it has the same key.
 * @param side which of both has connected: the initiator
 * @throws Error if it has not, or takes too long
 */
export async function secure(socket: Socket, key: Buffer, side: 'initiator' | 'responder'): Promise<SocketConnection> {
  if (key.length === 0) throw new Error('the key file is empty');
  // Whoever waits hears of it by `close`.
  socket.on('error', () => socket.destroy());
  socket.setNoDelay(true);
  socket.setKeepAlive(true, KEEP_ALIVE);
  const late = setTimeout(() => socket.destroy(new Error('peer is not responding')), HANDSHAKE_TIMEOUT_MS);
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
    clearTimeout(late);
  }
}

function withLength(message: Buffer): Buffer {
  const length = Buffer.alloc(LENGTH_SIZE);
  length.writeUInt16BE(message.length);
  return Buffer.concat([length, message]);
}

/** Cuts what arrives into messages. */
class Messages {
  private data: Buffer = Buffer.alloc(0);
  private deliver: ((message: Buffer) => void) | undefined;

  constructor(private readonly socket: Socket) {
    socket.on('data', (chunk: Buffer) => {
      this.data = this.data.length === 0 ? chunk : Buffer.concat([this.data, chunk]);
      this.cut();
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
    this.cut();
  }

  private cut(): void {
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
        // Somebody has changed it on its way.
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
