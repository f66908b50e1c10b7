import { CibError } from '../../cib/result/error.js';
import { encodeData, encodeFrame, FRAME, FrameError, FrameReader } from '../ipc/frame.js';
import { FrameGatherer } from '../ipc/gather.js';
import { helloId } from '../ipc/handshake.js';
import type { DaemonName, LocationEnvironment } from '../ipc/location.js';
import { readError } from '../ipc/message.js';
import { tryParseJson } from '../os/json.js';
import type { Stream } from '../os/net/stream.js';
import { nextSerial } from '../os/serial.js';
import { inProcessDaemons } from './in-process.js';
import { connectOnNode } from './listener.js';
import { awaitReply } from './reply.js';

/** A reply of any size comes as one frame. */
const MAX_FRAME_BYTES = 0x7fff_ffff;

/** A connection to a daemon that speaks JSON (`lib/ipc/service.ts`). */
export interface Connection {
  /** @throws CibError the daemon's error, or `ENOTCONN` if it exits meanwhile */
  request<Reply>(body: object): Promise<Reply>;
  /** Subscribes to the daemon's notifications. A listener keeps the process alive. */
  onEvent(listener: (event: unknown) => void): void;
  /** Send bytes on a channel that client and daemon have agreed on. */
  send(channel: number, data: Buffer): void;
  /** Bytes from the daemon; valid only until the listener returns. */
  onData(listener: (channel: number, data: Buffer) => void): void;
  /** The daemon has closed the connection. */
  onClosed(listener: () => void): void;
  close(): void;
}

interface PendingRequest {
  done(reply: unknown): void;
  failed(error: CibError): void;
}

/**
 * Connect to a daemon of this host.
 * @param program the client's name, for the daemon's log
 * @throws CibError `ENOTCONN` if it does not run, `EACCES` if it does not serve this user
 */
export async function connectDaemon(name: DaemonName, env: LocationEnvironment, program: string): Promise<Connection> {
  const daemons = inProcessDaemons.find?.();
  if (daemons) return daemons.connect(name, program);
  const { stream } = await connectOnNode(name, env);
  return connectionOver(stream, program);
}

/** A connection over an open stream. */
export const connectionOver = (stream: Stream, program: string): Connection => new StreamConnection(stream, program);

class StreamConnection implements Connection {
  private readonly pending = new Map<number, PendingRequest>();
  private readonly eventListeners: ((event: unknown) => void)[] = [];
  private readonly closeListeners: (() => void)[] = [];
  private dataListener: (channel: number, data: Buffer) => void = () => {};
  private readonly output = new FrameGatherer((bytes) => this.stream.write(bytes));
  private nextId = 1;
  /** The error for all further requests. */
  private closed: CibError | undefined;
  /** A request was abandoned. */
  private isHung = false;

  constructor(
    private readonly stream: Stream,
    program: string,
  ) {
    const reader = new FrameReader(MAX_FRAME_BYTES, (kind, id, body) => this.receive(kind, id, body));
    stream.listen(
      (chunk) => {
        try {
          reader.push(chunk);
        } catch (error) {
          if (!(error instanceof FrameError)) throw error;
          this.handleDisconnect(new CibError('EPROTO', error.message));
          stream.destroy();
        }
      },
      () => this.handleDisconnect(new CibError('ENOTCONN')),
    );
    stream.write(encodeFrame(FRAME.hello, helloId(), program));
    // A client with nothing outstanding must not keep its process alive.
    stream.unref();
  }

  request<Reply>(body: object): Promise<Reply> {
    const replied = new Promise<Reply>((resolve, reject) => {
      if (this.closed) {
        reject(this.closed);
        return;
      }
      const id = this.nextId;
      this.nextId = nextSerial(id);
      this.pending.set(id, { done: (reply) => resolve(reply as Reply), failed: reject });
      this.stream.ref();
      this.output.add(encodeFrame(FRAME.request, id, JSON.stringify(body)));
    });
    return awaitReply(replied, 'a cluster daemon', () => {
      this.isHung = true;
    });
  }

  onEvent(listener: (event: unknown) => void): void {
    this.eventListeners.push(listener);
    this.stream.ref();
  }

  send(channel: number, data: Buffer): void {
    if (this.closed) return;
    this.output.flush();
    this.stream.write(encodeData(channel, data));
  }

  onData(listener: (channel: number, data: Buffer) => void): void {
    this.dataListener = listener;
  }

  onClosed(listener: () => void): void {
    this.closeListeners.push(listener);
  }

  close(): void {
    this.closed ??= new CibError('ENOTCONN');
    this.output.flush();
    this.stream.end();
    // A daemon that hangs never closes its end.
    if (this.isHung) this.stream.destroy();
    else if (this.pending.size > 0) this.stream.unref();
  }

  private receive(kind: number, id: number, body: Buffer): void {
    if (kind === FRAME.data) {
      this.dataListener(id, body);
      return;
    }
    if (kind !== FRAME.done && kind !== FRAME.failed && kind !== FRAME.event) return;
    const text = body.toString();
    const value = parseBody(text, kind !== FRAME.done);
    if (kind === FRAME.done) this.takeRequest(id)?.done(value);
    else if (kind === FRAME.event) for (const listener of this.eventListeners) listener(value);
    // An error without an id concerns the whole connection.
    else if (id === 0) this.handleDisconnect(readError(text));
    else this.takeRequest(id)?.failed(readError(text));
  }

  private takeRequest(id: number): PendingRequest | undefined {
    const item = this.pending.get(id);
    this.pending.delete(id);
    if (this.pending.size === 0 && this.eventListeners.length === 0) this.stream.unref();
    return item;
  }

  private handleDisconnect(error: CibError): void {
    if (this.closed) return;
    this.closed = error;
    for (const item of this.pending.values()) item.failed(error);
    this.pending.clear();
    for (const listener of this.closeListeners) listener();
  }
}

/** @throws FrameError */
function parseBody(text: string, mustBeObject: boolean): unknown {
  const value = tryParseJson(text);
  if (mustBeObject ? typeof value === 'object' && value !== null : value !== undefined) return value;
  throw new FrameError('malformed message from the daemon');
}
