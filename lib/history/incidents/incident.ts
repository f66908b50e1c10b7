/** The results of the analysis. Times are ISO 8601; durations are seconds. */

export const CAUSE_KINDS = [
  'node-lost',
  'failure',
  'commit',
  'rollback',
  'time',
  'attribute',
  'join',
  'shutdown',
  'fencing',
  'quorum',
  'ticket',
  'cleanup',
  'maintenance',
  'restart',
  'unknown',
] as const;

export interface Cause {
  readonly kind: (typeof CAUSE_KINDS)[number];
  readonly time: string;
  readonly text: string;
  readonly node?: string | undefined;
  readonly resource?: string | undefined;
  readonly revision?: string | undefined;
  readonly user?: string | undefined;
  readonly comment?: string | undefined;
}

export interface OtherCause extends Cause {
  /** True if this cause alone would have led to the interruption; false if the first cause was also necessary. */
  readonly sufficient: boolean;
}

/**
 * `recovery`: a monitor found the resource running again, although the cluster had not started it. `fencing`: the
 * subject is a node.
 */
export const CHANGES = ['stop', 'move', 'restart', 'demotion', 'migration', 'recovery', 'fencing'] as const;

/** One resource ceased to run, or to be promoted, on a node. */
export interface Interruption {
  readonly resource: string;
  readonly change: (typeof CHANGES)[number];
  readonly from: string;
  /** Where it was started or promoted next. */
  readonly to?: string | undefined;
  readonly start: string;
  readonly end?: string | undefined;
  /** Other instances of its clone kept serving. */
  readonly partial: boolean;
  /** The resource, or its promoted role, was removed from the configuration, so it is not waiting to come back. */
  readonly deleted: boolean;
  /** The new id, if the resource was renamed while it was down, or its deletion was part of a rename. */
  readonly renamedTo?: string | undefined;
  readonly cause: Cause;
  readonly otherCauses: readonly OtherCause[];
  /** The chain of events from the cause to this interruption. */
  readonly chain: readonly string[];
  /** Why `to` was chosen. */
  readonly placement: readonly string[];
  /** Absent while the interruption is ongoing, or if the service stayed available. */
  readonly downtime?: Downtime | undefined;
  /** Descriptions of missing evidence. */
  readonly gaps: readonly string[];
  /** Of the failures in its causes and chain. Incidents omit it, since the web UI shows them to more users. */
  readonly outputs?: readonly FailureOutput[];
}

export interface FailureOutput {
  readonly resource: string;
  readonly operation: string;
  readonly node: string;
  readonly lines: readonly string[];
}

export interface Downtime {
  /** From detection, or the beginning of the stop, to the end of the start or promotion. */
  readonly seconds: number;
  /** Upper bound of the time before detection; absent if unknown. */
  readonly detection?: number | undefined;
  /** The part of `seconds` in which a lost node may still have served. */
  readonly unconfirmed?: number | undefined;
  /** The bounds of the whole downtime. They are equal if it is known exactly. */
  readonly atLeast: number;
  readonly atMost?: number | undefined;
  readonly fencing: number;
  readonly waiting: number;
  readonly agents: number;
  readonly slowest: { readonly text: string; readonly seconds: number };
}

/** A fencing action, or an operation of an agent. */
export interface Step {
  readonly kind: 'fencing' | 'operation';
  readonly node: string;
  /** `action` and `resource` are set only for operations. */
  readonly action?: string | undefined;
  readonly resource?: string | undefined;
  readonly text: string;
  readonly start: string;
  readonly end: string;
  readonly failed: boolean;
}

/** The interruptions of service that have one first cause. */
export interface Incident {
  readonly start: string;
  /** Absent while a resource is still down. */
  readonly end?: string | undefined;
  readonly cause: Cause;
  /** The incident resulted from an operator's action or the configuration, and nothing failed. */
  readonly planned: boolean;
  readonly interruptions: readonly Interruption[];
  readonly steps: readonly Step[];
}

export const timeText = (milliseconds: number): string => new Date(milliseconds).toISOString();
