/** Writes a setting so that it takes effect. Sets with a rule are left alone; `overrides.ts` reports those. */

import { RESOURCES } from '../document/elements.js';
import { holdsIn, releaseHolds, TARGET_ROLE } from '../merge/holds.js';
import { liveFinder } from '../references/finder.js';
import { targetsOf } from '../references/names.js';
import { scoreOf } from '../rules/nvpairs.js';
import { resolveReference } from '../rules/reference.js';
import { Element, positionOf, rootOf } from '../xml/element.js';
import type { Definition } from './setting.js';
import { settingsOf } from './settings.js';

/** The defaults of the settings that pcs switches off by removing them. */
export const SWITCH_DEFAULTS: ReadonlyMap<string, string> = new Map([
  [TARGET_ROLE, 'Started'],
  ['is-managed', 'true'],
  ['maintenance', 'false'],
  ['standby', 'off'],
]);

const hasRule = (set: Element): boolean => set.child('rule') !== undefined;

/** A set that always applies, and can take a pair. */
export const isPlainSet = (set: Element): boolean => !hasRule(set) && !set.has('id-ref');

/** The target of an element's id-ref, or else the element. */
export const resolved = (element: Element): Element =>
  resolveReference(element, { resolve: liveFinder(element) }) ?? element;

/** Before schema 4.0, a reference to a pair can give it another name. */
export const nameOfPair = (entry: Element): string | undefined => entry.get('name') ?? resolved(entry).get('name');

/** The entries of a name that a write changes: those in the owner's own sets without a rule. */
export const plainPairs = (owner: Element, kind: string, name: string): Element[] =>
  owner
    .elements(kind)
    .filter(isPlainSet)
    .flatMap((set) => set.elements('nvpair').filter((pair) => nameOfPair(pair) === name));

/** The resource where an attribute belongs: a member of a group itself, otherwise its outermost container. */
export function holderOf(resource: Element): Element {
  const { parent } = resource;
  return parent && parent.name !== 'group' && RESOURCES.has(parent.name) ? holderOf(parent) : resource;
}

/** Setting or deleting target-role releases holds (temporary stops), including any left by a killed command. */
export const holdsEndedBy = (owner: Element, kind: string, name: string): Element[] =>
  kind === 'meta_attributes' && name === TARGET_ROLE ? holdsIn(holderOf(owner)) : [];

/** A front end's conventions for new elements. */
export interface Maker {
  set(): Element;
  pair(set: Element, name: string, value: string): Element;
  /** The position of a new set, if the owner has none of its kind. */
  readonly position: number;
  /** Performs the changes, for an editor that logs them. By default, elements are changed directly. */
  readonly writer?: Writer | undefined;
}

export interface Writer {
  set(element: Element, name: string, value: string): void;
  insert(parent: Element, element: Element, position: number): Element;
  detach(element: Element): void;
}

const DIRECT: Writer = {
  set: (element, name, value) => element.set(name, value),
  insert: (parent, element, position) => parent.insert(element, position),
  detach: (element) => element.remove(),
};

/**
 * Sets a value wherever the owner has it, under either of its names. A value in a template or a shared set stays there
 * for its other users, and is overridden. Undefined removes the owner's value.
 */
export function assign(owner: Element, kind: string, name: string, value: string | undefined, make: Maker): void {
  const { writer = DIRECT } = make;
  releaseHolds(holdsEndedBy(owner, kind, name), true);
  const before = settingsOf(owner, kind);
  const names = new Set([name, ...before.definitions(name).map((each) => each.name)]);
  for (const pair of [...names].flatMap((each) => plainPairs(owner, kind, each))) {
    if (value === undefined || pair.has('id-ref')) writer.detach(pair);
    else writer.set(pair, 'value', value);
  }
  if (value === undefined) return;
  const winner = settingsOf(owner, kind).get(name).definitions.at(-1);
  const add = (set: Element, spelling: string): unknown =>
    writer.insert(set, make.pair(set, spelling, value), set.children.length);
  if (winner && !winner.rule && !winner.isOwn) {
    const spelling = winner.name === name ? name : before.currentName(name);
    for (const pair of plainPairs(owner, kind, spelling)) if (!isShared(pair)) writer.detach(pair);
    add(setAbove(owner, winner.set, make), spelling);
  } else if (plainPairs(owner, kind, name).length === 0) add(firstPlainSet(owner, kind, make), name);
}

const isShared = (pair: Element): boolean => rootOf(pair).some((each) => targetsOf(each).includes(pair.id ?? ''));

/** The strongest of the definitions that a removal takes away. */
export const removableDefinition = (owner: Element, kind: string, name: string): Definition | undefined =>
  settingsOf(owner, kind)
    .definitions(name)
    .find(({ set, rule }) => !rule && set.parent === owner);

/** The value that turns a switch off: none, unless that would leave a template's or a shared value in effect. */
export const offValue = (owner: Element, kind: string, name: string): string | undefined =>
  settingsOf(owner, kind)
    .definitions(name)
    .some(({ rule, set, value }) => !rule && set.parent !== owner && value !== SWITCH_DEFAULTS.get(name))
    ? SWITCH_DEFAULTS.get(name)
    : undefined;

/** The first set without a rule. A new one overrides shared sets, but not sets with rules. */
export function firstPlainSet(owner: Element, kind: string, make: Maker): Element {
  const sets = owner.elements(kind);
  const plain = sets.find(isPlainSet);
  if (plain) return plain;
  const shared = sets.findLast((set) => !hasRule(resolved(set)));
  const position = shared ? positionOf(shared) + 1 : sets[0] ? positionOf(sets[0]) : make.position;
  return (make.writer ?? DIRECT).insert(owner, make.set(), position);
}

/** A set without a rule that overrides a template's or a shared set. Of two with equal scores, the later one wins. */
function setAbove(owner: Element, weaker: Element, make: Maker): Element {
  const sets = owner.elements(weaker.name);
  const at = sets.findLastIndex((set) => resolved(set) === weaker);
  const score = scoreOf(weaker);
  const existing = sets.find((set, index) => isPlainSet(set) && scoreOf(set) >= (index > at ? score : score + 1));
  if (existing) return existing;
  const set = make.set();
  if (score > 0) set.set('score', weaker.get('score') as string);
  const reference = sets[at];
  const first = sets[0];
  const position = reference ? positionOf(reference) + 1 : first ? positionOf(first) : make.position;
  return (make.writer ?? DIRECT).insert(owner, set, position);
}

/**
 * The attributes of the set that gets a new pair by a `modify` request, which appends a set that does not exist.
 * @param usualId the set id that Pacemaker would use
 */
export function setForModify(
  owner: Element,
  kind: string,
  name: string,
  usualId: string,
  taken: readonly Element[] | Ids = [rootOf(owner)],
): { id: string; score?: string } {
  const usual = owner.child(kind, usualId);
  if (usual && !hasRule(usual)) return { id: usualId };
  const ruleBased = settingsOf(owner, kind)
    .definitions(name)
    .filter(({ rule }) => rule);
  const id = unusedId(taken, usualId);
  if (!usual && ruleBased.length === 0) return { id };
  const plain = owner.elements(kind).find(isPlainSet)?.id;
  if (plain !== undefined) return { id: plain };
  return ruleBased.some(({ set }) => scoreOf(set) === 0) ? { id, score: '-1' } : { id };
}

/** Whether a name is defined in a way that a request for one nvpair would miss: twice, elsewhere, or by another name. */
export const needsAssign = (owner: Element, kind: string, name: string): boolean =>
  settingsOf(owner, kind)
    .definitions(name)
    .filter(({ rule }) => !rule)
    .some((each, at) => at > 0 || !each.isOwn || each.name !== name);

/**
 * Filters out matches in sets with rules. If there are several and all have rules, returns all for the user to choose.
 */
export function withoutRuleBased(owner: Element | undefined, matches: readonly Element[]): readonly Element[] {
  const ruleBased = owner?.elements().filter(hasRule) ?? [];
  const plain = matches.filter(({ id }) => !ruleBased.some((set) => set.child('nvpair', id)));
  return plain.length === 0 && matches.length > 1 ? matches : plain;
}

type Ids = Pick<ReadonlySet<string>, 'has'>;

/** An id for a new element, with a numeric suffix if the usual one is among the ids, or in one of the trees. */
export function unusedId(taken: readonly Element[] | Ids, usualId: string): string {
  const isTaken = (id: string): boolean =>
    'has' in taken ? taken.has(id) : taken.some((tree) => tree.some((each) => each.id === id));
  let id = usualId;
  for (let count = 0; isTaken(id); count++) id = `${usualId}-${count}`;
  return id;
}

/** For a copy that is only scheduled: adds a set that takes precedence over all others, also over those with a rule. */
export function overrideMeta(resource: Element, values: Readonly<Record<string, string>>): void {
  const id = `${resource.id}-override-${resource.children.length}`;
  const pairs = Object.entries(values).map(
    ([name, value]) => new Element('nvpair', { id: `${id}-${name}`, name, value }),
  );
  resource.append(new Element('meta_attributes', { id, score: 'INFINITY' }, pairs));
}
