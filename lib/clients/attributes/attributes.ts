/** The element that holds the attribute. Utilization attributes define a node's capacity. */
export type AttributeSetType = 'instance_attributes' | 'utilization';

/** A change of a transient node attribute. */
export interface AttributeUpdate {
  readonly name: string;
  /** The name is a POSIX extended regular expression: all attributes that match it change. */
  readonly pattern?: boolean | undefined;
  /** Absent to delete the attribute. `value++` and `value+=5` increment it. */
  readonly value?: string | undefined;
  /** The local node if absent. */
  readonly node?: string | undefined;
  /** The node is a remote or guest node, whose values do not depend on the host of its connection. */
  readonly remote?: boolean | undefined;
  /**
   * Milliseconds to wait for further changes before the CIB is written. An existing attribute keeps its dampening,
   * unless `changes` includes it.
   */
  readonly dampening?: number | undefined;
  /** The part of an existing attribute to update; by default its value. */
  readonly changes?: 'value' | 'dampening' | 'both' | undefined;
  /** Known to the attribute managers only, never written to the CIB. */
  readonly private?: boolean | undefined;
  /** Element and id of the set that holds it, if not the usual one. */
  readonly set?: { readonly type?: AttributeSetType | undefined; readonly id?: string | undefined } | undefined;
}

/** When an update is acknowledged: once it is accepted, applied on this node, or applied on all nodes. */
export type SyncPoint = 'no' | 'local' | 'cluster';

export interface AttributeValue {
  readonly name: string;
  readonly node: string;
  readonly value: string;
}

/** Selects the failures to clear; an absent field matches all. */
export interface FailureFilter {
  readonly resource?: string | undefined;
  readonly node?: string | undefined;
  /** `monitor`, `start` …; with its interval in milliseconds, 0 if absent. */
  readonly operation?: string | undefined;
  readonly interval?: number | undefined;
}

/** The local attribute manager; all nodes' managers hold the same values. */
export interface Attributes {
  /**
   * Several changes are one message and one write.
   * @throws CibError
   */
  update(updates: readonly AttributeUpdate[], wait?: SyncPoint): Promise<void>;
  /**
   * Values on one node, or on all.
   * @throws CibError `ENXIO` if there is no such attribute
   */
  query(name: string, node?: string): Promise<readonly AttributeValue[]>;
  /** Deletes fail counts and the times of last failures. */
  clearFailures(filter: FailureFilter): Promise<void>;
  /** Deletes all values of a node. With `purge`, the node is also removed from the node cache. */
  forgetNode(node: string, purge?: boolean): Promise<void>;
  /** Write everything to the CIB again. */
  refresh(): Promise<void>;
  onClosed(listener: () => void): void;
  close(): void;
}
