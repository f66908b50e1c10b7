import { FEATURE_SET } from '../../cib/document/empty.js';
import type { Origin, Request, Version } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import { type ParseLimits, parseXml } from '../../cib/xml/parse.js';
import type { HistoryRange, Interest, JournalEntry } from '../../lib/clients/cib/client.js';
import {
  putVersion,
  RequestReader,
  readHello,
  readInterest,
  readRange,
  VERSION_SIZE,
  type Welcome,
  writeEntry,
} from '../../lib/clients/cib/protocol.js';
import type { AdmittedClient } from '../../lib/ipc/admission.js';
import { CHUNK_SIZE, encodeFrame, FRAME, FrameReader, HEADER_SIZE, writeHeader } from '../../lib/ipc/frame.js';
import { acceptHello } from '../../lib/ipc/handshake.js';
import type { Identity } from '../../lib/ipc/identity.js';
import { writeError } from '../../lib/ipc/message.js';
import type { SocketConnection } from '../../lib/os/net/socket-listener.js';

export interface Limits {
  /** Largest first message, in bytes. */
  readonly greetingBytes: number;
  /** Largest message of a privileged client, in bytes. */
  readonly messageBytes: number;
  /** Largest message of an unprivileged client, in bytes. */
  readonly userMessageBytes: number;
  /**
   * Limit on XML tags, JSON objects and arrays in an unprivileged client's message. Once parsed, they need far more
   * memory than their text.
   */
  readonly userMessageTags: number;
  /** A client is evicted if it leaves more bytes than this unread. */
  readonly backlogBytes: number;
  /** Reading from a client pauses while it has more outstanding requests than this. */
  readonly outstanding: number;
  /** Parser limits for privileged and for unprivileged clients. */
  readonly xml: ParseLimits;
  readonly userXml: ParseLimits;
}

/** The part of the daemon that a session uses. */
export interface Daemon {
  readonly limits: Limits;
  /** Name of this node. */
  readonly node: string;
  submit(client: number, id: number, request: Request): void;
  subscribe(client: number, interest: Interest | undefined): void;
  gone(client: number): void;
  history(range: HistoryRange): Promise<readonly JournalEntry[]>;
  /** The effective user of a client, which may have requested one with `CIB_user`. */
  actingAs(identity: Identity, claimed: string | undefined): Pick<Origin, 'user' | 'groups'>;
  /** Whether this user is currently exempt from ACLs. */
  isUnrestricted(user: string): boolean;
  /** Run work in the user's next time slice, possibly at once. */
  take(uid: number, work: () => void): void;
}

type State =
  { readonly kind: 'new' } | { readonly kind: 'ready'; readonly origin: Origin; readonly requests: RequestReader };

type Ready = Extract<State, { kind: 'ready' }>;

/** One client: reads its messages, and collects replies into as few writes as possible. */
export class Session {
  private state: State = { kind: 'new' };
  private readonly reader: FrameReader;
  private pending: Buffer[] = [];
  /** Small replies share one buffer. */
  private replyBuffer = Buffer.allocUnsafe(0);
  private replyBytes = 0;
  private outstanding = 0;
  /** Bytes of queued requests. */
  private queuedBytes = 0;
  private paused = false;
  private reporting: Promise<void> = Promise.resolve();
  /** A chunk of input is being processed. */
  private reading = false;
  private closed = false;
  private remoteNode: string | undefined;

  private readonly connection: SocketConnection;

  constructor(
    readonly id: number,
    private readonly admitted: AdmittedClient,
    private readonly daemon: Daemon,
  ) {
    this.connection = admitted.connection;
    this.reader = new FrameReader(daemon.limits.greetingBytes, (kind, frame, body) => this.receive(kind, frame, body));
    this.connection.onData((chunk) => this.read(chunk));
    this.connection.onClose(() => {
      this.closed = true;
      daemon.gone(id);
    });
  }

  /** A request has been performed. */
  done(id: number, version: Version, output: readonly string[] | undefined): void {
    this.finishRequest();
    if (output) this.sendText(id, output);
    const size = HEADER_SIZE + VERSION_SIZE;
    if (this.replyBuffer.length - this.replyBytes < size) this.allocateReplyBuffer();
    writeHeader(this.replyBuffer, this.replyBytes, FRAME.done, id, VERSION_SIZE);
    putVersion(this.replyBuffer, this.replyBytes + HEADER_SIZE, version);
    this.replyBytes += size;
  }

  failed(id: number, error: CibError): void {
    this.finishRequest();
    this.queue(encodeFrame(FRAME.failed, id, writeError(error)));
  }

  delayed(id: number, reason: string): void {
    this.queue(encodeFrame(FRAME.delayed, id, reason));
  }

  /** Notifications are not filtered, so a user under ACLs receives none. */
  event(frame: Buffer): void {
    if (this.state.kind === 'ready' && this.daemon.isUnrestricted(this.state.origin.user)) this.queue(frame);
  }

  /** Send the queued replies, unless input is still being processed. Evicts a client whose backlog is too large. */
  flush(): void {
    if (this.reading) return;
    this.queueSmallReplies();
    if (this.pending.length === 0 || this.closed) return;
    if (this.connection.backlog > this.daemon.limits.backlogBytes || !this.isWithinQuota()) {
      this.admitted.log('warning', `Evicting client ${this.name}: it is not reading its messages`);
      this.close();
      return;
    }
    this.connection.send(this.pending.length === 1 ? (this.pending[0] as Buffer) : Buffer.concat(this.pending));
    this.pending = [];
  }

  private get name(): string {
    return this.state.kind === 'ready' ? `${this.state.origin.client} (${this.state.origin.user})` : `${this.id}`;
  }

  private read(chunk: Buffer): void {
    if (this.closed) return;
    let refusal: CibError | undefined;
    this.reading = true;
    try {
      this.reader.push(chunk);
    } catch (error) {
      refusal = error instanceof CibError ? error : new CibError('EPROTO', (error as Error).message);
    }
    this.reading = false;
    if (!this.isWithinQuota()) refusal ??= new CibError('EMSGSIZE', 'too much pending request data for this user');
    this.flush();
    if (refusal) this.refuse(refusal);
    if (this.outstanding > this.daemon.limits.outstanding && !this.paused) {
      this.paused = true;
      this.connection.pause();
    }
  }

  /** Whether this client's buffered input and output fit its user's quota. */
  private isWithinQuota(): boolean {
    return this.admitted.setBuffered(this.reader.held + this.queuedBytes + this.connection.backlog);
  }

  private receive(kind: number, id: number, body: Buffer): void {
    if (this.closed) return;
    const { state } = this;
    if (state.kind === 'ready') {
      const text = body.toString();
      const size = body.length;
      this.outstanding++;
      this.queuedBytes += size;
      this.daemon.take(this.admitted.identity.uid, () => {
        this.queuedBytes -= size;
        if (this.closed) return;
        this.serve(state, kind, id, text);
        this.flush();
      });
    } else if (kind === FRAME.hello) this.acceptClient(acceptHello(id), readHello(body.toString()));
    else if (kind === FRAME.relayed) this.remoteNode ??= body.toString();
    else if (kind === FRAME.ping) this.close();
    else throw new CibError('EPROTO', `unexpected message ${kind}`);
  }

  private acceptClient(
    version: number,
    { program, command, node, user, sudoUser }: ReturnType<typeof readHello>,
  ): void {
    const { limits } = this.daemon;
    const { identity } = this.admitted;
    const origin: Origin = {
      ...this.daemon.actingAs(identity, user),
      // Changes by cluster daemons get special treatment, so an unprivileged client must not pose as one.
      client: identity.privileged ? program : program.replace(/^(?:pacemaker-)+/, ''),
      // Only a privileged client may name another node.
      node: (identity.privileged ? node : undefined) ?? this.daemon.node,
      ...(command !== undefined && { command }),
      ...(this.remoteNode !== undefined && { remoteNode: this.remoteNode }),
      // An unprivileged client must not attribute its changes to a colleague.
      ...(sudoUser && identity.privileged && { sudoUser }),
    };
    this.admitted.onHandshake();
    this.reader.limit = identity.privileged ? limits.messageBytes : limits.userMessageBytes;
    const xml = identity.privileged ? limits.xml : limits.userXml;
    const requests = new RequestReader((text) => parseXml(text, xml), origin);
    this.state = { kind: 'ready', origin, requests };
    const welcome: Welcome = { protocol: version, featureSet: FEATURE_SET, user: origin.user };
    this.connection.send(encodeFrame(FRAME.welcome, 0, JSON.stringify(welcome)));
  }

  private serve({ origin, requests }: Ready, kind: number, id: number, body: string): void {
    try {
      if (!this.admitted.identity.privileged) checkTags(body, this.daemon.limits.userMessageTags);
      switch (kind) {
        case FRAME.request:
          this.daemon.submit(this.id, id, requests.read(body));
          return;
        case FRAME.subscribe:
          this.checkUnrestricted(origin);
          this.daemon.subscribe(this.id, readInterest(body));
          this.done(id, NO_VERSION, undefined);
          return;
        case FRAME.history:
          this.checkUnrestricted(origin);
          this.queueHistoryRequest(id, readRange(body));
          return;
        default:
          throw new CibError('EPROTO', `unknown message ${kind}`);
      }
    } catch (error) {
      if (!(error instanceof CibError)) this.admitted.log('error', `internal error: ${(error as Error).stack}`);
      this.failed(id, error instanceof CibError ? error : new CibError('EIO', 'internal error'));
    }
  }

  private checkUnrestricted({ user }: Origin): void {
    if (!this.daemon.isUnrestricted(user)) throw new CibError('EACCES');
  }

  /** History requests run one at a time, because each reads much of the journal. */
  private queueHistoryRequest(id: number, range: HistoryRange): void {
    this.reporting = this.reporting.then(() => this.history(id, range));
  }

  private async history(id: number, range: HistoryRange): Promise<void> {
    if (this.closed) return;
    try {
      this.done(id, NO_VERSION, (await this.daemon.history(range)).map(writeEntry));
    } catch (error) {
      this.failed(id, error instanceof CibError ? error : new CibError('EIO', (error as Error).message));
    }
    this.flush();
  }

  private sendText(id: number, pieces: readonly string[]): void {
    let chunk = '';
    for (const piece of pieces) {
      chunk += piece;
      if (chunk.length < CHUNK_SIZE) continue;
      this.queue(encodeFrame(FRAME.chunk, id, chunk));
      chunk = '';
    }
    this.queue(encodeFrame(FRAME.chunk, id, chunk));
  }

  private queue(frame: Buffer): void {
    this.queueSmallReplies();
    this.pending.push(frame);
  }

  private queueSmallReplies(): void {
    if (this.replyBytes === 0) return;
    this.pending.push(this.replyBuffer.subarray(0, this.replyBytes));
    // The socket may still read the queued part, so only the rest of the buffer is reused.
    this.replyBuffer = this.replyBuffer.subarray(this.replyBytes);
    this.replyBytes = 0;
  }

  private allocateReplyBuffer(): void {
    this.queueSmallReplies();
    this.replyBuffer = Buffer.allocUnsafeSlow(16 * 1024);
  }

  private finishRequest(): void {
    this.outstanding--;
    if (this.paused && this.outstanding * 2 < this.daemon.limits.outstanding) {
      this.paused = false;
      this.connection.resume();
    }
  }

  /** Send the error and close the connection. */
  private refuse(error: CibError): void {
    this.admitted.log('notice', `closing the connection of client ${this.name}: ${error.message}`);
    this.closed = true;
    this.connection.send(encodeFrame(FRAME.failed, 0, writeError(error)));
    this.connection.end();
  }

  private close(): void {
    this.closed = true;
    this.connection.destroy();
  }
}

const NO_VERSION: Version = { adminEpoch: 0, epoch: 0, numUpdates: 0 };

/** @throws CibError `E2BIG` */
function checkTags(body: string, limit: number): void {
  if (body.length <= limit) return;
  const opening = /[<{[]|\\u003c/gi;
  for (let count = 1; opening.test(body); count++) {
    if (count > limit) throw new CibError('E2BIG', `message exceeds the limit of ${limit} tags`);
  }
}
