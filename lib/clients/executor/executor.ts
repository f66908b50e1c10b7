import type { Execution } from '../../../cib/cluster/history/operation.js';

/** An agent, as resources and devices name it. */
export interface AgentReference {
  /** `ocf`, `systemd`, `lsb`, `service`, `stonith` … */
  readonly standard: string;
  /** Of OCF agents only. */
  readonly provider?: string | undefined;
  readonly type: string;
}

/** Something to be done with a resource on one node. */
export interface ResourceAction {
  /** Id of the resource, with the instance number of anonymous clones as the history names it. */
  readonly resource: string;
  readonly agent: AgentReference;
  /** Remote node where it is to run, by the name of the resource that is its connection. */
  readonly node?: string | undefined;
  /** `start`, `monitor`, `notify` … */
  readonly action: string;
  /** Milliseconds between the end of a run and the next one; 0: once. */
  readonly interval: number;
  /** Milliseconds that one run may take. */
  readonly timeout: number;
  /** Milliseconds before the first run; later actions of the resource wait, too. */
  readonly startDelay: number;
  /** As the transition has them: parameters by their names, meta-attributes as `CRM_meta_…`. */
  readonly parameters: Readonly<Record<string, string>>;
  /** Comes back with the result, untouched: the transition's key. */
  readonly userData: string;
}

/** How it ended; `Execution[status]` is the number of it in the operation history. */
export type ExecutionStatus = Exclude<keyof typeof Execution, 'pending'>;

/** An action has to wait for an earlier one, such as a start that a former controller requested. */
export interface QueuedAction {
  readonly userData: string;
  /** At most. */
  readonly waitMs: number;
}

/**
 * The end of one run. Every call ends with one, be it `cancelled`; a recurring action tells its first
 * result, then those that differ from the last.
 */
export interface ActionResult {
  readonly request: ResourceAction;
  /** Number of the call on its node; a recurring action keeps its own. */
  readonly call: number;
  readonly status: ExecutionStatus;
  /** OCF's exit status, 0 to 9, 190 and 191; of what was cancelled, that of its last run. */
  readonly exitStatus: number;
  /** What the agent said of why (`ocf_exit_reason`), or the executor; empty if nothing. */
  readonly exitReason: string;
  /** What the agent wrote to standard error, or else to standard output; cut off if it is long. */
  readonly output: string;
  /** Seconds since 1970-01-01 UTC: when it ran, and when its result last changed. 0: it never ran. */
  readonly ranAt: number;
  readonly changedAt: number;
  /** Milliseconds. */
  readonly executionTime: number;
  readonly queueTime: number;
}

/** What is told of an action, and how long it lasts; a controller needs none of them. */
export interface ExecutionOptions {
  /** Tell the result of every run. */
  readonly everyRun?: boolean | undefined;
  /** Tell only this client; others hear of nothing. */
  readonly private?: boolean | undefined;
  /** A recurring action does not end with its client. */
  readonly lasting?: boolean | undefined;
}

/** An alert agent to be run, for one event and one recipient. */
export interface AlertRun {
  /** Of the alert, for the log. */
  readonly id: string;
  /** The program. */
  readonly path: string;
  /** Milliseconds. */
  readonly timeout: number;
  /** Its environment: `CRM_alert_…`, and the user's own. */
  readonly variables: Readonly<Record<string, string>>;
}

/**
 * Runs agents on one node, and on the remote nodes that it is connected to: resources of the agent
 * `ocf:pacemaker:remote` are such connections. Where a method takes a `node`, that is a remote one.
 */
export interface Executor {
  /**
   * Begin an action. Those of one resource run one after the other. A stop ends what recurs; an
   * action that recurs already is not doubled but runs at once, under the new number.
   * @returns the number of the call
   * @throws CibError
   */
  execute(action: ResourceAction, options?: ExecutionOptions): Promise<number>;
  /**
   * Take back an action that recurs or has not begun; a recurring one that is running is killed.
   * Its result, `cancelled`, may come before this settles.
   * @returns whether there was such an action
   */
  cancel(resource: string, action: string, interval: number, node?: string): Promise<boolean>;
  /** Forget a resource: all its actions are cancelled, but for one that runs once and has begun. */
  forget(resource: string, node?: string): Promise<void>;
  /**
   * The actions whose results were lost with a previous executor or client.
   * @throws CibError `EINVAL` from an executor of an earlier release
   */
  unreported(node?: string): Promise<readonly ResourceAction[]>;
  /** The agent's own description, XML. @throws CibError */
  metadata(agent: AgentReference, node?: string): Promise<string>;
  /** Run an alert agent; nobody waits for it. */
  alert(alert: AlertRun): Promise<void>;
  /** Results of all clients' actions, also of those that have gone. */
  onResult(listener: (result: ActionResult) => void): void;
  onQueued(listener: (queued: QueuedAction) => void): void;
  /** A remote node asks to shut down, or its connection is lost. */
  onRemoteEvent(listener: (node: string, event: 'leaving' | 'disconnected') => void): void;
  /** The executor has ended, or cannot be reached any more. */
  onClosed(listener: () => void): void;
  close(): void;
}

/** The agent whose resources are connections to remote nodes: it is no program. */
export const isRemoteNode = ({ standard, provider, type }: AgentReference): boolean =>
  standard === 'ocf' && provider === 'pacemaker' && type === 'remote';

export const REMOTE_CONNECTION_LOST = 'Lost connection to remote executor';

/** The output of the action that opens a remote connection tells the controller what still holds of the node. */
export const ConnectionOutput = {
  /** The node has not restarted, so its attributes hold. */
  resumed: 'resumed',
  /** After a migration of the connection: its resource history holds, too. */
  handedOver: 'handed over',
} as const;
