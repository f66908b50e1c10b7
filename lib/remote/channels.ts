/** The client of `metronome relay`. */
import type { CibError } from '../../cib/result/error.js';
import { encodeData, encodeFrame, FRAME, FrameReader } from '../ipc/frame.js';
import { readError } from '../ipc/message.js';
import type { Stream } from '../os/net/stream.js';
import { MAX_FRAME_BYTES, SHELL_CHANNEL } from './relay.js';

interface Opening {
  resolve(opened: { stream: Stream; path: string }): void;
  reject(error: CibError): void;
}

export class Channels {
  private readonly opening = new Map<number, Opening>();
  private readonly open = new Map<number, Channel>();
  private readonly reader = new FrameReader(MAX_FRAME_BYTES, (kind, id, body) => this.deliver(kind, id, body));
  private nextId = SHELL_CHANNEL + 1;

  constructor(
    private readonly write: (bytes: Buffer) => void,
    private readonly fromShell: (chunk: Buffer) => void,
  ) {}

  toShell(text: string): void {
    this.write(encodeData(SHELL_CHANNEL, Buffer.from(text)));
  }

  /** @throws CibError as `connectToDaemon` does on the host */
  connect(daemon: string): Promise<{ stream: Stream; path: string }> {
    const id = this.nextId++;
    return new Promise((resolve, reject) => {
      this.opening.set(id, { resolve, reject });
      this.write(encodeFrame(FRAME.request, id, daemon));
    });
  }

  /** @throws FrameError */
  receive(chunk: Buffer): void {
    this.reader.push(chunk);
  }

  fail(error: CibError): void {
    for (const each of this.opening.values()) each.reject(error);
    for (const each of this.open.values()) each.closed();
    this.opening.clear();
    this.open.clear();
  }

  private deliver(kind: number, id: number, body: Buffer): void {
    if (kind === FRAME.done || kind === FRAME.failed) this.opened(id, kind === FRAME.done, body.toString());
    else if (kind !== FRAME.data) return;
    else if (id === SHELL_CHANNEL) this.fromShell(body);
    else if (body.length > 0) this.open.get(id)?.received(Buffer.from(body));
    else {
      this.open.get(id)?.closed();
      this.open.delete(id);
    }
  }

  private opened(id: number, isOpen: boolean, text: string): void {
    const opening = this.opening.get(id);
    this.opening.delete(id);
    if (isOpen) {
      const stream = new Channel((data) => this.write(encodeData(id, data)));
      this.open.set(id, stream);
      opening?.resolve({ stream, path: text });
    } else opening?.reject(readError(text));
  }
}

class Channel implements Stream {
  /** What has happened before `listen`: a daemon refuses a user at once. */
  private readonly early: Buffer[] = [];
  private listener: { data(chunk: Buffer): void; closed(): void } | undefined;
  private isEnded = false;
  private isClosed = false;

  constructor(private readonly send: (data: Buffer) => void) {}

  listen(data: (chunk: Buffer) => void, closed: () => void): void {
    // As with a socket, nothing arrives before the caller has finished setting up.
    setImmediate(() => {
      for (const chunk of this.early.splice(0)) data(chunk);
      this.listener = { data, closed };
      if (this.isClosed) closed();
    });
  }

  received(chunk: Buffer): void {
    if (this.isClosed) return;
    if (this.listener) this.listener.data(chunk);
    else this.early.push(chunk);
  }

  closed(): void {
    if (this.isClosed) return;
    this.isClosed = this.isEnded = true;
    this.listener?.closed();
  }

  write(data: Buffer): void {
    if (!this.isEnded && data.length > 0) this.send(data);
  }

  end(): void {
    if (!this.isEnded) this.send(Buffer.alloc(0));
    this.isEnded = true;
  }

  destroy(): void {
    this.end();
    queueMicrotask(() => this.closed());
  }

  /** ssh keeps the process alive until the shell closes it. */
  ref(): void {}
  unref(): void {}
}
