import type { Finder } from '../references/finder.js';
import type { ReportFinding } from '../result/finding.js';
import type { AgentName, RuleContext } from '../rules/context.js';
import { addNvpairs } from '../rules/nvpairs.js';
import { compare, epochSeconds } from '../time/arithmetic.js';
import type { DateTime } from '../time/date.js';
import type { Element } from '../xml/element.js';
import { note, noteFinding } from './log.js';
import type { Cluster } from './model/cluster.js';
import type { Node } from './model/node.js';

/** The effective time of this run, in seconds since 1970. */
export const epoch = (cluster: Pick<Cluster, 'run'>): number => Math.floor(cluster.run.now / 1000);

/** Requests a recheck no later than `time` (seconds since 1970), if that is in the future. */
export function recheckBy(cluster: Cluster, time: number): void {
  if (time > epoch(cluster) && (cluster.recheckBy === 0 || time < cluster.recheckBy)) cluster.recheckBy = time;
}

export interface RuleCriteria {
  readonly node?: Node | undefined;
  readonly agent?: AgentName;
  readonly operation?: { readonly name: string; readonly intervalMs: number };
  /** Parameters and meta-attributes of the resource that a rule is about. */
  readonly parameters?: () => ReadonlyMap<string, string>;
  readonly meta?: ReadonlyMap<string, string>;
  readonly submatches?: readonly (string | undefined)[] | undefined;
}

const NO_CRITERIA: RuleCriteria = {};

/** The part of `Cluster` that rules need. It is available before the options are unpacked. */
export type RuleInput = Pick<Cluster, 'now' | 'clock' | 'find' | 'log' | 'findings' | 'warned' | 'ruleInputsUsed'>;

/** The rule context of this run. It counts reads of the time and of node attributes, which prevent caching. */
class RuleEvaluation implements RuleContext {
  readonly resolve: Finder;
  readonly report: ReportFinding;
  private set: Element | undefined;

  constructor(
    private readonly input: RuleInput,
    private readonly criteria: RuleCriteria,
  ) {
    this.resolve = input.find;
    this.report = ({ level, source, message, minor, code, word }) => {
      if (!minor && (level === 'error' || level === 'warning'))
        noteFinding(input, source, { level, text: message, code: code ?? 'rule-invalid', id: this.set?.id, word });
      else note(input, level, source, message);
    };
  }

  enter(set: Element): void {
    this.set = set;
  }

  get now(): DateTime {
    this.input.ruleInputsUsed.time++;
    return this.input.now;
  }

  get clock(): DateTime {
    return this.input.clock;
  }

  get nodeAttributes(): ReadonlyMap<string, string> | undefined {
    this.input.ruleInputsUsed.node++;
    return this.criteria.node?.attributes;
  }

  get agent(): AgentName | undefined {
    return this.criteria.agent;
  }

  get operation(): RuleCriteria['operation'] {
    return this.criteria.operation;
  }

  get resourceParameters(): ReadonlyMap<string, string> | undefined {
    return this.criteria.parameters?.();
  }

  get resourceMeta(): ReadonlyMap<string, string> | undefined {
    return this.criteria.meta;
  }

  get submatches(): RuleCriteria['submatches'] {
    return this.criteria.submatches;
  }
}

export const ruleContext = (input: RuleInput, criteria: RuleCriteria = NO_CRITERIA): RuleContext =>
  new RuleEvaluation(input, criteria);

/** Adds an element's name-value pairs to `values`, and requests a recheck for when their rules change. */
export function addPairs(
  values: Map<string, string>,
  cluster: Cluster,
  parent: Element | undefined,
  blocks: string,
  criteria: RuleCriteria = NO_CRITERIA,
): void {
  if (!parent) return;
  const holder = parent.children.length > MANY_CHILDREN ? withoutMembers(cluster, parent) : parent;
  if (!hasBlock(holder, blocks)) return;
  noteNextChange(cluster, addNvpairs(values, holder, blocks, ruleContext(cluster, criteria)));
}

const MANY_CHILDREN = 64;

/** Each member of a group reads the group's sets, and would search all members for them. */
function withoutMembers({ runCache }: Cluster, group: Element): Pick<Element, 'children'> {
  let found = runCache.withoutMembers.get(group);
  if (!found) {
    found = { children: group.children.filter((child) => child.kind !== 'element' || child.name !== 'primitive') };
    runCache.withoutMembers.set(group, found);
  }
  return found;
}

/** Like `addPairs`, but returns a new map. */
export function pairsOf(
  cluster: Cluster,
  parent: Element | undefined,
  blocks: string,
  criteria: RuleCriteria = NO_CRITERIA,
): Map<string, string> {
  const values = new Map<string, string>();
  addPairs(values, cluster, parent, blocks, criteria);
  return values;
}

function hasBlock({ children }: Pick<Element, 'children'>, name: string): boolean {
  for (let i = 0; i < children.length; i++) {
    const child = children[i] as (typeof children)[number];
    if (child.kind === 'element' && child.name === name) return true;
  }
  return false;
}

/** Computes a value from the configuration, and reports whether later runs may reuse it. */
export function evaluate<T>(cluster: Cluster, of: () => T): { readonly value: T; readonly cacheable: boolean } {
  const { ruleInputsUsed, log } = cluster;
  const time = ruleInputsUsed.time;
  const node = ruleInputsUsed.node;
  const lines = log.length;
  const value = of();
  return { value, cacheable: ruleInputsUsed.time === time && ruleInputsUsed.node === node && log.length === lines };
}

export function noteNextChange(cluster: Cluster, next: DateTime | undefined): void {
  if (!next || compare(next, cluster.now) <= 0) return;
  // West of Greenwich, midnight UTC compares as 24:00:00 of the previous day, so the change can be this very second.
  recheckBy(cluster, Math.max(epochSeconds(next), epochSeconds(cluster.now) + 1));
}
