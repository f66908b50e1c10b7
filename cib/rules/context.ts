import type { ReportFinding } from '../result/finding.js';
import type { DateTime } from '../time/date.js';
import type { Element } from '../xml/element.js';

/** The inputs of a rule. An absent input matches only a rule that does not test it. */
export interface RuleContext {
  /** The time at which the rule is evaluated. */
  readonly now: DateTime;
  /** The real time in the local zone, for dates in rules that lack a day or zone; `now` unless given. */
  readonly clock?: DateTime;
  readonly nodeAttributes?: ReadonlyMap<string, string> | undefined;
  /** Resource parameters and meta-attributes, which expressions may compare with. */
  readonly resourceParameters?: ReadonlyMap<string, string> | undefined;
  readonly resourceMeta?: ReadonlyMap<string, string> | undefined;
  readonly agent?: AgentName | undefined;
  readonly operation?: { readonly name: string; readonly intervalMs: number } | undefined;
  /** Match of a location constraint's rsc-pattern: the whole (0), then the groups, for `%0` to `%9`. */
  readonly submatches?: readonly (string | undefined)[] | undefined;
  /** Finds the target of an id-ref. If absent, the whole document is searched. */
  readonly resolve?: (name: string, id: string) => Element | undefined;
  /** Receives a rule's errors and warnings. An invalid rule counts as not satisfied. */
  readonly report?: ReportFinding;
  /** Announces the set that the following reports are about. */
  enter?(set: Element): void;
}

export interface AgentName {
  /** Standard, e.g. ocf. */
  readonly class?: string;
  readonly provider?: string;
  readonly type?: string;
}
