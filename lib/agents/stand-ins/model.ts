/** The state of the stand-ins, which replace the real agents in a lab copy of a cluster. */

/** `failed`: active, but its monitor fails until it is stopped. */
export type InstanceRole = 'stopped' | 'started' | 'promoted' | 'failed';

/** Properties of the original cluster, recorded when the lab copy is created. */
export interface CopiedCluster {
  /** Remote and guest nodes. For a guest node, `container` is the id of the resource that runs it. */
  readonly remotes: readonly {
    readonly name: string;
    readonly container?: string | undefined;
    readonly isBundle: boolean;
  }[];
  /** The promotion scores that stand-ins set, by attribute name. Null if the real agent sets no transient score. */
  readonly scores: Readonly<Record<string, { readonly started: number; readonly promoted: number } | null>>;
  /** The ports in `pcmk_host_map`, which a device's `list` has to print. */
  readonly ports: readonly string[];
  /** The original cluster runs sbd. */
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

/** The settings that an operator or a scenario changes while the lab copy runs. */
export interface Conditions {
  readonly serial: number;
  readonly faults: readonly Fault[];
  /** Operations that block until they are removed from this list. */
  readonly held: readonly OperationFilter[];
  /** Network partitions. Each entry separates the listed nodes from all others. */
  readonly cuts: readonly (readonly string[])[];
  /** Nodes that cannot reach the quorum device. */
  readonly withoutDevice: readonly string[];
  /** Transient attributes that describe a node's environment, such as ping results, by node name. */
  readonly attributes: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** A fenced node does not boot again. */
  readonly staysOff: boolean;
  /** No transition is calculated, so that several changes take effect together. */
  readonly isPaused: boolean;
  readonly clockOffsetMs: number;
  /** The scheduler's clock is frozen at this time. */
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
  | {
      readonly kind: 'attribute';
      readonly name: string;
      readonly value?: string | undefined;
      readonly dampening?: number | undefined;
    }
  | { readonly kind: 'fence'; readonly resource: string; readonly target: string; readonly exit: number }
  | { readonly kind: 'power-off' }
  | { readonly kind: 'alert'; readonly id: string }
);

export const matchesOperation = (filter: OperationFilter, { resource, action, node, host }: BegunOperation): boolean =>
  filter.resource === resource.replace(/:\d+$/, '') &&
  filter.action === action &&
  [undefined, node, host].includes(filter.node);
