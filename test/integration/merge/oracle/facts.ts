/**
 * The canonical form: a configuration as a set of facts, after Pacemaker's semantics.
 *
 * It leaves out generated ids, empty sets, and the order of attributes, top-level objects, operations, permissions,
 * recipients, mappings and fencing levels. It keeps the order of group and tag members, of resource sets and their
 * members, of expressions, and of name-value sets that compete for a name. Objects go by their identity (`names.ts`).
 */
import { Element } from '../../../../cib/xml/element.js';
import { identityOf, isChosen, REFERENCES, REFERRING, referencesOf } from './names.js';

export interface Fact {
  readonly value: string;
  /** The object that it describes. */
  readonly owner: string;
  /** What is being edited when it changes. */
  readonly kind: string;
  /** The objects that it refers to. */
  readonly mentions: readonly string[];
  /**
   * - `setting`: an unconditional name-value pair
   * - `whole`: values that mean something only together
   * - `order`: which of two members comes first; absent if one of them is
   */
  readonly form?: 'setting' | 'whole' | 'order';
  /** The key of the entry that it is part of, if that entry is known only by its content, as an operation is. */
  readonly entry?: string;
  /** The value of each definition by precedence, if it has several. `value` then lists only the different ones. */
  readonly definitions?: string;
  /** The value as it is written, and in which named set. Writing it differently is an edit, though no difference. */
  readonly spelling?: string;
}

export type Facts = ReadonlyMap<string, Fact>;

/** Joins the values of a setting that is defined more than once. */
export const AND_ALSO = ' & ';

/** Whether a setting has this value in a definition that hides further ones. */
export const hidesOthers = (fact: Fact | undefined, value: string | undefined): boolean =>
  value !== undefined && fact?.value.startsWith(value + AND_ALSO) === true;

const SETS = new Set(['instance_attributes', 'meta_attributes', 'utilization', 'cluster_property_set']);
const RESOURCES = new Set(['primitive', 'template', 'group', 'clone', 'master', 'bundle']);
const AGENT = ['class', 'provider', 'type', 'template'];
const SECONDS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, min: 60 };
const PAIRS: Readonly<Record<string, readonly string[]>> = {
  rsc_order: ['first', 'then'],
  rsc_colocation: ['rsc', 'with-rsc'],
};

/** Where facts go: the prefix of their keys, and what they have in common. */
interface Scope extends Pick<Fact, 'owner' | 'kind' | 'entry'> {
  readonly key: string;
}

/** @param gone objects to leave out of resource sets and fencing levels, as deleting them would */
export function factsOf(cib: Element, gone: ReadonlySet<string> = new Set()): Facts {
  const reader = new Reader(gone);
  for (const section of cib.child('configuration')?.elements() ?? []) reader.section(section);
  return reader.facts;
}

/** The keys whose values differ. */
export const differences = (one: Facts, other: Facts): string[] => [
  ...[...one].filter(([key, { value }]) => other.get(key)?.value !== value).map(([key]) => key),
  ...[...other.keys()].filter((key) => !one.has(key)),
];

/** The keys whose values differ, or any of their definitions, or their spelling. */
export const edits = (one: Facts, other: Facts): string[] => [
  ...new Set([
    ...differences(one, other),
    ...[...one].filter(([key, { definitions }]) => other.get(key)?.definitions !== definitions).map(([key]) => key),
    ...[...one].filter(([key, { spelling }]) => other.get(key)?.spelling !== spelling).map(([key]) => key),
  ]),
];

/** The identities of the objects that exist. */
export const objectsOf = (facts: Facts): Set<string> =>
  new Set([...facts].filter(([key, { owner }]) => key === owner).map(([key]) => key));

const mentionsOf = (element: Element): string[] => [...element.walk()].flatMap(referencesOf).map(identityOf);

function secondsOf(interval = '0'): string {
  const [, number, unit = ''] = /^(\d+)(\D*)$/.exec(interval) ?? [];
  return String(Number(number) * (SECONDS[unit] ?? Number.NaN));
}

/** One spelling for the values that the generators spell in several ways. */
function spelled(name: string, value: string): string {
  if (name === 'timeout') return `${secondsOf(value)}s`;
  return name === 'standby' ? ({ true: 'on', false: 'off' }[value] ?? value) : value;
}

class Reader {
  readonly facts = new Map<string, Fact>();

  constructor(private readonly gone: ReadonlySet<string>) {}

  section(section: Element): void {
    const { name } = section;
    if (name === 'crm_config' || name.endsWith('_defaults')) {
      this.sets(section, { key: name, owner: name, kind: name });
      return;
    }
    for (const element of section.elements()) {
      if (name === 'resources') this.resource(element);
      else if (name === 'constraints') this.constraint(element);
      else if (name === 'fencing-topology') this.level(element);
      else if (name === 'nodes') this.sets(element, this.object(element, element.get('uname')));
      else if (name === 'tags') this.tag(element);
      else if (name === 'alerts') this.alert(element);
      else if (name === 'acls') this.acl(element);
      else throw new Error(`the oracle does not know the section ${name}`);
    }
  }

  private add({ key: prefix, owner, kind, entry }: Scope, name: string, value: string, more: Partial<Fact> = {}): void {
    const key = name === '' ? prefix : `${prefix} ${name}`;
    const before = this.facts.get(key);
    if (before) {
      const values = new Set([...before.value.split(AND_ALSO), value]);
      const definitions = [before.definitions ?? before.value, value].join(AND_ALSO);
      this.facts.set(key, { ...before, value: [...values].join(AND_ALSO), definitions });
    } else this.facts.set(key, { value, owner, kind, mentions: [], ...(entry && { entry }), ...more });
  }

  /** An element and all below it, without generated ids. */
  private text(given: Element): string {
    const element = this.asPair(given) ?? given;
    if (REFERRING.has(element.name)) return identityOf(element.id as string);
    const attributes = element
      .attributes()
      .filter(([name]) => name !== 'id')
      .map(([name, value]) => `${name}=${REFERENCES.has(name) ? this.references(name, value) : value}`);
    const children = element.elements().filter((child) => !this.isGone(child));
    return `${element.name}(${[...attributes.sort(), ...children.map((child) => this.text(child))].join(' ')})`;
  }

  /** An order or a colocation whose sets only chain two resources says the same as one without sets. */
  private asPair(constraint: Element): Element | undefined {
    const sets = constraint.elements('resource_set').filter((set) => !this.isGone(set));
    const members = sets.flatMap((set) => set.elements()).filter((member) => !this.isGone(member));
    const names = PAIRS[constraint.name];
    const isPlain = (set: Element): boolean =>
      set.attributeNames().every((name) => ['id', 'sequential', 'action', 'role'].includes(name)) &&
      (sets.length === 2 || set.get('sequential') !== 'false');
    if (!names || members.length !== 2 || !sets.every(isPlain)) return undefined;
    if (constraint.name === 'rsc_colocation' && sets.length === 1) members.reverse();
    const pair = new Element(constraint.name, [...constraint.flat]);
    for (const [at, name] of names.entries()) {
      const { id = '', parent } = members[at] as Element;
      pair.set(name, id);
      for (const detail of ['action', 'role'])
        if (parent?.has(detail)) pair.set(`${name}-${detail}`, parent.get(detail) as string);
    }
    return pair;
  }

  private references(name: string, value: string): string {
    const identities = value.split(',').map(identityOf);
    return identities.filter((id) => name !== 'devices' || !this.gone.has(id)).join(',');
  }

  private isGone(element: Element): boolean {
    if (element.name === 'resource_ref') return this.gone.has(identityOf(element.id as string));
    return element.name === 'resource_set' && element.elements().every((member) => this.isGone(member));
  }

  private attributes(element: Element, scope: Scope, except: readonly string[] = []): void {
    for (const [name, value] of element.attributes()) {
      if (name !== 'id' && !except.includes(name))
        this.add(scope, `@${name}`, spelled(name, value), { spelling: value });
    }
  }

  private object(element: Element, name = element.id as string): Scope {
    const owner = identityOf(name);
    const scope = { key: owner, owner, kind: element.name === 'master' ? 'clone' : element.name };
    this.add(scope, '', element.name);
    this.add(scope, 'name', name);
    this.attributes(element, scope, RESOURCES.has(element.name) ? AGENT : []);
    return scope;
  }

  /** An entry with settings of its own, which `label` identifies. */
  private entry(scope: Scope, kind: string, label: string): Scope {
    const key = `${scope.key} ${kind}[${label}]`;
    const inner = { key, owner: scope.owner, kind, entry: scope.entry ?? key };
    this.add(inner, '', 'exists');
    return inner;
  }

  /** An entry that is nothing but its content.   */
  private content(scope: Scope, element: Element): void {
    const key = `${scope.key} ${this.text(element)}`;
    this.add({ key, owner: scope.owner, kind: element.name, entry: key }, '', 'exists', {
      mentions: mentionsOf(element),
      form: 'whole',
    });
  }

  private order(scope: Scope, one: string, other: string, mentions: readonly string[]): void {
    const key = `${scope.key} first of ${[one, other].sort().join(', ')}`;
    if (one === other || this.facts.has(key)) return;
    this.add({ ...scope, key }, '', one, { form: 'order', mentions });
  }

  private sequence(scope: Scope, members: readonly string[]): void {
    for (const [at, one] of members.entries()) {
      for (const other of members.slice(at + 1)) this.order(scope, one, other, [one, other]);
    }
  }

  private sets(parent: Element, scope: Scope): void {
    const earlier: { label: string; set: Element }[] = [];
    for (const set of parent.elements().filter(({ name }) => SETS.has(name))) {
      const label = this.set(set, scope);
      for (const other of earlier) if (compete(other.set, set)) this.order(scope, other.label, label, []);
      earlier.push({ label, set });
    }
  }

  /**
   * Unconditional sets count as one, except those that other resources may refer to.
   * @returns the set's label
   */
  private set(set: Element, outer: Scope): string {
    const reference = set.get('id-ref');
    if (reference !== undefined) {
      this.add(outer, `${set.name} -> ${reference}`, 'exists', { kind: 'id-ref', mentions: [reference] });
      return `${set.name} -> ${reference}`;
    }
    const rule = set.child('rule');
    const condition = [set.get('score'), rule && this.text(rule)].filter(Boolean).join(' ');
    const pairs = set.elements('nvpair');
    const isNamed = isChosen(set.id) && (condition !== '' || RESOURCES.has(set.parent?.name ?? ''));
    const label = isNamed ? `${set.name}#${set.id}` : `${set.name}${condition && `[${condition}]`}`;
    let scope: Scope = { ...outer, key: `${outer.key} ${label}` };
    const mentions = isNamed ? [set.id as string] : [];
    if (isNamed && !condition) this.add({ ...outer, key: set.id as string }, 'is in', outer.owner, { mentions });
    if (condition) scope = { ...scope, kind: 'conditional set', entry: outer.entry ?? scope.key };
    if (condition && !this.facts.has(scope.key)) {
      this.add(scope, '', condition, { form: 'whole', kind: 'conditional set' });
    }
    const isPlain = condition === '' && outer.entry === undefined;

    for (const pair of pairs) {
      const name = pair.get('name') ?? `-> ${pair.get('id-ref')}`;
      const value = pair.get('value') ?? '';
      const spelling = isChosen(set.id) ? `${value} in ${identityOf(set.id as string)}` : value;
      this.add(scope, name, spelled(name, value), { spelling, mentions, ...(isPlain && { form: 'setting' }) });
    }
    return label;
  }

  private resource(element: Element): void {
    const scope = this.object(element);
    const agent = AGENT.map((name) => identityOf(element.get(name) ?? '')).join(':');
    if (agent !== ':::') this.add(scope, 'agent', agent, { mentions: referencesOf(element).map(identityOf) });
    this.sets(element, scope);
    for (const op of element.elements('operations').flatMap((operations) => operations.elements())) {
      const inner = this.entry(scope, 'op', `${op.get('name')} ${secondsOf(op.get('interval'))}`);
      this.attributes(op, inner, ['name', 'interval']);
      this.sets(op, inner);
    }
    const members = element.elements().filter(({ name }) => RESOURCES.has(name));
    for (const member of members) {
      this.resource(member);
      const owner = identityOf(member.id as string);
      this.add({ key: owner, owner, kind: scope.kind }, 'parent', scope.owner, { mentions: [scope.owner] });
    }
    this.sequence(
      scope,
      members.map(({ id }) => identityOf(id as string)),
    );
    if (element.name === 'bundle') this.container(element, scope);
  }

  private container(bundle: Element, scope: Scope): void {
    for (const part of bundle.elements()) {
      if (SETS.has(part.name) || RESOURCES.has(part.name)) continue;
      this.attributes(part, { ...scope, key: `${scope.key} ${part.name}` });
      for (const mapping of part.elements()) this.content(scope, mapping);
    }
  }

  private constraint(element: Element): void {
    const mentions = mentionsOf(element);
    // A schema upgrade splits a location with several rules, and numbers the parts.
    const [, name = element.id, part = ''] = /^pcmk__3_10_upgrade-(\w+)(-\d)$/.exec(element.id ?? '') ?? [];
    if (!isChosen(name)) {
      const owner = `constraint on ${mentions[0]}`;
      this.content({ key: 'constraint', owner, kind: element.name }, element);
      return;
    }
    const owner = identityOf(name) + part;
    const scope = { key: owner, owner, kind: element.name };
    const detail = element.child('resource_set')?.name ?? element.child('rule')?.name;
    this.add(scope, '', element.name);
    this.add(scope, 'name', name);
    this.add(scope, 'says', this.text(element), { form: 'whole', mentions, ...(detail && { kind: detail }) });
  }

  private level(element: Element): void {
    if (this.references('devices', element.get('devices') as string) === '') return;
    const target = element.get('target') ?? element.get('target-pattern') ?? element.get('target-attribute');
    this.content({ key: 'level', owner: `levels of ${target}`, kind: element.name }, element);
  }

  private tag(element: Element): void {
    const scope = this.object(element);
    const members = mentionsOf(element);
    for (const member of members) this.add(scope, `has ${member}`, 'exists', { mentions: [member] });
    this.sequence(scope, members);
  }

  private alert(element: Element): void {
    const scope = this.object(element);
    this.sets(element, scope);
    for (const selected of element.child('select')?.elements() ?? []) this.content(scope, selected);
    for (const recipient of element.elements('recipient')) {
      const inner = this.entry(scope, 'recipient', recipient.get('value') as string);
      this.attributes(recipient, inner, ['value']);
      this.sets(recipient, inner);
    }
  }

  private acl(element: Element): void {
    const scope = this.object(element);
    for (const permission of element.elements('acl_permission')) this.content(scope, permission);
    for (const role of element.elements('role').flatMap(mentionsOf)) {
      this.add(scope, `has ${role}`, 'exists', { mentions: [role] });
    }
  }
}

/** Of two sets with the same score that define the same name, the first wins. */
function compete(one: Element, other: Element): boolean {
  if (one.name !== other.name || one.get('score') !== other.get('score')) return false;
  const names = new Set(one.elements('nvpair').map((pair) => pair.get('name')));
  return other.elements('nvpair').some((pair) => names.has(pair.get('name')));
}
