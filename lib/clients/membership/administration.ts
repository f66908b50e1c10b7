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

/** What votequorum knows of a node; the totals are the cluster's. */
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
  /** Node and number of the ring's configuration. */
  readonly ring: { readonly representative: number; readonly sequence: number };
  /** In Corosync's order. */
  readonly members: readonly number[];
}

/** A way to another node, or to oneself. */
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

/**
 * What administrators ask of a membership engine and tell it: the same for a real Corosync and the
 * embedded one. All calls may throw a CibError.
 */
export interface Administration {
  /** Id of this node. */
  readonly self: number;
  quorum(): Promise<QuorumStatus>;
  /** Settles when members or quorum have changed. */
  changed(): Promise<void>;
  /** Undefined if votes are not counted, or the node is unknown. */
  votes(node: number): Promise<Votes | undefined>;
  setVotes(node: number, votes: number): Promise<void>;
  expectVotes(votes: number): Promise<void>;
  /** Go on without the quorum device, whatever it does. */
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
  /** Read corosync.conf again, on all nodes. @returns what is wrong with it, if anything */
  reload(): Promise<string | undefined>;
  reopenLogs(): Promise<void>;
  /** End the engine of a node that is unwell. */
  kill(node: number): Promise<void>;
  /** End this node's engine. @param force whoever needs it */
  shutDown(force: boolean): Promise<void>;
  close(): void;
}

/** Ids of nodes that the embedded engine does not hear, separated by blanks: how a lab cuts its network. */
export const IGNORED_NODES = 'metronome.ignored_nodes';

export type MapName = 'icmap' | 'stats';
