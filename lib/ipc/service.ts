import { CibError } from '../../cib/result/error.js';
import type { Accounts } from '../os/accounts.js';
import type { Log } from '../os/logging/log.js';
import { printable } from '../os/logging/printable.js';
import { loadCredentials } from '../os/net/credentials.js';
import type { SocketConnection } from '../os/net/socket-listener.js';
import { listen } from '../os/net/sockets.js';
import { descriptorLimit, yieldToEventLoop } from '../os/processes/process.js';
import { systemClock } from '../os/time/clock.js';
import { Admission, AdmittedClient, admissionLimits } from './admission.js';
import { encodeData, encodeFrame, FRAME, FrameReader } from './frame.js';
import { FrameGatherer } from './gather.js';
import { acceptHello } from './handshake.js';
import type { Identity } from './identity.js';
import { writeError } from './message.js';
import { Turns } from './turns.js';

/** Largest request of a privileged and of an unprivileged client, in bytes. A scheduler request holds a whole CIB. */
const MAX_REQUEST = 256 * 1024 * 1024;
const MAX_USER_REQUEST = 256 * 1024;
/** Largest hello, which contains the client's name. */
const MAX_HELLO = 16 * 1024;
/** A client is evicted if it leaves more bytes than this unread. */
const MAX_BACKLOG = 64 * 1024 * 1024;
/** Reading from a client pauses while it has this many outstanding requests. */
const MAX_OUTSTANDING = 256;

/** An authenticated client of a daemon. */
export interface Caller extends Identity {
  readonly pid: number;
  /** The name that the client gave; not verified. */
  readonly program: string;
  /** The remote node where it runs, if not on this host. */
  readonly remoteNode?: string;
  /** Send an unsolicited event. */
  send(event: object): void;
  /** Send raw data on a channel. */
  sendData(channel: number, ...parts: readonly Buffer[]): void;
}

/** A daemon's request handlers. Requests and replies are JSON. */
export interface DaemonService {
  /** @throws CibError, which is passed on to the client */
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

/**
 * Serve clients on a Unix socket.
 * @returns a function that closes the server
 */
export async function serve(
  service: DaemonService,
  { path, mode, accounts, log }: ServiceOptions,
): Promise<() => void> {
  const admission = new Admission({
    limits: admissionLimits(descriptorLimit()),
    daemon: process.geteuid?.() ?? 0,
    accounts,
    clock: systemClock,
    log,
  });
  const turns = new Turns({ now: systemClock.monotonic, pause: yieldToEventLoop });
  const sessions = new Set<ClientSession>();
  const accept = (connection: SocketConnection) => {
    const admitted = admission.enter(connection);
    if (!admitted) return;
    const session = new ClientSession(admitted, service, turns);
    sessions.add(session);
    connection.onClose(() => sessions.delete(session));
  };
  const server = await listen(path, mode, accept, await loadCredentials());
  return () => {
    server.close();
    for (const session of sessions) session.end();
  };
}

/** Serve a client that authenticated with the pre-shared key. It has root's permissions. */
export function serveTrusted(service: DaemonService, connection: SocketConnection, log: Log): void {
  const identity = { uid: 0, user: 'root', groups: [], privileged: true };
  const admitted = new AdmittedClient(connection, identity, { connections: 1, bytes: 0 }, Infinity, () => {}, log);
  const turns = new Turns({ now: systemClock.monotonic, pause: yieldToEventLoop });
  new ClientSession(admitted, service, turns);
}

/** Serves one client connection. */
class ClientSession {
  readonly caller: Caller & { program: string; remoteNode?: string };
  private readonly reader: FrameReader;
  private readonly output = new FrameGatherer((bytes) => this.write(bytes));
  private isRefused = false;
  private outstanding = 0;
  /** Bytes of requests that have not been answered. */
  private pendingBytes = 0;

  constructor(
    private readonly admitted: AdmittedClient,
    private readonly service: DaemonService,
    private readonly turns: Turns,
  ) {
    const { connection, identity } = admitted;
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
        if (!this.isWithinQuota()) connection.destroy();
      } catch {
        connection.destroy();
      }
    });
    // Queue the disconnect behind the client's requests, which would otherwise register it with the service again.
    connection.onClose(() => turns.take(identity.uid, () => service.gone?.(this.caller)));
  }

  private isWithinQuota(): boolean {
    return this.admitted.setBuffered(this.reader.held + this.pendingBytes + this.admitted.connection.backlog);
  }

  private receive(kind: number, id: number, body: Buffer): void {
    const { connection, identity } = this.admitted;
    if (this.isRefused) return;
    if (kind === FRAME.data) {
      this.service.data?.(id, body, this.caller);
      return;
    }
    const text = body.toString();
    if (kind === FRAME.hello) {
      if (!this.negotiate(id)) return;
      this.caller.program = printable(text, MAX_NAME_LENGTH);
      this.reader.limit = identity.privileged ? MAX_REQUEST : MAX_USER_REQUEST;
      this.admitted.onHandshake();
      return;
    }
    if (kind === FRAME.relayed && identity.privileged) {
      this.caller.remoteNode = text;
      return;
    }
    // Closing the connection also answers a ping.
    if (kind !== FRAME.request) {
      connection.destroy();
      return;
    }
    this.pendingBytes += body.length;
    const size = body.length;
    if (++this.outstanding === MAX_OUTSTANDING) connection.pause();
    this.turns.take(identity.uid, () => void this.answer(id, text, size));
  }

  /** @returns whether the client is served */
  private negotiate(offer: number): boolean {
    try {
      const protocol = acceptHello(offer);
      this.send(encodeFrame(FRAME.welcome, 0, JSON.stringify({ protocol })));
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.isRefused = true;
      this.admitted.log('warning', `Refused a client: ${error.message}`);
      this.send(encodeFrame(FRAME.failed, 0, writeError(error)));
      this.end();
    }
    return !this.isRefused;
  }

  private async answer(id: number, text: string, size: number): Promise<void> {
    try {
      const reply = await this.service.request(parseRequest(text), this.caller);
      this.send(encodeFrame(FRAME.done, id, JSON.stringify(reply ?? null)));
    } catch (error) {
      // A bug in a handler fails only that request.
      if (!(error instanceof CibError)) this.admitted.log('error', `internal error: ${(error as Error).stack}`);
      const reported = error instanceof CibError ? error : new CibError('EIO', 'internal error');
      this.send(encodeFrame(FRAME.failed, id, writeError(reported)));
    }
    this.pendingBytes -= size;
    if (this.outstanding-- === MAX_OUTSTANDING) this.admitted.connection.resume();
  }

  end(): void {
    this.output.flush();
    this.admitted.connection.end();
  }

  private send(frame: Buffer): void {
    this.output.add(frame);
    // Batch output only if several requests are outstanding, since more replies may then follow in this turn.
    if (this.outstanding <= 1) this.output.flush();
  }

  private write(bytes: Buffer): void {
    const { connection } = this.admitted;
    // Only earlier output counts: one reply, such as a transition graph, can exceed the limit.
    const isStalled = connection.backlog > MAX_BACKLOG;
    connection.send(bytes);
    if (isStalled || !this.isWithinQuota()) connection.destroy();
  }
}

const MAX_NAME_LENGTH = 64;

function parseRequest(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new CibError('EPROTO', 'malformed message: not JSON');
  }
}
