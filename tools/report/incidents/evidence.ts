/** What the readers in `read/` extract from a report, and all that the analysis knows. */
import type { EventRecord } from '../../../daemon/host/logging/events.js';

export type Fact = EventRecord & {
  /** Milliseconds since 1970, corrected for the clock of the node. */
  readonly at: number;
  /** It comes from a CIB's operation history instead of a log, so its time is exact only to a second. */
  readonly isCoarse?: boolean;
};

export type FactOf<Kind extends Fact['kind']> = Fact & { readonly kind: Kind };
export type Operation = FactOf<'action'>;
export type Transition = FactOf<'transition'>;

export interface Evidence {
  /** In order of time. */
  readonly facts: readonly Fact[];
  /** Of the transitions whose input was saved and replayed. */
  readonly decisions: ReadonlyMap<Transition, Decision>;
  readonly nodesWithoutLog: readonly string[];
  /** The longest time that the membership timeouts allow from a node's failure to its detection. */
  readonly detectionMs: number | undefined;
  readonly fenceDevices: ReadonlySet<string>;
  /** The resource whose failure takes a remote or guest node down, by node. */
  readonly hosts: ReadonlyMap<string, NodeHost>;
}

export interface NodeHost {
  readonly resource: string;
  readonly isGuest: boolean;
}

/** What the scheduler decides on a saved input. */
export interface Decision {
  readonly configuration: LastChange;
  /** Of the previous transition's input, if that was saved. */
  readonly previousRevision: string | undefined;
  readonly changes: readonly PlannedChange[];
  /** The scheduler's reason, by node. */
  readonly fencing: ReadonlyMap<string, string>;
  /** Without one, only a rule makes a decision depend on the time. */
  readonly hasFailureTimeout: boolean;
  /** The resources that each one is ordered directly after. */
  readonly after: ReadonlyMap<string, readonly string[]>;
}

export interface LastChange {
  /** `admin_epoch.epoch` */
  readonly revision: string;
  readonly user: string | undefined;
  readonly client: string | undefined;
  readonly node: string | undefined;
}

export interface PlannedChange {
  readonly resource: string;
  readonly origin: string | undefined;
  readonly destination: string | undefined;
  /** It stops, moves, restarts or demotes the resource. */
  readonly interrupts: boolean;
  readonly reason: Reason | undefined;
  /** Other changes of the transition that can have forced this one. */
  readonly follows: readonly Dependency[];
  /** Why the destination was chosen. */
  readonly placement: readonly string[];
  /** Whether it is also planned with the previous input's configuration; undefined if that is unknown. */
  readonly isPlannedWithoutCommit: boolean | undefined;
  /** Whether it is also planned at the time of the previous transition; undefined if that is unknown. */
  readonly isPlannedEarlier: boolean | undefined;
}

/** A reason in the resource itself or in its node, not in another resource. */
export type Reason =
  | { readonly kind: 'node' | 'failure' | 'shutdown' | 'quorum' }
  /** A `setting` forces the change; a `preference` is a finite score that favours it. */
  | { readonly kind: 'setting' | 'preference'; readonly text: string };

export interface Dependency {
  /** Index into `Decision.changes`. */
  readonly change: number;
  readonly text: string;
}

export const ofKind = <Kind extends Fact['kind']>(facts: readonly Fact[], kind: Kind): FactOf<Kind>[] =>
  facts.filter((fact): fact is FactOf<Kind> => fact.kind === kind);

export const beginOf = ({ at, took }: Operation): number => at - took;
