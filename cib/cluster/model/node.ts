import type { Resource } from './resource.js';

/** A cluster node or Pacemaker Remote node. */
export interface Node {
  /** Position in creation order. */
  readonly serial: number;
  /** Index in `Cluster.nodes` and in score tables. Set at the end of the unpack pass. */
  index: number;
  readonly id: string;
  readonly name: string;
  /** A remote node is a guest once its connection is known to have a container. */
  kind: 'cluster' | 'remote' | 'guest';
  /** The connection resource of a remote or guest node. */
  remote: Resource | undefined;

  /** The initial score and probe mode of this node as a candidate. */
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
  /** Its node_state shows a remote or guest node as connected. That outlasts the history of its connection. */
  remoteMember: boolean;
  /** It was fenced from its disk, has not rebooted, and may still run resources. */
  staysFenced: boolean;
  remoteMaintenance: boolean;
  historyUnpacked: boolean;
  /** Resources that an unfinished migration may have left on this remote node, noted before its state was known. */
  readonly migrated: Resource[];
  /** The sources of a resource's incoming migrations, by this node's history or by their pending entries. */
  readonly arriving: Map<Resource, readonly Node[]>;

  /** Node attributes, including built-in ones such as `#uname`. Transient values override permanent ones. */
  readonly attributes: Map<string, string>;
  readonly utilization: Map<string, string>;
  /** Built lazily from the attributes. */
  failures: FailureIndex | undefined;
  /** Resources that are currently active here. */
  readonly running: Resource[];
  /** Assigned here by the placement, in order. */
  readonly assigned: Resource[];
  /** When scheduling a partial CIB, the number of omitted resources that would already be assigned to this node. */
  omittedLoad: number;
  /** The sum of the active resources' priorities, for priority-fencing-delay. */
  priority: number;
}

/** A location constraint's resource-discovery. */
export type Probe = 'always' | 'never' | 'exclusive';

/** An allowed node of one resource. */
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
  /** By the name in the attribute, including `:N`. */
  readonly exact: ReadonlyMap<string, FailureRecord>;
  /** Without `:N`: the instances of an anonymous clone together. */
  readonly stripped: ReadonlyMap<string, FailureRecord>;
}

export interface FailureRecord {
  readonly failCount: number;
  /** Seconds since 1970; 0 if not recorded. */
  readonly lastFailure: number;
}
