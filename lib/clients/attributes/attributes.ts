import { NAME, PERIOD, XML_TEXT } from '../../shape/request.js';
import { flag, maybe, object, oneOf, type ValueOf } from '../../shape/shape.js';

/** The element that holds the attribute. Utilization attributes define a node's capacity. */
export const ATTRIBUTE_SET_TYPE = oneOf(['instance_attributes', 'utilization']);
export type AttributeSetType = ValueOf<typeof ATTRIBUTE_SET_TYPE>;

/** A change of a transient node attribute. */
export const ATTRIBUTE_UPDATE = object({
  name: NAME,
  /** The name is a POSIX extended regular expression: all attributes that match it change. */
  pattern: maybe(flag()),
  /** Absent to delete the attribute. `value++` and `value+=5` increment it. */
  value: maybe(XML_TEXT),
  /** The local node if absent. */
  node: maybe(NAME),
  /** The node is a remote or guest node, whose values do not depend on the host of its connection. */
  remote: maybe(flag()),
  /**
   * Milliseconds to wait for further changes before the CIB is written. An existing attribute keeps its dampening,
   * unless `changes` includes it.
   */
  dampening: maybe(PERIOD),
  /** The part of an existing attribute to update; by default its value. */
  changes: maybe(oneOf(['value', 'dampening', 'both'])),
  /** Known to the attribute managers only, never written to the CIB. */
  private: maybe(flag()),
  /** Element and id of the set that holds it, if not the usual one. */
  set: maybe(object({ type: maybe(ATTRIBUTE_SET_TYPE), id: maybe(NAME) })),
});
export type AttributeUpdate = ValueOf<typeof ATTRIBUTE_UPDATE>;

/** When an update is acknowledged: once it is accepted, applied on this node, or applied on all nodes. */
export const SYNC_POINT = oneOf(['no', 'local', 'cluster']);
export type SyncPoint = ValueOf<typeof SYNC_POINT>;

export interface AttributeValue {
  readonly name: string;
  readonly node: string;
  readonly value: string;
}

/** Selects the failures to clear; an absent field matches all. */
export const FAILURE_FILTER = object({
  resource: maybe(NAME),
  node: maybe(NAME),
  /** `monitor`, `start` …; with its interval in milliseconds, 0 if absent. */
  operation: maybe(NAME),
  interval: maybe(PERIOD),
});
export type FailureFilter = ValueOf<typeof FAILURE_FILTER>;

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
