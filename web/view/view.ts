import type { ServiceState } from '../../lib/services/states.js';

/**
 * The cluster as plain data, built by the server and rendered in the browser. List entries have IDs, which keeps the
 * difference between two views small.
 */
export interface ClusterView {
  /** One entry. */
  readonly summary: readonly Summary[];
  readonly nodes: readonly NodeView[];
  /** The top-level resources, trouble first. */
  readonly services: readonly ServiceView[];
  /** In configuration order, with children after their parent. */
  readonly resources: readonly ResourceView[];
  readonly failures: readonly FailureView[];
  readonly constraints: readonly ConstraintView[];
  /** Newest first. */
  readonly fencing: readonly FencingView[];
  /** Newest first. */
  readonly events: readonly EventView[];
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
  /** Absent during an election. */
  readonly dc?: string;
  readonly quorum: boolean;
  /** Without quorum: the nodes outside this partition. */
  readonly unseen?: readonly string[];
  readonly maintenance: boolean;
  /** `stop-all-resources` is set. */
  readonly stopAll: boolean;
  /** Whether lost nodes can be fenced. */
  readonly fencing: 'ready' | 'disabled' | 'no device';
  /** `admin_epoch.epoch` of the configuration. */
  readonly revision: string;
  /** Cluster options that are set. */
  readonly options: readonly Pair[];
  /** The devices of each target and level. */
  readonly fencingLevels: readonly LevelView[];
  readonly resourceDefaults: readonly Pair[];
  readonly operationDefaults: readonly Pair[];
  readonly access: AccessView;
  /** The ids of the resource templates. */
  readonly templates: readonly string[];
  /** The nodes from whose fencing the cluster may still be recovering. */
  readonly fenced?: readonly string[];
  /** What the cluster has been waiting for, if anything. */
  readonly waits?: readonly WaitView[];
}

export interface AccessView {
  readonly isEnabled: boolean;
  /** Each with its permissions, one on a line. */
  readonly roles: readonly Pair[];
  /** The users and groups, each with its roles. */
  readonly holders: readonly Pair[];
}

export interface WaitView {
  readonly kind: string;
  readonly text: string;
  /** The effect, and the way out. */
  readonly advice: string;
  readonly node?: string;
  readonly resource?: string;
}

export interface Pair {
  readonly name: string;
  readonly value: string;
  /** A warning about the value. */
  readonly note?: string;
}

export interface LevelView extends Pair {
  /** The arguments of `pcs stonith level delete`. */
  readonly selector: readonly string[];
}

export type NodeState = 'online' | 'standby' | 'maintenance' | 'pending' | 'offline' | 'unclean';

export interface NodeView extends Entry {
  readonly kind: 'cluster' | 'remote' | 'guest';
  readonly state: NodeState;
  /** The state as `crm_mon` prints it. */
  readonly text: string;
  /** Why `fencing-loop-limit` keeps it offline, as a predicate for its name. */
  readonly held?: string | undefined;
  readonly isDc: boolean;
  readonly standby: boolean;
  readonly maintenance: boolean;
  readonly health: 'red' | 'yellow' | 'green';
  readonly attributes: readonly Pair[];
  readonly utilization: readonly Pair[];
  /** Absent for a guest node. */
  readonly fenceDevices?: readonly string[];
  /** By `fencing-action`, a fencing leaves it powered off. */
  readonly isFencedOff?: boolean;
}

/** A row of `crm get services`. */
export interface ServiceView extends Entry {
  readonly state: ServiceState;
  readonly activity?: string;
  readonly holds: readonly string[];
  /** It lacks a member or its promoted instance. */
  readonly isDown?: true;
  /** Why it is in trouble, or its last failure. */
  readonly cause?: string;
  /** The highest `priority` of its parts, unless that is 0. */
  readonly priority?: number;
  /** The nodes that the pending transition takes it from and to. For a promotion, those of the promoted role. */
  readonly journey?: { readonly from: readonly string[]; readonly to: readonly string[] };
}

export interface EventView extends Entry {
  /** Milliseconds since 1970-01-01 UTC. */
  readonly time: number;
  readonly text: string;
  /** A failure or a fencing. */
  readonly isFault: boolean;
  readonly node?: string;
  readonly resource?: string;
}

export interface ResourceView extends Entry {
  readonly kind: 'primitive' | 'group' | 'clone' | 'bundle';
  /** The ID of its group, clone or bundle. */
  readonly parent?: string;
  readonly depth: number;
  /** The agent of a primitive or cloned primitive, such as `ocf:heartbeat:IPaddr2`. */
  readonly agent?: string;
  readonly state: ServiceState;
  readonly places: readonly Place[];
  /** Nodes on which its fail count has reached the `migration-threshold`. */
  readonly excluded?: readonly string[];
  /** `disabled`, `unmanaged`, `blocked` … */
  readonly flags: readonly string[];
  /** A running promotable clone that should have a promoted instance, but has none. */
  readonly lacksPrimary?: boolean;
  /** For an agent that reports the state and lag of its instances. */
  readonly replicas?: readonly { readonly node: string; readonly text: string }[];
  /** True for a group. */
  readonly takesMembers?: boolean;
  /** For a cloned primitive, the primitive's ID. */
  readonly child?: string;
  readonly description?: string;
  /** The tags that list it. */
  readonly tags?: readonly string[];
  readonly template?: string;
}

/** A resource's state on one node. */
export interface Place {
  readonly node: string;
  readonly state: 'started' | 'promoted' | 'unpromoted' | 'partial' | 'busy' | 'failed' | 'unknown';
  readonly text: string;
}

/** An operation that failed. */
export interface FailureView extends Entry {
  readonly resource: string;
  /** Its top-level resource, unless it was deleted. */
  readonly service?: string | undefined;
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
  /** The resources that it names. */
  readonly resources: readonly string[];
  /** Created by a move or ban, and in effect until it is cleared. */
  readonly temporary: boolean;
  /** The resources of the tags and templates among those, or the services that match its pattern. */
  readonly members?: readonly string[];
  /** For orders and colocations. */
  readonly links?: readonly ConstraintLink[];
  /** For location and ticket constraints: the text shown on each resource in the graph. */
  readonly note?: string;
}

/** A dependency: resource `to` depends on resource `from`. */
export interface ConstraintLink {
  readonly from: string;
  readonly to: string;
  readonly label: string;
}

export interface FencingView extends Entry {
  readonly target: string;
  /** `on` for an unfencing. */
  readonly action: string;
  readonly state: 'pending' | 'success' | 'failed';
  readonly text: string;
  readonly time?: number;
  /** A later attempt succeeded. */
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
