/** Which element holds the attribute: utilization attributes count towards what a node can take. */
export type AttributeSetType = 'instance_attributes' | 'utilization';

/** A change of a transient node attribute. */
export interface AttributeUpdate {
  readonly name: string;
  /** The name is a POSIX extended regular expression: all attributes that match it change. */
  readonly pattern?: boolean | undefined;
  /** Absent: the attribute goes. `value++` and `value+=5` (or `NAME++`, `NAME+=5`) count on. */
  readonly value?: string | undefined;
  /** The local node if absent. */
  readonly node?: string | undefined;
  /** The node is a remote or guest node: its values go with it, not with the member that runs it. */
  readonly remote?: boolean | undefined;
  /**
   * Milliseconds to wait for further changes before the CIB is written. An attribute keeps what it was
   * made with, unless `changes` says otherwise.
   */
  readonly dampening?: number | undefined;
  /** What changes of an attribute that exists already: its value if absent. */
  readonly changes?: 'value' | 'dampening' | 'both' | undefined;
  /** Known to the attribute managers only, never written to the CIB. */
  readonly private?: boolean | undefined;
  /** Element and id of the set that holds it, if not the usual one. */
  readonly set?: { readonly type?: AttributeSetType | undefined; readonly id?: string | undefined } | undefined;
}

/** When a client hears that its changes are made: when they are accepted, or this node's manager, or every node's, has them. */
export type SyncPoint = 'no' | 'local' | 'cluster';

export interface AttributeValue {
  readonly name: string;
  readonly node: string;
  readonly value: string;
}

/** Failures to be forgotten; what is absent matches all. */
export interface FailureFilter {
  readonly resource?: string | undefined;
  readonly node?: string | undefined;
  /** `monitor`, `start` …; with its interval in milliseconds, 0 if absent. */
  readonly operation?: string | undefined;
  readonly interval?: number | undefined;
}

/** The local attribute manager; all nodes' managers hold the same values. */
export interface Attributes {
  /** Several changes are one message and one write. @throws CibError */
  update(updates: readonly AttributeUpdate[], wait?: SyncPoint): Promise<void>;
  /** Values on one node, or on all. @throws CibError `ENXIO` if there is no such attribute */
  query(name: string, node?: string): Promise<readonly AttributeValue[]>;
  /** Forget failures: fail counts and times of last failures. */
  clearFailures(filter: FailureFilter): Promise<void>;
  /** Forget all values of a node; `purge`: and that there was such a node. */
  forgetNode(node: string, purge?: boolean): Promise<void>;
  /** Write everything to the CIB again. */
  refresh(): Promise<void>;
  onClosed(listener: () => void): void;
  close(): void;
}
