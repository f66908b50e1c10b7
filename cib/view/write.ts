/** Where a setter writes a value: never into a set with a rule, unless the user names that set. */

import { RESOURCES } from '../document/elements.js';
import { holdsIn, releaseHolds, TARGET_ROLE } from '../merge/holds.js';
import { resolveReference } from '../rules/reference.js';
import { type Element, positionOf } from '../xml/element.js';
import { definitionsOf, hasRule, isPlainSet, nameOfPair, rankOf } from './precedence.js';

/** The owner's pairs of a name that apply at all times and on all nodes. */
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
  pair(set: Element): Element;
  /** The position of a new set, if the owner has none of its kind. */
  readonly position: number;
}

/** Set a value wherever the owner has it without a rule, or else add it. Undefined removes it from those places. */
export function assign(owner: Element, kind: string, name: string, value: string | undefined, make: Maker): void {
  releaseHolds(holdsEndedBy(owner, kind, name), true);
  const pairs = plainPairs(owner, kind, name);
  for (const pair of pairs) {
    if (value === undefined || pair.has('id-ref')) pair.remove();
    else pair.set('value', value);
  }
  if (value !== undefined && pairs.every((pair) => pair.has('id-ref'))) addPair(owner, kind, make);
}

/** Add a pair to the first set without a rule, which is created if there is none. */
export function addPair(owner: Element, kind: string, make: Maker): void {
  const set =
    owner.elements(kind).find(isPlainSet) ?? owner.insert(make.set(), positionAmong(owner, kind) ?? make.position);
  set.append(make.pair(set));
}

/** A later set overrides an earlier one. The new one must override shared sets, but not sets with rules. */
function positionAmong(owner: Element, kind: string): number | undefined {
  const sets = owner.elements(kind);
  const shared = sets.findLast((set) => !hasRule(resolveReference(set, {}) ?? set));
  return shared ? positionOf(shared) + 1 : sets[0] && positionOf(sets[0]);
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
): { id: string; score?: string } {
  const usual = owner.child(kind, usualId);
  const ruleBased = definitionsOf(owner, kind, name).filter(({ set }) => hasRule(set));
  if (usual ? !hasRule(usual) : ruleBased.length === 0) return { id: usualId };
  const plain = owner.elements(kind).find(isPlainSet)?.id;
  if (plain !== undefined) return { id: plain };
  const id = unusedId([owner], usualId);
  return ruleBased.some(({ set }) => rankOf(set) === 0) ? { id, score: '-1' } : { id };
}

/**
 * Filters out matches in sets with rules. If there are several and all have rules, returns all for the user to choose.
 */
export function withoutRuleBased(owner: Element | undefined, matches: readonly Element[]): readonly Element[] {
  const ruleBased = owner?.elements().filter(hasRule) ?? [];
  const plain = matches.filter(({ id }) => !ruleBased.some((set) => set.child('nvpair', id)));
  return plain.length === 0 && matches.length > 1 ? matches : plain;
}

/** An id for a new element of a `modify` request, which would overwrite an element that already has it. */
export function unusedId(trees: readonly Element[], usualId: string): string {
  const isTaken = (id: string): boolean => trees.some((tree) => tree.id === id || tree.some((each) => each.id === id));
  let id = usualId;
  for (let count = 0; isTaken(id); count++) id = `${usualId}-${count}`;
  return id;
}
