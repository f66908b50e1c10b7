/**
 * What the page shows of a cluster: plain data, made here and drawn in the browser. Lists have entries with ids, so
 * that a difference between two views is small.
 */
export interface ClusterView {
  /** One entry. */
  readonly summary: readonly Summary[];
  readonly nodes: readonly NodeView[];
  /** In the order of the configuration; what is inside of another comes after it. */
  readonly resources: readonly ResourceView[];
  readonly failures: readonly FailureView[];
  readonly constraints: readonly ConstraintView[];
  /** Newest first. */
  readonly fencing: readonly FencingView[];
  readonly tickets: readonly TicketView[];
  /** At most one entry. */
  readonly trials: readonly TrialView[];
  readonly failedRollbacks: readonly FailedRollbackView[];
}

export interface Entry {
  readonly id: string;
}

export interface Summary extends Entry {
  readonly name: string;
  /** Node that coordinates; absent during an election. */
  readonly dc?: string;
  readonly quorum: boolean;
  readonly maintenance: boolean;
  /** All resources are to be stopped. */
  readonly stopAll: boolean;
  /** Whether nodes that are lost can be fenced: not wanted, or no device is there. */
  readonly fencing: 'ready' | 'disabled' | 'no device';
  /** `admin_epoch.epoch` of the configuration. */
  readonly revision: string;
  /** Cluster options that are set. */
  readonly options: readonly Pair[];
  /** The devices of each target and level. Absent from the view of an older pcsd. */
  readonly fencingLevels?: readonly Pair[];
}

export interface Pair {
  readonly name: string;
  readonly value: string;
  /** What there is to say to it. */
  readonly note?: string;
}

export type NodeState = 'online' | 'standby' | 'maintenance' | 'pending' | 'offline' | 'unclean';

export interface NodeView extends Entry {
  readonly kind: 'cluster' | 'remote' | 'guest';
  readonly state: NodeState;
  /** The state in the words of `crm_mon`. */
  readonly text: string;
  readonly isDc: boolean;
  readonly standby: boolean;
  readonly maintenance: boolean;
  readonly health: 'red' | 'yellow' | 'green';
  readonly attributes: readonly Pair[];
  readonly utilization: readonly Pair[];
}

export type ResourceState =
  | 'running'
  /** Something is being done with it. */
  | 'busy'
  | 'failed'
  /** It was on a node that is lost. */
  | 'unknown'
  /** It should run, and does not. */
  | 'stopped'
  /** It does not run, and is not meant to. */
  | 'off';

export interface ResourceView extends Entry {
  readonly kind: 'primitive' | 'group' | 'clone' | 'bundle';
  /** What it is inside of. */
  readonly parent?: string;
  readonly depth: number;
  /** What runs it, or of which it has instances: `ocf:heartbeat:IPaddr2`. */
  readonly agent?: string;
  readonly state: ResourceState;
  readonly places: readonly Place[];
  /** Nodes on which its fail count has reached the `migration-threshold`. */
  readonly excluded?: readonly string[];
  /** `disabled`, `unmanaged`, `blocked` … */
  readonly flags: readonly string[];
  /** It runs and should be promoted, but no instance is. */
  readonly lacksPrimary?: boolean;
  /** Others can be put into it. */
  readonly takesMembers?: boolean;
  /** Of a clone of one primitive: the id of that. */
  readonly child?: string;
  readonly description?: string;
}

/** What a resource is on a node. */
export interface Place {
  readonly node: string;
  readonly state: 'started' | 'promoted' | 'unpromoted' | 'partial' | 'busy' | 'failed' | 'unknown';
  readonly text: string;
}

/** An operation that failed. */
export interface FailureView extends Entry {
  readonly resource: string;
  readonly node: string;
  readonly task: string;
  readonly result: string;
  readonly reason?: string;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly time?: number;
}

export interface ConstraintView extends Entry {
  readonly kind: 'location' | 'colocation' | 'order' | 'ticket';
  readonly text: string;
  /** Resources that it is about. */
  readonly resources: readonly string[];
  /** A command made it to move or ban something, and it stays until it is cleared. */
  readonly temporary: boolean;
  /** Of an order or colocation. Like `note`, absent from the view of an older pcsd. */
  readonly links?: readonly ConstraintLink[];
  /** Of a location or ticket constraint: what it says about each of its resources. */
  readonly note?: string;
}

/** From a resource to one that depends on it. */
export interface ConstraintLink {
  readonly from: string;
  readonly to: string;
  readonly label: string;
}

export interface FencingView extends Entry {
  readonly target: string;
  readonly state: 'pending' | 'success' | 'failed';
  readonly text: string;
  readonly time?: number;
  /** A later attempt has done it. */
  readonly settled: boolean;
}

export interface TicketView extends Entry {
  readonly state: 'granted' | 'standby' | 'revoked';
}

/** A `commit confirm` that awaits confirmation. Its id is its revision. */
export interface TrialView extends Entry {
  readonly user: string;
  /** Milliseconds since 1970-01-01 UTC. */
  readonly deadline: number;
}

export interface FailedRollbackView extends Entry {
  readonly revision: string;
  readonly user: string;
  /** ISO 8601. */
  readonly time: string;
  readonly reason: string;
}
