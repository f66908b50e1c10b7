import type { Request, Version } from '../../../cib/operations/request.js';
import type { UpgradeStep } from '../../../cib/upgrade/step.js';
import type { Element } from '../../../cib/xml/element.js';
import type { LocationEnvironment } from '../../ipc/location.js';
import type { HistoryRange, JournalEntry } from '../../store/entry.js';
import type { InstalledScheduler, Missing } from './capabilities.js';

/** The result of a request. */
export interface Reply {
  /** Why the change may still be lost. Set only after `onUnstoredChange`. */
  readonly unstored?: string;
  /** Result of a query; for a change, undefined unless the operation says otherwise. */
  readonly output?: Element | undefined;
  /** Version after the request. */
  readonly version: Version;
  /** The log of a schema upgrade, if it ran in this process. */
  readonly upgrade?: readonly UpgradeStep[];
}

/** Which running resources a commit stops before it removes them, if not those that the cluster would stop afterwards. */
export type Stops = 'none' | 'all' | 'sparing';

/** A resource history that a cleanup or refresh erases, and a probe restores. */
export interface ErasedHistory {
  /** The node's id. */
  readonly node: string;
  /** The id of the `lrm_resource`. */
  readonly resource: string;
}

/** The common interface to a CIB in a file, a shadow copy or a daemon. */
export interface CibClient {
  /** Only a `live` CIB has daemons that act on it. A `preview` is the copy in memory that a dry run changes. */
  readonly backend: 'file' | 'shadow' | 'live' | 'preview';
  /** The CIB that a preview was made from. */
  readonly original?: CibClient | undefined;
  /** Tells a preview how a commit would have removed resources. */
  noteStops?(stops: Stops | undefined): void;
  /** Tells a preview of what no write shows: the histories that the cluster would lack until their probes, and restarts. */
  noteActions?(erased: readonly ErasedHistory[], restarted: readonly string[]): void;
  /** Path of the file, or of the daemon's socket. */
  readonly location: string;
  /** The capabilities that this cluster's daemons lack: see `whyMissing`. */
  readonly missing?: Missing | undefined;
  /** Every query transfers the whole CIB, so one full query is cheaper than two partial queries. */
  readonly readsWholeCib?: boolean | undefined;
  /** It verifies each change, and reports the findings itself. */
  readonly verifies?: boolean | undefined;
  /** The scheduler that acts on this CIB, or will once it is committed; undefined for metronome's scheduler. */
  installedScheduler?(): Promise<InstalledScheduler | undefined>;
  /**
   * Perform one request.
   * @throws CibError with the daemon's or the operation's return code
   */
  call(request: Request): Promise<Reply>;
  /**
   * The text of a whole-CIB query, as `cibadmin --query` prints it: passed through from the daemon without being
   * parsed, so that it costs only a copy.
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
  /** The local CIB was replaced with the cluster's after a join or merge, not changed by a client. */
  readonly isTakeover?: boolean;
}

/** A subscription filter. Changes that match any field are delivered, and other changes may be delivered too. */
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

/** A client of the daemon, which also supports notifications and history. */
export interface LiveClient extends CibClient {
  /** A connection to our daemon lacks it, so callers use `isSubjectToAcls`. */
  isRestricted?(): Promise<boolean>;
  readonly backend: 'live';
  /**
   * Keeps the process alive. A listener that subscribes again with another interest still gets each change once.
   * @param interest all changes if absent
   * @returns a function that unsubscribes
   */
  subscribe(listener: (change: Notification) => void, interest?: Interest): Promise<() => void>;
  /** The listener is called when the connection is lost. */
  onClosed(listener: () => void): void;
  /** Entries of the journal, newest last. */
  history(range: HistoryRange): Promise<readonly JournalEntry[]>;
}

export type { HistoryRange, JournalEntry };

export const runsPacemaker = async (client: CibClient): Promise<boolean> =>
  client.backend === 'live' && (await client.installedScheduler?.()) !== undefined;

/** The running cluster that a CIB belongs to, also if it is a preview. For reading only: act on `backend` instead. */
export function liveSource(client: CibClient): LiveClient | undefined {
  const source = client.original ?? client;
  return source.backend === 'live' ? (source as LiveClient) : undefined;
}

/** The environment variables that select a CIB. */
export interface ClientEnvironment extends LocationEnvironment {
  /** Comment on each change, for the journal. */
  readonly CIB_comment?: string | undefined;
  readonly CIB_file?: string | undefined;
  readonly CIB_shadow?: string | undefined;
  readonly CIB_shadow_dir?: string | undefined;
  readonly CIB_user?: string | undefined;
  /** Set in DRBD's handlers. */
  readonly DRBD_RESOURCE?: string | undefined;
  /** Set in resource agents. */
  readonly OCF_RESOURCE_INSTANCE?: string | undefined;
  readonly HOME?: string | undefined;
  readonly SUDO_USER?: string | undefined;
}

/** Logs one line. `source` is the name that users filter traces by. */
export type Log = (level: 'error' | 'warning' | 'info' | 'debug' | 'trace', source: string, text: string) => void;
