/** Collects the definitions of an object's settings with the scheduler's resolvers (`cib/rules/nvpairs.ts`). */
import { CLUSTER_OPTIONS } from '../options/cluster.js';
import { BOOTSTRAP_SET_ID } from '../options/read.js';
import { groupBy } from '../order/lists.js';
import { type Finder, liveFinder } from '../references/finder.js';
import type { RuleContext } from '../rules/context.js';
import { forEachPair, isExplicitDefault, sortedBlocks } from '../rules/nvpairs.js';
import { evaluateRule } from '../rules/rule.js';
import { passes } from '../rules/status.js';
import { fromEpoch } from '../time/arithmetic.js';
import { localFromEpoch } from '../time/local.js';
import type { Element } from '../xml/element.js';
import { type Definition, type Setting, settingOf, usualValue } from './setting.js';

export type SetKind = 'instance_attributes' | 'meta_attributes' | 'utilization' | 'cluster_property_set';

/** The current names of the settings that have two, by kind of set and former name. */
const CURRENT_NAMES: Readonly<Record<string, ReadonlyMap<string, string>>> = {
  cluster_property_set: new Map(CLUSTER_OPTIONS.options.flatMap(({ name, alias }) => (alias ? [[alias, name]] : []))),
  meta_attributes: new Map([
    ['master-max', 'promoted-max'],
    ['master-node-max', 'promoted-node-max'],
  ]),
};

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

/**
 * What an element defines itself, through its template or by reference, without what it inherits from outside. The
 * owner is a resource, a node, an alert, an operation or a section such as `rsc_defaults`.
 * @param scope any element of the configuration, if the owner is a draft that is not part of it
 */
export function settingsOf(owner: Element, kind: string, scope = owner): Settings {
  const subject = { element: owner, resolve: liveFinder(scope) };
  return new Settings(subject, definitionsIn(subject, [templateOf(owner, scope), owner], kind), kind);
}

export function templateOf(element: Element, scope: Element): Element | undefined {
  const id = element.get('template');
  return id === undefined ? undefined : liveFinder(scope)('template', id);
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
    const holds = given ? constantTruth(given, subject) : true;
    if (holds === false) continue;
    const rule = holds ? undefined : given;
    forEachPair(set, subject, (name, value, pair, entry) => {
      const isOwn = pair === entry && set.parent === subject.element;
      if (!isExplicitDefault(value)) found.push({ name, value, pair, entry, set, rule, isOwn });
      else if (!rule) found = found.filter((each) => each.name !== name);
    });
  }
  return found;
}

/** The result of a rule whose inputs the subject has, such as a rule on the agent's type. */
function constantTruth(rule: Element, { agent, operation, resolve }: Subject): boolean | undefined {
  let varies = false;
  const { status } = evaluateRule(rule, {
    resolve,
    get agent() {
      varies ||= !agent;
      return agent;
    },
    get operation() {
      varies ||= !operation;
      return operation;
    },
    get now() {
      varies = true;
      return fromEpoch(0, 0);
    },
    get nodeAttributes() {
      varies = true;
      return undefined;
    },
  });
  return varies ? undefined : passes(status);
}

/** The settings of one kind, such as a resource's parameters. Changes to the tree after its creation are not seen. */
export class Settings {
  private readonly byName: ReadonlyMap<string, Definition[]>;
  private readonly currentNames: ReadonlyMap<string, string> | undefined;

  /** @param all in order of precedence, except that a former name counts only if the current one is not set */
  constructor(
    private readonly subject: Subject,
    readonly all: readonly Definition[],
    kind: string,
  ) {
    this.currentNames = CURRENT_NAMES[kind];
    const isFormer = ({ name }: Definition): boolean => this.currentNames?.has(name) === true;
    const ordered = [...all.filter((each) => !isFormer(each)), ...all.filter(isFormer)];
    this.byName = groupBy(ordered, ({ name }) => this.currentName(name));
  }

  /** The names that are defined, each in its current spelling. */
  names(): string[] {
    return [...this.byName.keys()];
  }

  /** The definitions that can take effect. */
  get reachable(): Definition[] {
    const reachable = new Set(this.names().flatMap((name) => this.get(name).definitions));
    return this.all.filter((each) => reachable.has(each));
  }

  currentName(name: string): string {
    return this.currentNames?.get(name) ?? name;
  }

  /** Accepts either name of an option that has two. */
  get(name: string): Setting {
    return settingOf(this.definitions(name));
  }

  /** All definitions of a name, including those that never take effect. */
  definitions(name: string): readonly Definition[] {
    return this.byName.get(this.currentName(name)) ?? [];
  }

  /** The value while no rule applies. */
  usual(name: string): string | undefined {
    return usualValue(this.get(name));
  }

  /** The value at a given time, and on a given node. */
  at(name: string, moment: Moment): string | undefined {
    return this.definitionAt(name, moment)?.value;
  }

  definitionAt(name: string, { now, nodeAttributes }: Moment): Definition | undefined {
    const applies = (rule: Element): boolean =>
      passes(
        evaluateRule(rule, { ...this.subject, now: localFromEpoch(Math.floor(now / 1000)), nodeAttributes }).status,
      );
    return this.definitions(name).find(({ rule }) => !rule || applies(rule));
  }

  /** All values that hold while no rule applies. */
  values(): Map<string, string> {
    const values = new Map<string, string>();
    for (const name of this.byName.keys()) {
      const value = this.usual(name);
      if (value !== undefined) values.set(name, value);
    }
    return values;
  }
}
