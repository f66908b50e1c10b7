import { CibError } from '../../cib/result/error.js';
import type { Accounts } from '../os/accounts.js';
import type { Log, LogLevel } from '../os/logging/log.js';
import type { SocketConnection } from '../os/net/socket-listener.js';
import type { Clock } from '../os/time/clock.js';
import { encodeFrame, FRAME } from './frame.js';
import { type Identity, identify } from './identity.js';
import { writeError } from './message.js';

/** A daemon's resource limits for unprivileged users. */
export interface AdmissionLimits {
  /** Connections of one user. */
  readonly connectionsPerUser: number;
  /** Connections of all such users. The remaining descriptors are for root, the log and the disk. */
  readonly connections: number;
  /** Buffered input and output of one user's clients. */
  readonly bytesPerUser: number;
  /** The handshake timeout of every client, in milliseconds. */
  readonly greeting: number;
}

const MEBIBYTE = 1024 * 1024;

/** Descriptors that unprivileged users cannot occupy. */
const RESERVED_DESCRIPTORS = 128;

/** @param descriptors how many this process may have open */
export const admissionLimits = (descriptors: number): AdmissionLimits => ({
  connectionsPerUser: 64,
  connections: Math.max(descriptors - RESERVED_DESCRIPTORS, descriptors >> 1),
  bytesPerUser: 64 * MEBIBYTE,
  greeting: 10_000,
});

/** How long a rejected client may take to read the error, and how many such clients may linger. */
const LINGER_TIMEOUT_MS = 1000;
const MAX_LINGERING = 16;

/** The minimum interval between log messages about one user, so that no user can flood the log. */
const LOG_INTERVAL_MS = 60_000;

export interface AdmissionOptions {
  readonly limits: AdmissionLimits;
  /** Uid that the daemon runs as. */
  readonly daemon: number;
  readonly accounts: () => Accounts;
  readonly clock: Clock;
  readonly log: Log;
}

/** One user's resource usage. */
interface Usage {
  connections: number;
  bytes: number;
}

export class AdmittedClient {
  private bufferedBytes = 0;
  private hasLeft = false;

  constructor(
    readonly connection: SocketConnection,
    readonly identity: Identity,
    private readonly usage: Usage,
    private readonly limit: number,
    /** Call when the handshake is complete. */
    readonly onHandshake: () => void,
    /** Logs a problem with this client; rate-limited for unprivileged users. */
    readonly log: Log,
  ) {}

  /**
   * Record this client's buffered bytes.
   * @returns false if the user's quota is exceeded
   */
  setBuffered(bytes: number): boolean {
    if (this.hasLeft) return true;
    this.usage.bytes += bytes - this.bufferedBytes;
    this.bufferedBytes = bytes;
    return this.usage.bytes <= this.limit;
  }

  /** Release this client's part of the quota, even if requests are still outstanding. */
  leave(): void {
    this.setBuffered(0);
    this.hasLeft = true;
  }
}

/** Accepts or rejects connections before any data is read from them. */
export class Admission {
  private readonly usageByUid = new Map<number, Usage>();
  private readonly lastLogged = new Map<number, number>();
  /** Connections of users who are not privileged. */
  private unprivilegedConnections = 0;
  private lingering = 0;

  constructor(private readonly options: AdmissionOptions) {}

  /** Admit a client, or reject it with the reason. */
  enter(connection: SocketConnection): AdmittedClient | undefined {
    const { credentials } = connection;
    if (!credentials) {
      connection.destroy();
      return undefined;
    }
    try {
      const identity = identify(credentials, this.options.daemon, this.options.accounts);
      return this.admit(connection, identity);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.logRefusal(credentials.uid, error.message);
      this.reject(connection, error);
      return undefined;
    }
  }

  /** Rate-limited per user. */
  logRefusal(uid: number, text: string): void {
    this.logRateLimited(uid, 'warning', `Refused a client with uid ${uid}: ${text}`);
  }

  private logRateLimited(uid: number, level: LogLevel, text: string): void {
    const now = this.options.clock.monotonic();
    const last = this.lastLogged.get(uid);
    if (last !== undefined && now - last < LOG_INTERVAL_MS) return;
    // Drop expired entries.
    for (const [other, at] of this.lastLogged) if (now - at >= LOG_INTERVAL_MS) this.lastLogged.delete(other);
    this.lastLogged.set(uid, now);
    this.options.log(level, text);
  }

  private admit(connection: SocketConnection, identity: Identity): AdmittedClient {
    const { limits, clock } = this.options;
    const { uid, user, privileged } = identity;
    const usage = this.usageByUid.get(uid) ?? { connections: 0, bytes: 0 };
    if (!privileged) {
      if (usage.connections >= limits.connectionsPerUser)
        throw tooManyConnections(`user ${user} has ${usage.connections}`);
      if (this.unprivilegedConnections >= limits.connections)
        throw tooManyConnections(`unprivileged users have ${this.unprivilegedConnections}`);
      this.unprivilegedConnections++;
    }
    usage.connections++;
    this.usageByUid.set(uid, usage);
    const cancel = clock.after(limits.greeting, () => {
      this.logRefusal(uid, 'handshake not completed');
      connection.destroy();
    });
    const log: Log = privileged ? this.options.log : (level, text) => this.logRateLimited(uid, level, text);
    const admitted = new AdmittedClient(
      connection,
      identity,
      usage,
      privileged ? Infinity : limits.bytesPerUser,
      cancel,
      log,
    );
    connection.onClose(() => {
      cancel();
      admitted.leave();
      if (!privileged) this.unprivilegedConnections--;
      if (--usage.connections === 0) this.usageByUid.delete(uid);
    });
    return admitted;
  }

  private reject(connection: SocketConnection, error: CibError): void {
    if (this.lingering >= MAX_LINGERING) {
      connection.destroy();
      return;
    }
    this.lingering++;
    const cancel = this.options.clock.after(LINGER_TIMEOUT_MS, () => connection.destroy());
    connection.onClose(() => {
      cancel();
      this.lingering--;
    });
    connection.send(encodeFrame(FRAME.failed, 0, writeError(error)));
    connection.end();
  }
}

const tooManyConnections = (why: string): CibError => new CibError('EMFILE', `too many connections: ${why}`);
