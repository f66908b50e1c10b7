import { connect, type Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';

/** Limits the buffer, so that a server that sends endlessly cannot exhaust memory. */
const MAX_UNREAD_BYTES = 16 * 1024 * 1024;

export const withoutTerminator = (line: string): string => line.replace(/\r?\n$/, '');

interface Server {
  readonly address: string;
  readonly port: number;
  /** The host name to request in a TLS handshake. */
  readonly name?: string | undefined;
}

/**
 * @param signal destroys the socket
 * @throws if the connection fails
 */
export async function openSocket(
  { address, port, name }: Server,
  signal: AbortSignal,
  secure: boolean,
): Promise<Socket> {
  // Real servers are identified by address, so there is no name to verify a certificate against
  const socket = secure
    ? connectSecurely({ host: address, port, rejectUnauthorized: false, ...(name && { servername: name }) })
    : connect({ host: address, port });
  const abort = () => socket.destroy(new Error('timed out'));
  signal.addEventListener('abort', abort, { once: true });
  socket.once('close', () => signal.removeEventListener('abort', abort));
  await new Promise<void>((resolve, reject) => {
    socket.once(secure ? 'secureConnect' : 'connect', resolve);
    socket.once('error', reject);
  });
  return socket;
}

/** A TCP connection with buffered reads of lines or bytes. */
export class Conversation {
  private received = Buffer.alloc(0);
  private ended = false;
  private failure: Error | undefined;
  private wake = () => {};

  private constructor(private readonly socket: Socket) {
    socket.on('data', (chunk: Buffer) => {
      this.received = Buffer.concat([this.received, chunk]);
      if (this.received.length > MAX_UNREAD_BYTES) socket.destroy(new Error('response too long'));
      this.wake();
    });
    socket.on('close', () => {
      this.ended = true;
      this.wake();
    });
    socket.on('end', () => {
      this.ended = true;
      this.wake();
    });
    socket.on('error', (error) => {
      this.failure = error;
      this.wake();
    });
  }

  /**
   * @param signal closes the connection
   * @throws if the connection fails
   */
  static async open(server: Server, signal: AbortSignal, secure = false): Promise<Conversation> {
    return new Conversation(await openSocket(server, signal, secure));
  }

  get localAddress(): { readonly address: string; readonly port: number } {
    return { address: this.socket.localAddress ?? '', port: this.socket.localPort ?? 0 };
  }

  send(data: string | Buffer): void {
    this.socket.write(data);
  }

  /** Close the sending side. */
  finish(): void {
    this.socket.end();
  }

  close(): void {
    this.socket.destroy();
  }

  /** The next line with its terminator; undefined at the end of the stream. */
  async line(): Promise<string | undefined> {
    let end = this.received.indexOf('\n');
    while (end < 0 && (await this.waitForData())) end = this.received.indexOf('\n');
    if (end < 0 && this.received.length === 0) return undefined;
    return this.take(end < 0 ? this.received.length : end + 1).toString();
  }

  /** @throws if the connection closes before `length` bytes have arrived */
  async bytes(length: number): Promise<Buffer> {
    while (this.received.length < length)
      if (!(await this.waitForData())) throw new Error('connection closed during the response');
    return this.take(length);
  }

  /** Fewer bytes only if the connection ends or fails first. */
  async bytesUpTo(length: number): Promise<Buffer> {
    while (this.received.length < length) if (!(await this.waitForData().catch(() => false))) break;
    return this.take(length);
  }

  /**
   * Read a line that must match a pattern.
   * @throws with the line if it does not
   */
  async expect(pattern: RegExp): Promise<string> {
    const rawLine = await this.line();
    if (rawLine === undefined) throw new Error('connection closed without a response');
    const line = withoutTerminator(rawLine);
    if (!pattern.test(line)) throw new Error(line);
    return line;
  }

  private take(length: number): Buffer {
    const taken = this.received.subarray(0, length);
    this.received = this.received.subarray(length);
    return taken;
  }

  /**
   * Wait for more data.
   * @returns false at the end of the stream
   */
  private async waitForData(): Promise<boolean> {
    const before = this.received.length;
    while (this.received.length === before) {
      if (this.failure) throw this.failure;
      if (this.ended) return false;
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
    }
    return true;
  }
}
