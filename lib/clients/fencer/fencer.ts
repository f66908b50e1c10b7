import type { ExecutionStatus } from '../executor/executor.js';

/** What is done to a node: `on` unfences it. */
export type FencingActionName = 'reboot' | 'off' | 'on';

/** A node to be fenced, or brought back. */
export interface FencingRequest {
  readonly target: string;
  readonly action: FencingActionName;
  /** Milliseconds that all devices together may take. */
  readonly timeout: number;
  /** Milliseconds: the same action, done this recently, counts. None if absent. */
  readonly tolerance?: number | undefined;
  /** Milliseconds to wait first; -1: not even the delays that devices are configured with. None if absent. */
  readonly delay?: number | undefined;
  /** The boot of the target that is to end; by default, the last that the fencer knows of. */
  readonly boot?: string | undefined;
  /** The client believes that it has quorum. The request fails if the fencer knows better. */
  readonly hadQuorum?: boolean | undefined;
}

/** One fencing action, under way or past, as every node's fencer knows it. */
export interface FencingAction {
  /** The same on every node. */
  readonly id: string;
  readonly target: string;
  readonly action: FencingActionName;
  /** The boot of the target that it is about. Absent from a manual confirmation or an older build: then it is about any. */
  readonly boot?: string | undefined;
  readonly state: 'pending' | 'success' | 'failed';
  /** Node whose fencer was asked, and what asked it there. */
  readonly origin: string;
  readonly client: string;
  /** Node that carried it out, if any has; `a human` after a manual confirmation. */
  readonly delegate?: string | undefined;
  /** Milliseconds since 1970-01-01 UTC; absent while it is pending. */
  readonly completedAt?: number | undefined;
  /** How it ended; `noFenceDevice`: nobody can fence this target. Absent while it is pending. */
  readonly status?: ExecutionStatus | undefined;
  /** Why it failed, if that is known. */
  readonly reason?: string | undefined;
  /** It waited for an equal one that was under way, and ended with it. */
  readonly merged?: boolean | undefined;
  /** No device has confirmed it: the target's watchdog is taken to have expired. */
  readonly assumed?: boolean | undefined;
}

/** The boot of a target that the fencer has never seen. One that is seen later may have begun after the device switched. */
export const UNSEEN_BOOT = 'unseen';

/** Whether two boots may be the same: an absent one may be any. */
export const mayBeSameBoot = (a: string | undefined, b: string | undefined): boolean =>
  a === undefined || b === undefined || a === b;

/** A fence device: an agent and what it is told. */
export interface FencingDevice {
  readonly id: string;
  /** `fence_ipmilan` …, or `external/ssh` and the like of cluster-glue. */
  readonly agent: string;
  /** Of the agent and of the fencer (`pcmk_host_list` …). */
  readonly parameters: Readonly<Record<string, string>>;
}

/** Whom a level of the topology is for: a node, nodes whose names match, or nodes with an attribute. */
export type LevelTarget =
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'pattern'; readonly pattern: string }
  | { readonly kind: 'attribute'; readonly name: string; readonly value: string };

/** Devices that all have to succeed, tried before the levels with higher numbers. */
export interface FencingLevel {
  readonly target: LevelTarget;
  /** 1 to 9. */
  readonly index: number;
  readonly devices: readonly string[];
}

/** How one action of a device ended. */
export interface DeviceResult {
  readonly status: ExecutionStatus;
  /** As OCF counts: 0 is success. */
  readonly exitStatus: number;
  /** Why it failed; empty if that is not known. */
  readonly reason: string;
  readonly output: string;
}

/** What the fencer tells its clients, on all nodes. */
export type FencingEvent =
  | { readonly kind: 'fenced'; readonly action: FencingAction }
  | { readonly kind: 'device' | 'level'; readonly change: 'added' | 'removed'; readonly id: string }
  /** Past actions were forgotten, or learnt of other nodes: ask for the history again. */
  | { readonly kind: 'history' };

/** The local fencer; it finds the node that can reach the device. */
export interface Fencer {
  /**
   * Settles when the node is fenced, or cannot be: then its state is `failed`.
   * @throws CibError if the fencer cannot be asked
   */
  fence(request: FencingRequest): Promise<FencingAction>;
  /** An operator confirms that a node is down. */
  confirm(target: string): Promise<FencingAction>;
  /** Newest first; of one target, or all. */
  history(target?: string): Promise<readonly FencingAction[]>;
  /** The actions in progress. A fencer that has just started answers once it has its peers' histories. */
  pending(): Promise<readonly FencingAction[]>;
  /** Drop the finished actions, on all nodes; of one target, or all. */
  forgetHistory(target?: string): Promise<void>;

  /** Make a device known, replacing one with the same id. Whether its agent works is found out when it is used. */
  register(device: FencingDevice): Promise<void>;
  deregister(device: string): Promise<void>;
  registerLevel(level: FencingLevel): Promise<void>;
  deregisterLevel(target: LevelTarget, index: number): Promise<void>;
  /** Ids of the local devices that can fence a target, or of all. */
  devices(target?: string): Promise<readonly string[]>;
  /** Run an action that fences nobody with a local device: `monitor`, `list`, `status` (of a target). */
  run(device: string, action: string, timeout: number, target?: string): Promise<DeviceResult>;

  onEvent(listener: (event: FencingEvent) => void): void;
  onClosed(listener: () => void): void;
  close(): void;
}
