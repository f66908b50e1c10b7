import { connect, type Socket } from 'node:net';
import { nextSerial } from '../serial.js';
import { type BusMessage, type BusValue, readMessage, writeMessage } from './message.js';

/** A D-Bus error reply. */
export class BusError extends Error {
  constructor(
    /** `org.freedesktop.systemd1.NoSuchUnit` … */
    readonly code: string,
    message: string,
  ) {
    super(message);
  }
}

/** An object of a service, and the interface to call. */
export interface BusObject {
  readonly destination: string;
  readonly path: string;
  readonly interface: string;
}

/** A connection to a message bus. */
export interface Bus {
  /**
   * Calls a method with string arguments.
   * @throws BusError
   */
  call(object: BusObject, method: string, ...texts: readonly string[]): Promise<readonly BusValue[]>;
  /** Receives the signals that match an `AddMatch` rule. */
  onSignal(listener: (signal: BusMessage) => void): void;
  onClosed(listener: () => void): void;
  close(): void;
}

const SYSTEM_BUS = '/run/dbus/system_bus_socket';
/** The bus itself, as a service. */
export const BUS: BusObject = {
  destination: 'org.freedesktop.DBus',
  path: '/org/freedesktop/DBus',
  interface: 'org.freedesktop.DBus',
};

/**
 * The bus of this host's system services.
 * @throws BusError if it cannot be reached
 */
export async function connectSystemBus(env: Readonly<Record<string, string | undefined>>): Promise<Bus> {
  const [, given] = /^unix:path=([^,;]+)/.exec(env['DBUS_SYSTEM_BUS_ADDRESS'] ?? '') ?? [];
  const socket = connect(given ?? SYSTEM_BUS);
  await authenticate(socket);
  const bus = new SocketBus(socket);
  await bus.call(BUS, 'Hello');
  return bus;
}

/** EXTERNAL authentication: the bus checks the claimed uid against the socket's credentials. */
function authenticate(socket: Socket): Promise<void> {
  return new Promise((resolve, reject) => {
    const failed = (why: string) => reject(new BusError('org.freedesktop.DBus.Error.NoServer', why));
    socket.once('error', (error) => failed(error.message));
    socket.once('close', () => failed('connection closed'));
    socket.once('data', (answer) => {
      if (!answer.toString().startsWith('OK')) {
        socket.destroy();
        failed('access denied');
        return;
      }
      socket.write('BEGIN\r\n');
      resolve();
    });
    const uid = Buffer.from(String(process.getuid?.() ?? 0)).toString('hex');
    socket.write(`\0AUTH EXTERNAL ${uid}\r\n`);
  });
}

class SocketBus implements Bus {
  private readonly waiting = new Map<number, (reply: BusMessage) => void>();
  private readonly listeners: ((signal: BusMessage) => void)[] = [];
  private readonly closeListeners: (() => void)[] = [];
  private serial = 0;
  private pending: Buffer = Buffer.alloc(0);

  constructor(private readonly socket: Socket) {
    socket.on('data', (chunk: Buffer) => this.receive(chunk));
    socket.on('close', () => this.closed());
  }

  async call(object: BusObject, member: string, ...body: readonly string[]): Promise<readonly BusValue[]> {
    const serial = nextSerial(this.serial);
    this.serial = serial;
    const reply = await new Promise<BusMessage>((resolve) => {
      this.waiting.set(serial, resolve);
      const signature = body.length > 0 ? 's'.repeat(body.length) : undefined;
      if (this.socket.destroyed) this.closed();
      else this.socket.write(writeMessage({ kind: 'call', serial, ...object, member, signature, body }));
    });
    if (reply.kind === 'error') throw new BusError(reply.errorName ?? '', String(reply.body[0] ?? reply.errorName));
    return reply.body;
  }

  onSignal(listener: (signal: BusMessage) => void): void {
    this.listeners.push(listener);
  }

  onClosed(listener: () => void): void {
    this.closeListeners.push(listener);
  }

  close(): void {
    this.socket.destroy();
  }

  private receive(chunk: Buffer): void {
    this.pending = this.pending.length === 0 ? chunk : Buffer.concat([this.pending, chunk]);
    for (let next = readMessage(this.pending); next; next = readMessage(this.pending)) {
      this.pending = this.pending.subarray(next.size);
      const { message } = next;
      if (message.kind === 'signal') for (const listener of this.listeners) listener(message);
      const resolve = message.replyTo === undefined ? undefined : this.waiting.get(message.replyTo);
      if (message.replyTo !== undefined) this.waiting.delete(message.replyTo);
      resolve?.(message);
    }
  }

  private closed(): void {
    const error = { kind: 'error', serial: 0, errorName: 'org.freedesktop.DBus.Error.Disconnected' } as const;
    for (const resolve of this.waiting.values()) resolve({ ...error, body: ['D-Bus connection lost'] });
    this.waiting.clear();
    for (const listener of this.closeListeners.splice(0)) listener();
  }
}
