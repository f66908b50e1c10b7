import type { Finder } from '../../references/finder.js';
import type { Element } from '../../xml/element.js';
import type { OperationConfig } from '../operations/config.js';

export type Pairs = ReadonlyMap<string, string>;

/** An element's name-value pairs, including those inherited from `parent`. */
export interface InheritedPairs {
  readonly parent: Element | undefined;
  readonly pairs: Pairs;
}

/** An operation as it is configured, or else its task and interval. */
export type OperationKey = OperationConfig | string;

/** Parameters as an agent is given them, and their digest. */
export interface AgentParameters {
  readonly parameters: Pairs;
  readonly digest: string;
}

/**
 * Values that depend only on the configuration, not on the time or the cluster's state. Clone instances share them, and
 * so do later runs while the configuration is unchanged. Results that log a message are not cached, because each run
 * must log it again.
 */
export class ConfigurationCache {
  find: Finder | undefined;
  unfencing: boolean | undefined;
  oldRules: boolean | undefined;
  /** Whether op_defaults has no rules or referenced sets, and so is the same for all operations. */
  plainOperationDefaults: boolean | undefined;
  /** Resource elements after template expansion. */
  readonly expanded = new WeakMap<Element, Element>();
  readonly meta = new WeakMap<Element, InheritedPairs>();
  readonly parameters = new WeakMap<Element, InheritedPairs>();
  /** The other children of large groups. */
  readonly withoutMembers = new WeakMap<Element, Pick<Element, 'children'>>();
  /** Configured operations, by their `operations` element. */
  readonly operations = new WeakMap<Element, readonly OperationConfig[]>();
  /** Meta-attributes of operations, by the configuration of the resource. */
  readonly operationMeta = new WeakMap<Element, Map<OperationKey, Pairs>>();
  /** Meta-attributes shared by identically configured operations, by content key. */
  readonly metaByContent = new Map<string, Pairs>();
  /** Agent parameters, by the timeout that their digest includes ('' for none). */
  readonly agentParameters = new WeakMap<Pairs, Map<string, AgentParameters>>();
}

/** Counts how often rules read an input that can differ between runs. */
export interface RuleInputsUsed {
  time: number;
  node: number;
}
