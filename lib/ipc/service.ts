import { CibError } from '../../cib/result/error.js';
import type { Accounts } from '../os/accounts.js';
import type { Log } from '../os/logging/log.js';
import { printable } from '../os/logging/printable.js';
import { loadCredentials } from '../os/net/credentials.js';
import type { SocketConnection } from '../os/net/socket-listener.js';
import { listen } from '../os/net/sockets.js';
import { afterReading, descriptorLimit } from '../os/processes/process.js';
import { systemClock } from '../os/time/clock.js';
import { Admission, admissionLimits, Visitor } from './admission.js';
import { encodeData, encodeFrame, FRAME, FrameReader } from './frame.js';
import { FrameGatherer } from './gather.js';
import { acceptHello } from './handshake.js';
import type { Identity } from './identity.js';
import { writeError } from './message.js';
import { Turns } from './turns.js';

/** Largest request of a privileged client, and of anyone else, in bytes: a CIB to be scheduled is one. */
const MAX_REQUEST = 256 * 1024 * 1024;
const MAX_USER_REQUEST = 256 * 1024;
/** Largest first message, which says what the client is called. */
const MAX_HELLO = 16 * 1024;
/** What may wait for a client that does not read, in bytes. */
const MAX_BACKLOG = 64 * 1024 * 1024;
/** Requests of a client under way, beyond which no more of it is read for a while. */
const MAX_OUTSTANDING = 256;

/** A client of a daemon, as the kernel names it. */
export interface Caller extends Identity {
  readonly pid: number;
  /** What it calls itself. */
  readonly program: string;
  /** The remote node where it runs, if not on this host. */
  readonly remoteNode?: string;
  /** Tell it something that it has not asked for. */
  send(event: object): void;
  /** The same for bytes. */
  sendData(channel: number, ...parts: readonly Buffer[]): void;
}

/** What a daemon does for its clients. Requests and replies are JSON. */
export interface Service {
  /** @throws CibError, which the client gets as it is */
  request(body: unknown, caller: Caller): unknown;
  /** Bytes on a channel that client and daemon have agreed on; valid only until this returns. */
  data?(channel: number, body: Buffer, caller: Caller): void;
  gone?(caller: Caller): void;
}

export interface ServiceOptions {
  readonly path: string;
  /** Permission bits of the socket. */
  readonly mode: number;
  readonly accounts: () => Accounts;
  readonly log: Log;
}

/** Serve clients on a Unix socket. @returns what closes it */
export async function serve(service: Service, { path, mode, accounts, log }: ServiceOptions): Promise<() => void> {
  const admission = new Admission({
    limits: admissionLimits(descriptorLimit()),
    daemon: process.geteuid?.() ?? 0,
    accounts,
    clock: systemClock,
    log,
  });
  const turns = new Turns({ now: systemClock.monotonic, pause: afterReading });
  const attendants = new Set<Attendant>();
  const accept = (connection: SocketConnection) => {
    const visitor = admission.enter(connection);
    if (!visitor) return;
    const attendant = new Attendant(visitor, service, turns);
    attendants.add(attendant);
    connection.onClose(() => {
      attendants.delete(attendant);
      service.gone?.(attendant.caller);
    });
  };
  const server = await listen(path, mode, accept, await loadCredentials());
  return () => {
    server.close();
    for (const attendant of attendants) attendant.end();
  };
}

/** Serve a client that has proven by a key, not by the kernel's word, that it may do anything. */
export function serveTrusted(service: Service, connection: SocketConnection, log: Log): void {
  const identity = { uid: 0, user: 'root', groups: [], privileged: true };
  const visitor = new Visitor(connection, identity, { connections: 1, bytes: 0 }, Infinity, () => {}, log);
  const turns = new Turns({ now: systemClock.monotonic, pause: afterReading });
  const attendant = new Attendant(visitor, service, turns);
  connection.onClose(() => service.gone?.(attendant.caller));
}

/** Deals with one client. */
class Attendant {
  readonly caller: Caller & { program: string; remoteNode?: string };
  private readonly reader: FrameReader;
  private readonly output = new FrameGatherer((bytes) => this.write(bytes));
  private isRefused = false;
  private outstanding = 0;
  /** Bytes of requests that have not been answered. */
  private waiting = 0;

  constructor(
    private readonly visitor: Visitor,
    private readonly service: Service,
    private readonly turns: Turns,
  ) {
    const { connection, identity } = visitor;
    this.caller = {
      ...identity,
      pid: connection.credentials?.pid ?? 0,
      program: '',
      send: (event) => this.send(encodeFrame(FRAME.event, 0, JSON.stringify(event))),
      sendData: (channel, ...parts) => this.send(encodeData(channel, ...parts)),
    };
    this.reader = new FrameReader(MAX_HELLO, (kind, id, body) => this.receive(kind, id, body));
    connection.onData((chunk) => {
      try {
        this.reader.push(chunk);
        if (!this.isWithinShare()) connection.destroy();
      } catch {
        connection.destroy();
      }
    });
  }

  private isWithinShare(): boolean {
    return this.visitor.holds(this.reader.held + this.waiting + this.visitor.connection.backlog);
  }

  private receive(kind: number, id: number, body: Buffer): void {
    const { connection, identity } = this.visitor;
    if (this.isRefused) return;
    if (kind === FRAME.data) {
      this.service.data?.(id, body, this.caller);
      return;
    }
    const text = body.toString();
    if (kind === FRAME.hello) {
      if (!this.negotiate(id)) return;
      this.caller.program = printable(text, LONGEST_NAME);
      this.reader.limit = identity.privileged ? MAX_REQUEST : MAX_USER_REQUEST;
      this.visitor.greeted();
      return;
    }
    if (kind === FRAME.relayed && identity.privileged) {
      this.caller.remoteNode = text;
      return;
    }
    // That is the answer to a ping, too.
    if (kind !== FRAME.request) {
      connection.destroy();
      return;
    }
    this.waiting += body.length;
    const size = body.length;
    if (++this.outstanding === MAX_OUTSTANDING) connection.pause();
    this.turns.take(identity.uid, () => void this.answer(id, text, size));
  }

  /** @returns whether the client is served */
  private negotiate(offer: number): boolean {
    try {
      const protocol = acceptHello(offer);
      // Without a welcome, the version is 1
      if (protocol > 1) this.send(encodeFrame(FRAME.welcome, 0, JSON.stringify({ protocol })));
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.isRefused = true;
      this.visitor.complain('warning', `Refused a client: ${error.message}`);
      this.send(encodeFrame(FRAME.failed, 0, writeError(error)));
      this.end();
    }
    return !this.isRefused;
  }

  private async answer(id: number, text: string, size: number): Promise<void> {
    try {
      const reply = await this.service.request(parsed(text), this.caller);
      this.send(encodeFrame(FRAME.done, id, JSON.stringify(reply ?? null)));
    } catch (error) {
      // A bug in one request is an error to who asked for it.
      if (!(error instanceof CibError)) this.visitor.complain('error', `internal error: ${(error as Error).stack}`);
      const told = error instanceof CibError ? error : new CibError('EIO', 'internal error');
      this.send(encodeFrame(FRAME.failed, id, writeError(told)));
    }
    this.waiting -= size;
    if (this.outstanding-- === MAX_OUTSTANDING) this.visitor.connection.resume();
  }

  end(): void {
    this.output.flush();
    this.visitor.connection.end();
  }

  private send(frame: Buffer): void {
    this.output.add(frame);
    // Only a client with several requests under way may get more in this turn.
    if (this.outstanding <= 1) this.output.flush();
  }

  private write(bytes: Buffer): void {
    const { connection } = this.visitor;
    connection.send(bytes);
    if (connection.backlog > MAX_BACKLOG || !this.isWithinShare()) connection.destroy();
  }
}

const LONGEST_NAME = 64;

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new CibError('EPROTO', 'malformed message: not JSON');
  }
}
