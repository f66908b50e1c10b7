import type { Source } from '../../../cib/cluster/model/score-trace.js';
import type { Wait } from '../../../cib/cluster/waits/wait.js';
import type { ServiceState } from '../states.js';

/** The reasons for a resource's placement, as data for text or JSON output. */
export interface Explanation {
  readonly resource: string;
  readonly kind: 'primitive' | 'group' | 'clone' | 'bundle';
  /** The node that was asked about. */
  readonly node?: string;
  /** As in `get services`. */
  readonly state: ServiceState;
  /** If that is `unknown`: the nodes on which it may be running. */
  readonly unseen?: readonly string[];
  /** Whether it will run after the transition: on the requested node, or else on any. */
  readonly runs: boolean;
  /** Why it will not run, the root cause first. Empty if it will. */
  readonly causes: readonly string[];
  /** One entry for each primitive. */
  readonly standings: readonly Standing[];
  readonly nodes: readonly NodeAccount[];
  /** How a tie between nodes was broken. */
  readonly tie?: string;
  readonly obstacles: readonly Obstacle[];
  /** Its running operations, or what its actions are waiting for. */
  readonly waits?: readonly Wait[];
  /** The resources that it depends on, nearest first. */
  readonly chain: readonly Link[];
  /** The smallest change found that alters the result. For a healthy resource, only if a node was given. */
  readonly remedy?: Remedy;
  /** Monitors with `max-fail-ignore` and their ignored failures. A front end adds them from the nodes' logs. */
  readonly tolerance?: readonly string[];
  /** From the nodes' logs too, the most relevant first. */
  readonly outputs?: readonly OperationOutput[];
}

/** The last lines of a failed or slow operation of the resource, or of one that keeps it from running. */
export interface OperationOutput {
  readonly resource: string;
  readonly operation: string;
  /** The node that was to be fenced or unfenced. The resource is then the fence device. */
  readonly target?: string;
  /** The nodes with this output. */
  readonly nodes: readonly string[];
  readonly state: 'failed' | 'running';
  /** ISO 8601. */
  readonly time: string;
  /** Only if the CIB does not have the failure. */
  readonly result?: string;
  readonly lines: readonly string[];
  /** Why there are no lines. */
  readonly unavailable?: string;
}

/** The current and next state of a primitive or instance. */
export interface Standing {
  readonly resource: string;
  readonly managed: boolean;
  readonly activeOn: readonly string[];
  readonly role: string;
  readonly next?: { readonly node: string; readonly role: string };
  /** Failures on its current nodes, e.g. `monitor on n1: Not running`. */
  readonly failures: readonly string[];
  /** Scheduled actions, with the scheduler's reasons. `cause` replaces a reason that misleads. */
  readonly actions: readonly {
    readonly task: string;
    readonly node?: string;
    readonly reason?: string;
    readonly cause?: string;
  }[];
}

/** A node's score for the resource's representative primitive. */
export interface NodeAccount {
  readonly node: string;
  readonly resource: string;
  readonly active: boolean;
  readonly chosen: boolean;
  /** Absent if the node is not an allowed node, as in an opt-in cluster. */
  readonly score?: number;
  readonly contributions: readonly Part[];
  /** States that keep the node from running resources, e.g. `offline`. */
  readonly unavailable: readonly string[];
  readonly promotion?: { readonly score: number; readonly contributions: readonly Part[] };
}

export interface Part {
  readonly source: Source;
  readonly score: number;
  readonly id?: string;
  readonly other?: string;
  readonly text: string;
}

export interface Obstacle {
  readonly kind:
    | 'target-role'
    | 'unmanaged'
    | 'maintenance'
    | 'blocked'
    /** Its stop is blocked by an unmanaged resource, or its node cannot be fenced. */
    | 'held'
    | 'stop-all-resources'
    | 'quorum'
    | 'no-fencing-device'
    | 'removed'
    | 'ticket'
    | 'ordering'
    | 'fencing'
    /** A node that is joining may run it already. */
    | 'joining'
    /** A scheduler safeguard blocks the resource; see `blocksOf`. */
    | 'safeguard'
    /** A promotable clone runs, and no instance will be promoted. */
    | 'unpromoted'
    /** The instance on the requested node will not be promoted. */
    | 'replica'
    | 'no-node';
  readonly resource?: string;
  readonly text: string;
}

/** One resource depends on another. */
export interface Link {
  readonly resource: string;
  readonly other: string;
  readonly constraint?: string;
  readonly text: string;
  /** Where the other resource will be, and its own reasons for that. */
  readonly reasons: readonly string[];
}

export interface Remedy {
  /** E.g. `remove the location constraint ban-web`. */
  readonly change: string;
  /** The commands that apply it, on one line and as a list. */
  readonly command: string;
  readonly commands: readonly string[];
  /** Each of `commands` without the program name, for a front end that runs them itself. */
  readonly arguments?: readonly string[];
  /** The predicted placement. */
  readonly result: string;
  /** Side effects on other resources, e.g. `db would stop on n1`. */
  readonly cost: readonly string[];
}
