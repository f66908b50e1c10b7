import type { Request, Version } from '../../../cib/operations/request.js';
import type { UpgradeStep } from '../../../cib/upgrade/step.js';
import type { Element } from '../../../cib/xml/element.js';
import type { LocationEnvironment } from '../../ipc/location.js';
import type { HistoryRange, JournalEntry } from '../../store/entry.js';
import type { InstalledScheduler, Missing } from './capabilities.js';

/** What a performed request gives back. */
export interface Reply {
  /** Result of a query; for a change, undefined unless the operation says otherwise. */
  readonly output?: Element | undefined;
  /** Version after the request. */
  readonly version: Version;
  /** What an upgrade did, if it was done in this process. */
  readonly upgrade?: readonly UpgradeStep[];
}

/** The one way to a CIB, whether it lies in a file, in a shadow copy or in a daemon. */
export interface CibClient {
  readonly backend: 'file' | 'shadow' | 'live';
  /** Path of the file, or of the daemon's socket. */
  readonly location: string;
  /** What this cluster's daemons cannot do: see `whyMissing`. */
  readonly missing?: Missing | undefined;
  /** Every query transfers the whole CIB, so one for all of it is cheaper than two for its parts. */
  readonly readsWholeCib?: boolean | undefined;
  /** The scheduler that acts on this CIB, or will once it is committed; undefined if that is ours. */
  installedScheduler?(): Promise<InstalledScheduler | undefined>;
  /** Perform one request. @throws CibError with the daemon's or the operation's return code */
  call(request: Request): Promise<Reply>;
  /**
   * The text of a whole-CIB query, as `cibadmin --query` prints it: passed through from the daemon
   * without being parsed, so that its cost is that of the copy.
   */
  queryText(request: Request): Promise<string>;
  close(): Promise<void>;
}

/** A change of a live CIB, as subscribers see it. */
export interface Notification {
  /** A v2 patchset. */
  readonly patch: Element;
  readonly user: string;
  readonly client: string;
  /** Nobody has asked for it: this node has given up its document for that of nodes which it has met. */
  readonly isTakeover?: boolean;
}

/** Of which changes a subscriber has to hear: those that concern any of these. It may hear of others, too. */
export interface Interest {
  /** Paths below the root, such as `configuration/nodes`; the whole CIB if absent. */
  readonly parts?: readonly string[];
  /** Names of cluster options. */
  readonly options?: readonly string[];
  /** Leave out status changes made by the cluster's daemons, such as operation results. */
  readonly skipsRoutine?: boolean;
  /** This replaces the connection's earlier interests, instead of adding to them. */
  readonly replaces?: boolean;
}

/** A client of the daemon, which can also tell of changes. */
export interface LiveClient extends CibClient {
  readonly backend: 'live';
  /**
   * Keeps the process alive. A listener that subscribes again, with another interest, still hears each change once.
   * @param interest all changes if absent
   * @returns what ends that
   */
  subscribe(listener: (change: Notification) => void, interest?: Interest): Promise<() => void>;
  /** The daemon has ended. */
  onClosed(listener: () => void): void;
  /** Entries of the journal, newest last. */
  history(range: HistoryRange): Promise<readonly JournalEntry[]>;
}

export type { HistoryRange, JournalEntry };

/** What decides which CIB is meant. */
export interface ClientEnvironment extends LocationEnvironment {
  /** Comment on each change, for the journal. */
  readonly CIB_comment?: string | undefined;
  readonly CIB_file?: string | undefined;
  readonly CIB_shadow?: string | undefined;
  readonly CIB_shadow_dir?: string | undefined;
  readonly CIB_user?: string | undefined;
  readonly HOME?: string | undefined;
}

/** Takes a line for the log: a level, what it is about (a name people filter by), and the text. */
export type Log = (level: 'error' | 'warning' | 'info' | 'debug' | 'trace', source: string, text: string) => void;
