import type { Resource } from './resource.js';

/** A node of the cluster, or one that Pacemaker Remote makes part of it. */
export interface Node {
  /** Place among all nodes in the order in which they came to be known. */
  readonly serial: number;
  /** Place in `Cluster.nodes`, known when the unpack pass is done; score tables are arrays by it. */
  index: number;
  readonly id: string;
  readonly name: string;
  /** A remote node is a guest once its connection is known to have a container. */
  kind: 'cluster' | 'remote' | 'guest';
  /** Of remote and guest nodes: the resource that is the connection to them. */
  remote: Resource | undefined;

  /** What candidates of this node begin with. */
  score: number;
  probe: Probe;

  online: boolean;
  /** Its state is unknown or it misbehaved; it must be fenced before it is trusted. */
  unclean: boolean;
  /** Has not finished joining. */
  pending: boolean;
  shutdown: boolean;
  standby: boolean;
  /** In standby because an operation with on-fail=standby failed. */
  standbyOnFail: boolean;
  maintenance: boolean;
  expectedUp: boolean;
  /** Has joined at least once: there is a node_state. */
  seen: boolean;
  isDc: boolean;
  probesAllowed: boolean;
  /** Guest whose container must be recovered, or remote node that must be fenced. */
  remoteReset: boolean;
  remoteFenced: boolean;
  /** It was fenced from its disk, has not rebooted, and may still run resources. */
  staysFenced: boolean;
  remoteMaintenance: boolean;
  historyUnpacked: boolean;
  /** Resources that an unfinished migration may have left on this remote node, noted before its state was known. */
  readonly migrated: Resource[];
  /** Resources that were migrating here and have had no operation here since, with the node that they come from. */
  readonly arriving: Map<Resource, Node>;

  /** Node attributes, transient ones over permanent ones, `#uname` and its like included. */
  readonly attributes: Map<string, string>;
  readonly utilization: Map<string, string>;
  /** Fail counts among the attributes; made when first asked for. */
  failures: FailureIndex | undefined;
  /** Active here at the start. */
  readonly running: Resource[];
  /** Assigned here by the placement, in order. */
  readonly assigned: Resource[];
  /** How many more there would be by now, if the CIB is only a part of the cluster's. */
  omittedLoad: number;
  /** Sum of the priorities of what is active here; for priority-fencing-delay. */
  priority: number;
}

/** What a location constraint says of probing on a node. */
export type Probe = 'always' | 'never' | 'exclusive';

/** A node as one resource sees it. */
export interface Candidate {
  readonly node: Node;
  score: number;
  /** Instances counted here while a clone is placed. */
  count: number;
  probe: Probe;
}

export const isRemote = (node: Node): boolean => node.kind !== 'cluster';

/** Fail counts and times of last failures of one node, by name of the resource. */
export interface FailureIndex {
  /** As the attributes name the resource, `:N` included. */
  readonly exact: ReadonlyMap<string, FailureRecord>;
  /** Without `:N`: the instances of an anonymous clone together. */
  readonly stripped: ReadonlyMap<string, FailureRecord>;
}

export interface FailureRecord {
  readonly failCount: number;
  /** Seconds since 1970; 0 if not recorded. */
  readonly lastFailure: number;
}
