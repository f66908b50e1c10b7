import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { encodeFrame, FRAME, type FrameKind, FrameReader } from '../../ipc/frame.js';
import { helloId } from '../../ipc/handshake.js';
import { readError } from '../../ipc/message.js';
import type { Stream } from '../../os/net/stream.js';
import { nextSerial } from '../../os/serial.js';
import { inProcessDaemons } from '../in-process.js';
import { connectOnNode } from '../listener.js';
import { oursOrPacemakers } from '../pacemaker/fallback.js';
import { awaitReply } from '../reply.js';
import type {
  ClientEnvironment,
  HistoryRange,
  Interest,
  JournalEntry,
  LiveClient,
  Notification,
  Reply,
} from './client.js';
import { AGENT_SUFFIX, getVersion, MAX_COMMAND_LENGTH, readEntries, writeHello, writeRequest } from './protocol.js';
import { continueIfUnstored, reportDelay, unansweredError } from './unstored.js';

/** The daemon splits replies into chunks, but sends each notification as one frame. */
const MAX_FRAME_BYTES = 0x7fff_ffff;

/** The nesting limit of the fast parser. */
const MAX_DEPTH = 256;

export interface About {
  /** Command line, for the daemon's journal; defaults to this process's command line. */
  readonly command?: string | undefined;
  readonly node?: string | undefined;
}

/**
 * Connect to the CIB daemon. `program` names the tool in logs and in `update-client`.
 * @throws CibError `ENOTCONN` if no daemon listens, `EACCES` if it does not accept this user
 */
export async function openLive(env: ClientEnvironment, program: string, about: About = {}): Promise<LiveClient> {
  return oursOrPacemakers(env, openOurs(env, program, about), async (commands) => {
    const { PacemakerCib } = await import('../pacemaker/cib.js');
    return new PacemakerCib(commands);
  });
}

async function openOurs(env: ClientEnvironment, program: string, about: About): Promise<LiveClient> {
  const daemons = inProcessDaemons.find?.();
  if (daemons) return daemons.openCib(program, about.command);
  const { stream, path } = await connectOnNode('cib', env);
  const client = new Connection(stream, path, (env.OCF_RESOURCE_INSTANCE ?? env.DRBD_RESOURCE) !== undefined);
  client.sendHello(env, program, about);
  return client;
}

/** The shell commands of `crm test --live` can hold a password in any form. */
const RUNS_CHECK = /\btes?t? (?:\S+ )*?--(?:p[robe]*|rea[dy]*)(?=[ =])/;

/** A command line as the journal records it. The caller has masked its secret arguments. */
function redactCommand(command: string): string {
  const line = command.slice(0, MAX_COMMAND_LENGTH);
  const match = RUNS_CHECK.exec(line);
  return match ? line.slice(0, match.index + match[0].length) : line;
}

const notConnected = (): CibError => new CibError('ENOTCONN');

/** Lists what only reads, so that the client need not load the table of operations. */
function mayWrite({ operation, options, secret }: Request): boolean {
  if (options?.dryRun || secret?.step === 'get' || secret?.step === 'list') return false;
  return !['query', 'ping', 'noop', 'trial', 'follow'].includes(operation);
}

interface RawReply {
  readonly body: Buffer;
  readonly chunks: readonly Buffer[];
}

/** A request that waits for its reply. */
interface PendingRequest {
  readonly chunks: Buffer[];
  /** The last reason for a delay that was reported. */
  delay?: string;
  done(body: Buffer, chunks: readonly Buffer[]): void;
  failed(error: CibError): void;
}

class Connection implements LiveClient {
  readonly backend = 'live';
  private readonly pending = new Map<number, PendingRequest>();
  private readonly listeners = new Set<(change: Notification) => void>();
  private parsePatch: ((text: string) => Element) | undefined;
  private nextId = 1;
  private readonly closeListeners: (() => void)[] = [];
  private closed = false;
  /** The daemon has left a request unanswered, and so may never close its end. */
  private isHung = false;
  /** The daemon has refused the connection, and so has performed no request. */
  private isRefused = false;
  /** Why it was closed. */
  private closeReason = notConnected();

  constructor(
    private readonly stream: Stream,
    readonly location: string,
    /** A recovery may be waiting for this client, so it must not wait for a fencing. */
    private readonly isAgent: boolean,
  ) {
    const reader = new FrameReader(MAX_FRAME_BYTES, (kind, id, body) => this.receive(kind, id, body));
    const receive = (chunk: Buffer) => {
      try {
        reader.push(chunk);
      } catch {
        stream.destroy();
      }
    };
    stream.listen(receive, () => this.lost());
    // A client with nothing outstanding must not keep its process alive.
    stream.unref();
  }

  /** Send the hello. Requests may follow at once; if the daemon refuses the connection, they fail with its error. */
  sendHello({ CIB_user, SUDO_USER }: ClientEnvironment, program: string, about: About): void {
    const line = redactCommand(about.command ?? [program, ...process.argv.slice(2)].join(' '));
    const command = this.isAgent ? line.slice(0, MAX_COMMAND_LENGTH - AGENT_SUFFIX.length) + AGENT_SUFFIX : line;
    const hello = {
      program,
      command,
      ...(CIB_user && { user: CIB_user }),
      node: about.node,
    };
    this.stream.write(encodeFrame(FRAME.hello, helloId(), writeHello({ ...hello, sudoUser: SUDO_USER })));
  }

  async call(request: Request): Promise<Reply> {
    return this.ask(request).then(async ({ body, chunks }) => {
      const version = getVersion(body);
      return chunks.length === 0 ? { version } : { version, output: await parse(textOf(chunks)) };
    }, continueIfUnstored);
  }

  async queryText(request: Request): Promise<string> {
    const reply = await this.ask(request).catch(continueIfUnstored);
    return 'chunks' in reply ? textOf(reply.chunks) : '';
  }

  async subscribe(listener: (change: Notification) => void, interest?: Interest): Promise<() => void> {
    this.parsePatch ??= (await import('../../../cib/xml/parse.js')).parseXml;
    const isNew = !this.listeners.has(listener);
    const unsubscribe = (): void => {
      this.listeners.delete(listener);
      if (this.listeners.size === 0 && this.pending.size === 0) this.stream.unref();
    };
    this.listeners.add(listener);
    await this.exchange(FRAME.subscribe, interest ? JSON.stringify(interest) : '').catch((error: unknown) => {
      if (isNew) unsubscribe();
      throw error;
    });
    this.stream.ref();
    return unsubscribe;
  }

  async history(range: HistoryRange): Promise<readonly JournalEntry[]> {
    return readEntries(textOf((await this.exchange(FRAME.history, JSON.stringify(range))).chunks));
  }

  async close(): Promise<void> {
    this.closed = true;
    if (this.isHung) this.stream.destroy();
    else this.stream.end();
  }

  private ask(request: Request): Promise<RawReply> {
    const isSent = !this.closed;
    const reply = this.exchange(FRAME.request, writeRequest(this.isAgent ? ofAgent(request) : request));
    if (!isSent || !mayWrite(request)) return reply;
    return reply.catch((error: CibError) => {
      const isLost = error === this.closeReason && !this.isRefused;
      throw isLost || (this.isHung && error.code === 'ETIME') ? unansweredError(error) : error;
    });
  }

  private exchange(kind: FrameKind, body: string): Promise<RawReply> {
    return awaitReply(this.send(kind, body), 'the CIB manager', () => {
      this.isHung = true;
    });
  }

  private send(kind: FrameKind, body: string): Promise<RawReply> {
    return new Promise((resolve, reject) => {
      if (this.closed) {
        reject(this.closeReason);
        return;
      }
      const id = this.nextId;
      this.nextId = nextSerial(id);
      this.pending.set(id, {
        chunks: [],
        done: (end, chunks) => resolve({ body: Buffer.from(end), chunks }),
        failed: reject,
      });
      this.stream.ref();
      this.stream.write(encodeFrame(kind, id, body));
    });
  }

  private receive(kind: number, id: number, body: Buffer): void {
    switch (kind) {
      case FRAME.chunk:
        this.pending.get(id)?.chunks.push(Buffer.from(body));
        return;
      case FRAME.done:
        this.resolveRequest(id, (request) => request.done(body, request.chunks));
        return;
      case FRAME.failed: {
        const error = readError(body.toString());
        // Id 0 refers to the connection itself.
        this.isRefused ||= id === 0;
        if (id === 0) this.lost(error);
        else this.resolveRequest(id, (request) => request.failed(error));
        return;
      }
      case FRAME.delayed:
        this.noteDelay(id, body.toString());
        return;
      case FRAME.event:
        this.notify(body.toString());
    }
  }

  private noteDelay(id: number, reason: string): void {
    const request = this.pending.get(id);
    if (!request || request.delay === reason) return;
    request.delay = reason;
    reportDelay(reason);
  }

  private resolveRequest(id: number, complete: (request: PendingRequest) => void): void {
    const request = this.pending.get(id);
    if (!request) return;
    this.pending.delete(id);
    if (this.pending.size === 0 && this.listeners.size === 0) this.stream.unref();
    complete(request);
  }

  /** Synchronous, so that no later reply overtakes a notification. */
  private notify(body: string): void {
    if (!this.parsePatch) return;
    const end = body.indexOf('\n');
    let change: Notification;
    try {
      change = { ...JSON.parse(body.slice(0, end)), patch: this.parsePatch(body.slice(end + 1)) };
    } catch {
      // A subscriber must not miss a change silently
      this.lost(new CibError('EPROTO', 'malformed notification from the CIB daemon'));
      return;
    }
    for (const listener of this.listeners) listener(change);
  }

  onClosed(listener: () => void): void {
    this.closeListeners.push(listener);
  }

  private lost(error = this.closeReason): void {
    const wasOpen = !this.closed;
    this.closed = true;
    this.closeReason = error;
    const lost = [...this.pending.values()];
    this.pending.clear();
    for (const request of lost) request.failed(error);
    this.stream.destroy();
    if (wasOpen) for (const listener of this.closeListeners) listener();
  }
}

/** The full XML parser is rarely needed, so it is loaded lazily. */
async function parse(text: string): Promise<Element> {
  const { parsePlain } = await import('../../../cib/xml/plain.js');
  const plain = parsePlain(text, MAX_DEPTH);
  if (plain) return plain;
  const { parseXml } = await import('../../../cib/xml/parse.js');
  return parseXml(text);
}

function textOf(chunks: readonly Buffer[]): string {
  return chunks.length === 1 ? (chunks[0] as Buffer).toString() : Buffer.concat(chunks).toString();
}

const ofAgent = (request: Request): Request => ({
  ...request,
  options: { ...request.options, acceptsProvisional: true },
  note: { ...request.note, origins: [{ kind: 'agent' }] },
});
