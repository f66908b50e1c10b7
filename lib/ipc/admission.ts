import { CibError } from '../../cib/result/error.js';
import type { Accounts } from '../os/accounts.js';
import type { Log, LogLevel } from '../os/logging/log.js';
import type { SocketConnection } from '../os/net/socket-listener.js';
import type { Clock } from '../os/time/clock.js';
import { encodeFrame, FRAME } from './frame.js';
import { type Identity, identify } from './identity.js';
import { writeError } from './message.js';

/** What users who are not privileged may take up of a daemon. */
export interface AdmissionLimits {
  /** Connections of one user. */
  readonly connectionsPerUser: number;
  /** Connections of all of them: descriptors beyond are for root, the log and the disk. */
  readonly connections: number;
  /** Bytes that one user's clients have sent and that were not dealt with, or have not read. */
  readonly bytesPerUser: number;
  /** Milliseconds that a client, whoever it is, may take to say hello. */
  readonly greeting: number;
}

const MEBIBYTE = 1024 * 1024;

/** Descriptors that are not given to users. */
const RESERVE = 128;

/** @param descriptors how many this process may have open */
export const admissionLimits = (descriptors: number): AdmissionLimits => ({
  connectionsPerUser: 64,
  connections: Math.max(descriptors - RESERVE, descriptors >> 1),
  bytesPerUser: 64 * MEBIBYTE,
  greeting: 10_000,
});

/** How long a client that is sent away may take to read why, in milliseconds, and how many may at once. */
const LAST_WORDS = 1000;
const MOST_LEAVING = 16;

/** One user is complained of so often, in milliseconds: the log is not theirs to fill. */
const COMPLAINTS = 60_000;

export interface AdmissionOptions {
  readonly limits: AdmissionLimits;
  /** Uid that the daemon runs as. */
  readonly daemon: number;
  readonly accounts: () => Accounts;
  readonly clock: Clock;
  readonly log: Log;
}

/** What one user has taken up. */
interface Share {
  connections: number;
  bytes: number;
}

/** A client that was let in. */
export class Visitor {
  private held = 0;
  private hasLeft = false;

  constructor(
    readonly connection: SocketConnection,
    readonly identity: Identity,
    private readonly share: Share,
    private readonly limit: number,
    /** It has said hello. */
    readonly greeted: () => void,
    /** Log what is wrong with it: of users who are not privileged, only now and then. */
    readonly complain: Log,
  ) {}

  /** Note how many bytes wait for or from this client. @returns false if the user's share is used up */
  holds(bytes: number): boolean {
    if (this.hasLeft) return true;
    this.share.bytes += bytes - this.held;
    this.held = bytes;
    return this.share.bytes <= this.limit;
  }

  /** Its share is free again, whatever is still answered. */
  leave(): void {
    this.holds(0);
    this.hasLeft = true;
  }
}

/** Decides which connections a daemon takes, before it has read a byte from them. */
export class Admission {
  private readonly shares = new Map<number, Share>();
  private readonly complained = new Map<number, number>();
  /** Connections of users who are not privileged. */
  private count = 0;
  private leaving = 0;

  constructor(private readonly options: AdmissionOptions) {}

  /** Let a client in, or send it away with the reason. */
  enter(connection: SocketConnection): Visitor | undefined {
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
      this.complain(credentials.uid, error.message);
      this.sendAway(connection, error);
      return undefined;
    }
  }

  /** Log why a user's client is refused, now and then. */
  complain(uid: number, text: string): void {
    this.logSeldom(uid, 'warning', `Refused a client with uid ${uid}: ${text}`);
  }

  private logSeldom(uid: number, level: LogLevel, text: string): void {
    const now = this.options.clock.monotonic();
    const last = this.complained.get(uid);
    if (last !== undefined && now - last < COMPLAINTS) return;
    // Of whom nothing was said for so long need not be remembered.
    for (const [other, at] of this.complained) if (now - at >= COMPLAINTS) this.complained.delete(other);
    this.complained.set(uid, now);
    this.options.log(level, text);
  }

  private admit(connection: SocketConnection, identity: Identity): Visitor {
    const { limits, clock } = this.options;
    const { uid, user, privileged } = identity;
    const share = this.shares.get(uid) ?? { connections: 0, bytes: 0 };
    if (!privileged) {
      if (share.connections >= limits.connectionsPerUser) throw full(`user ${user} has ${share.connections}`);
      if (this.count >= limits.connections) throw full(`unprivileged users have ${this.count}`);
      this.count++;
    }
    share.connections++;
    this.shares.set(uid, share);
    const cancel = clock.after(limits.greeting, () => {
      this.complain(uid, 'handshake not completed');
      connection.destroy();
    });
    const log: Log = privileged ? this.options.log : (level, text) => this.logSeldom(uid, level, text);
    const visitor = new Visitor(connection, identity, share, privileged ? Infinity : limits.bytesPerUser, cancel, log);
    connection.onClose(() => {
      cancel();
      visitor.leave();
      if (!privileged) this.count--;
      if (--share.connections === 0) this.shares.delete(uid);
    });
    return visitor;
  }

  private sendAway(connection: SocketConnection, error: CibError): void {
    if (this.leaving >= MOST_LEAVING) {
      connection.destroy();
      return;
    }
    this.leaving++;
    const cancel = this.options.clock.after(LAST_WORDS, () => connection.destroy());
    connection.onClose(() => {
      cancel();
      this.leaving--;
    });
    connection.send(encodeFrame(FRAME.failed, 0, writeError(error)));
    connection.end();
  }
}

const full = (why: string): CibError => new CibError('EMFILE', `too many connections: ${why}`);
