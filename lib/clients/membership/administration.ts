/** Types of the configuration map's values, as corosync-cmapctl names them. */
export const MAP_TYPES = ['i8', 'u8', 'i16', 'u16', 'i32', 'u32', 'i64', 'u64', 'flt', 'dbl', 'str', 'bin'] as const;
export type MapType = (typeof MAP_TYPES)[number];

/** A value of the configuration map: numbers as digits, binary ones as hexadecimal digits. */
export interface MapValue {
  readonly type: MapType;
  readonly value: string;
}

/** Flags of votequorum, in the order in which they are shown. */
export type QuorumFlag =
  '2Node' | 'Quorate' | 'WaitForAll' | 'LastManStanding' | 'AutoTieBreaker' | 'AllowDownscale' | 'Qdevice';

/** A node's votequorum information. The totals are cluster-wide. */
export interface Votes {
  readonly votes: number;
  readonly expected: number;
  readonly highestExpected: number;
  readonly total: number;
  readonly quorum: number;
  readonly flags: readonly QuorumFlag[];
  /** The quorum device, where one is registered. */
  readonly device?: {
    readonly name: string;
    readonly votes: number;
    readonly alive: boolean;
    readonly casts: boolean;
    readonly masterWins: boolean;
  };
}

export interface QuorumStatus {
  readonly quorate: boolean;
  /** The ring ID. */
  readonly ring: { readonly representative: number; readonly sequence: number };
  /** In Corosync's order. */
  readonly members: readonly number[];
}

/** A link to a node, which may be the local one. */
export interface Link {
  readonly number: number;
  readonly connected: boolean;
  readonly mtu: number;
  readonly source: string;
  readonly destination: string;
}

/** A process in a group. */
export interface GroupProcess {
  readonly group: string;
  readonly pid: number;
  readonly node: number;
}

/** The administrative interface of Corosync and of the embedded engine. All calls may throw a CibError. */
export interface Administration {
  /** Id of this node. */
  readonly self: number;
  quorum(): Promise<QuorumStatus>;
  /** Resolves when members or quorum have changed. */
  changed(): Promise<void>;
  /** Undefined if votes are not counted, or the node is unknown. */
  votes(node: number): Promise<Votes | undefined>;
  setVotes(node: number, votes: number): Promise<void>;
  expectVotes(votes: number): Promise<void>;
  /** Force the quorum device to unregister. */
  forgetDevice(): Promise<void>;
  addresses(node: number): Promise<readonly string[]>;
  /** Enabled links to a node, if it is reachable. */
  links(node: number): Promise<readonly Link[]>;
  groups(): Promise<readonly GroupProcess[]>;
  /** Keys that begin with the prefix, sorted. `stats` is the map of counters. */
  keys(prefix: string, map?: MapName): Promise<readonly string[]>;
  get(key: string, map?: MapName): Promise<MapValue | undefined>;
  set(key: string, value: MapValue, map?: MapName): Promise<void>;
  delete(key: string, map?: MapName): Promise<void>;
  /**
   * Reload corosync.conf on all nodes.
   * @returns the reload error, if any
   */
  reload(): Promise<string | undefined>;
  reopenLogs(): Promise<void>;
  /** Kill the engine of a node. */
  kill(node: number): Promise<void>;
  /**
   * Shut down the local engine.
   * @param force ignore the vetoes of clients
   */
  shutDown(force: boolean): Promise<void>;
  close(): void;
}

/** The part of `Administration` that predictions need. */
export interface VoteReader extends Pick<Administration, 'self' | 'get' | 'keys' | 'links' | 'close'> {
  quorum(): Promise<Pick<QuorumStatus, 'members'>>;
  votes(node: number): Promise<Pick<Votes, 'votes' | 'highestExpected' | 'total' | 'flags' | 'device'> | undefined>;
}

/** Space-separated IDs of the nodes whose packets the embedded engine drops. Labs simulate splits with it. */
export const IGNORED_NODES = 'metronome.ignored_nodes';

export type MapName = 'icmap' | 'stats';
