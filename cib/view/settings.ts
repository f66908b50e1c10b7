/** Collects the definitions of an object's settings with the scheduler's resolvers (`cib/rules/nvpairs.ts`). */
import { BOOTSTRAP_SET_ID } from '../options/read.js';
import type { Finder } from '../references/finder.js';
import type { RuleContext } from '../rules/context.js';
import { forEachPair, isExplicitDefault, sortedBlocks } from '../rules/nvpairs.js';
import { evaluateRule } from '../rules/rule.js';
import { passes } from '../rules/verdict.js';
import { fromEpoch } from '../time/arithmetic.js';
import { localFromEpoch } from '../time/local.js';
import type { Element } from '../xml/element.js';
import { type Definition, type Setting, settingOf, usualValue } from './setting.js';

export type SetKind = 'instance_attributes' | 'meta_attributes' | 'utilization' | 'cluster_property_set';

/** The object whose settings are read, and the inputs of rules that the configuration itself decides. */
export interface Subject extends Pick<RuleContext, 'agent' | 'operation'> {
  readonly element: Element;
  readonly resolve: Finder;
}

/** The inputs of rules that vary. */
export interface Moment {
  /** Milliseconds since 1970-01-01 UTC. */
  readonly now: number;
  readonly nodeAttributes?: ReadonlyMap<string, string> | undefined;
}

/** The sets of several owners that compete by score, such as a template and its primitive, strongest first. */
export const rankedSets = (resolve: Finder, owners: readonly (Element | undefined)[], kind: string): Element[] =>
  sortedBlocks(
    owners.flatMap((owner) => owner?.children ?? []),
    kind,
    { resolve },
    kind === 'cluster_property_set' ? { firstId: BOOTSTRAP_SET_ID } : {},
  );

/** The definitions in the sets of `owners`, in order of precedence. */
export function definitionsIn(subject: Subject, owners: readonly (Element | undefined)[], kind: string): Definition[] {
  let found: Definition[] = [];
  for (const set of rankedSets(subject.resolve, owners, kind)) {
    const given = set.child('rule');
    const verdict = given ? constantVerdict(given, subject) : true;
    if (verdict === false) continue;
    const rule = verdict ? undefined : given;
    forEachPair(set, subject, (name, value, pair, entry) => {
      const isOwn = pair === entry && set.parent === subject.element;
      if (!isExplicitDefault(value)) found.push({ name, value, pair, entry, set, rule, isOwn });
      else if (!rule) found = found.filter((each) => each.name !== name);
    });
  }
  return found;
}

/** The result of a rule that reads neither the time nor a node's attributes, such as one on the agent's type. */
function constantVerdict(rule: Element, { agent, operation, resolve }: Subject): boolean | undefined {
  let varies = false;
  const { verdict } = evaluateRule(rule, {
    agent,
    operation,
    resolve,
    get now() {
      varies = true;
      return fromEpoch(0, 0);
    },
    get nodeAttributes() {
      varies = true;
      return undefined;
    },
  });
  return varies ? undefined : passes(verdict);
}

/** The settings of one kind, such as a resource's parameters. Changes to the tree after its creation are not seen. */
export class Settings {
  private readonly byName = new Map<string, Definition[]>();

  /**
   * @param all in order of precedence
   * @param currentNames by former name. A former name counts only if the current one is not set.
   */
  constructor(
    private readonly subject: Subject,
    readonly all: readonly Definition[],
    private readonly currentNames?: ReadonlyMap<string, string>,
  ) {
    const isFormer = ({ name }: Definition): boolean => currentNames?.has(name) === true;
    for (const definition of currentNames ? [...all.filter((each) => !isFormer(each)), ...all.filter(isFormer)] : all) {
      const name = currentNames?.get(definition.name) ?? definition.name;
      if (this.byName.get(name)?.push(definition) === undefined) this.byName.set(name, [definition]);
    }
  }

  /** The names that are defined, each in its current spelling. */
  names(): string[] {
    return [...this.byName.keys()];
  }

  /** Accepts either name of an option that has two. */
  get(name: string): Setting {
    return settingOf(this.definitions(name));
  }

  /** All definitions of a name, including those that never take effect. */
  definitions(name: string): readonly Definition[] {
    return this.byName.get(this.currentNames?.get(name) ?? name) ?? [];
  }

  /** The value while no rule applies. */
  usual(name: string): string | undefined {
    return usualValue(this.get(name));
  }

  /** The value at a given time, and on a given node. */
  at(name: string, { now, nodeAttributes }: Moment): string | undefined {
    const applies = (rule: Element): boolean =>
      passes(
        evaluateRule(rule, { ...this.subject, now: localFromEpoch(Math.floor(now / 1000)), nodeAttributes }).verdict,
      );
    return this.definitions(name).find(({ rule }) => !rule || applies(rule))?.value;
  }

  /** All values at a moment; without one, those that hold while no rule applies. */
  values(moment?: Moment): Map<string, string> {
    const values = new Map<string, string>();
    for (const name of this.byName.keys()) {
      const value = moment ? this.at(name, moment) : this.usual(name);
      if (value !== undefined) values.set(name, value);
    }
    return values;
  }
}
