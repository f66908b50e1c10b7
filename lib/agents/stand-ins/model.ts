/** The data that a copy of a cluster keeps for its stand-ins. */

/** `failed`: active, but its monitor fails until it is stopped. */
export type InstanceRole = 'stopped' | 'started' | 'promoted' | 'failed';

/** Fixed when the copy is made. */
export interface CopiedCluster {
  /** A guest has the id of the resource that contains it. */
  readonly remotes: readonly {
    readonly name: string;
    readonly container?: string | undefined;
    readonly isBundle: boolean;
  }[];
  /** By attribute: the promotion scores that a stand-in sets. Null if the original's agent sets no transient ones. */
  readonly scores: Readonly<Record<string, { readonly started: number; readonly promoted: number } | null>>;
  /** The ports in `pcmk_host_map`, which a device's `list` has to print. */
  readonly ports: readonly string[];
  /** The original runs sbd. */
  readonly hasWatchdog: boolean;
}

export interface OperationFilter {
  /** A primitive, without an instance number. */
  readonly resource: string;
  /** `fence` stands for the `off`, `on` and `reboot` of a fence device. */
  readonly action: string;
  /** Any node if absent. */
  readonly node?: string | undefined;
}

export interface BegunOperation extends OperationFilter {
  /** In a bundle: the node of the container. */
  readonly host?: string | undefined;
}

export interface Fault extends OperationFilter {
  /** OCF exit status; a generic error if absent. */
  readonly exit?: number | undefined;
}

/** The settings that an operator or a scenario changes while the copy runs. */
export interface Conditions {
  readonly serial: number;
  readonly faults: readonly Fault[];
  /** Operations that do not end while they are listed. */
  readonly held: readonly OperationFilter[];
  /** Each cut separates the listed nodes from all others. */
  readonly cuts: readonly (readonly string[])[];
  /** Nodes that cannot reach the quorum device. */
  readonly withoutDevice: readonly string[];
  /** By node: transient attributes that describe its surroundings, such as the result of a ping. */
  readonly attributes: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** A fenced node does not boot again. */
  readonly staysOff: boolean;
  /** No transition is calculated, so that several changes take effect together. */
  readonly isPaused: boolean;
  readonly clockOffsetMs: number;
  /** The scheduler's time stands still at this moment. */
  readonly schedulerTime?: number | undefined;
}

/** Only instances of unique clones have a number in `resource`. Successful recurring monitors are not recorded. */
export type StandInRecord = { readonly node: string } & (
  | ({ readonly kind: 'begin' } & BegunOperation)
  | {
      readonly kind: 'end';
      readonly resource: string;
      readonly action: string;
      readonly exit: number;
      readonly role: InstanceRole;
    }
  | { readonly kind: 'copied' | 'crashed'; readonly resource: string; readonly role: InstanceRole }
  | { readonly kind: 'attribute'; readonly name: string; readonly value?: string | undefined }
  | { readonly kind: 'fence'; readonly resource: string; readonly target: string; readonly exit: number }
  | { readonly kind: 'power-off' }
  | { readonly kind: 'alert'; readonly id: string }
);

export const matchesOperation = (filter: OperationFilter, { resource, action, node, host }: BegunOperation): boolean =>
  filter.resource === resource.replace(/:\d+$/, '') &&
  filter.action === action &&
  [undefined, node, host].includes(filter.node);
