/**
 * A constraint is normally merged as a whole, because combining two edits can produce a meaning that neither side
 * intended. This module handles two exceptions: one side's edit only results from deleting or moving a resource, or
 * both sides only add or remove set members.
 */

import { dropReference, hasNoEffect, referencesOf, removeFrom, simplify } from '../references/constraints.js';
import { targetsOf } from '../references/names.js';
import type { Tree } from '../references/tree.js';
import type { Element } from '../xml/element.js';
import { type Alignment, eachVersion } from './alignment.js';
import { VALUE } from './aspects.js';
import type { Side } from './conflict.js';
import type { Decisions, SetMember } from './decisions.js';
import { readerOf } from './meaning.js';
import { contradicts, mergeOrder } from './order.js';
import { otherSide, SIDES, type Unit, VERSIONS, type Version } from './unit.js';

const isConstraint = (unit: Unit): boolean => unit.element('base')?.parent?.name === 'constraints';

const membersIn = (constraint: Element): Element[] => [...referencesOf(constraint)];

/** A copy of a constraint, after the editor's deletion of some resources. pcs would not simplify it. */
function afterDeletion(tree: Tree, constraint: Element, isGone: (id: string) => boolean, simplifies = true): Element {
  const element = constraint.clone();
  for (const member of membersIn(element)) if (isGone(member.id ?? '')) dropReference(tree, member);
  for (const resource of targetsOf(element).filter(isGone)) removeFrom(tree, { element, resource, references: [] });
  if (simplifies) simplify(tree, element);
  return element;
}

/**
 * Merge a constraint that both sides changed.
 * @returns false if the changes conflict
 */
export function mergeConstraint(decisions: Decisions, unit: Unit): boolean {
  if (!isConstraint(unit) || unit.doubts) return false;
  const isMerged =
    SIDES.some(
      (side) => mergeResourceDeletion(decisions, unit, side) || mergeMoveIntoContainer(decisions, unit, side),
    ) || mergeMembers(decisions, unit);
  if (isMerged) decisions.agreed.set(unit, decisions.isWanted(unit));
  return isMerged;
}

/** Whether a side changed a constraint only by deleting resources of its sets. */
export function onlyLostMembers(alignment: Alignment, unit: Unit, side: Side): boolean {
  const base = unit.element('base');
  const edited = unit.element(side);
  if (!base || !edited || !isConstraint(unit) || edited.id !== base.id) return false;
  const isGone = (id: string): boolean => !alignment.ownerOf('base', id)?.[side];
  if (!membersIn(base).some(({ id = '' }) => isGone(id))) return false;
  const expected = afterDeletion(alignment.trees.base, base, isGone, !edited.child('resource_set'));
  return alignment.readers.base.meaning(expected) === alignment.readers[side].meaning(edited);
}

export const survivesDeletion = (tree: Tree, constraint: Element, isGone: (id: string) => boolean): boolean =>
  !hasNoEffect(tree, afterDeletion(tree, constraint, isGone));

/** Uses the other side's version of the constraint, without the resources that `deleter` deleted. */
function mergeResourceDeletion(decisions: Decisions, unit: Unit, deleter: Side): boolean {
  const { alignment } = decisions;
  if (!onlyLostMembers(alignment, unit, deleter)) return false;
  const writer = otherSide(deleter);
  const targets = alignment.targetsOf(writer, unit);
  const isKept = (target: Unit): boolean => decisions.isWanted(target);
  const known = alignment.targetsOf('base', unit);
  if (targets.some((target) => !isKept(target) && !known.includes(target))) return false;
  const gone = new Set(targets.filter((target) => !isKept(target)).map((target) => target.element(writer)?.id));
  if (!survivesDeletion(alignment.trees[writer], unit.element(writer) as Element, (id) => gone.has(id))) {
    if (!onlyLostMembers(alignment, unit, writer)) return false;
    decisions.drop(unit);
    return true;
  }
  decisions.choose(unit, VALUE, writer);
  decisions.prune(unit);
  return true;
}

/** Handles the case where `mover` put a resource into a container, and made the constraint refer to the container. */
function mergeMoveIntoContainer(decisions: Decisions, unit: Unit, mover: Side): boolean {
  const { alignment } = decisions;
  const writer = otherSide(mover);
  const targets = eachVersion((version) => alignment.targetsOf(version, unit));
  if (targets[writer].length !== targets.base.length) return false;
  if (targets[writer].some((target, at) => target !== targets.base[at])) return false;
  const containers = new Map<Unit, Unit>();
  for (const resource of targets.base.filter((target) => !targets[mover].includes(target))) {
    if (resource[mover]?.parent === resource.base?.parent || resource[writer]?.parent !== resource.base?.parent) {
      return false;
    }
    let container = resource[mover]?.parent;
    while (container && !targets[mover].includes(container)) container = container[mover]?.parent;
    if (!container) return false;
    containers.set(resource, container);
  }
  const redirected = readerOf((id, kind) => {
    const target = kind === 'reference' ? alignment.ownerOf('base', id) : undefined;
    return target?.isObject ? (containers.get(target) ?? target).key : id;
  });
  const before = unit.element('base') as Element;
  const after = unit.element(mover) as Element;
  if (redirected.meaning(before) !== alignment.readers[mover].meaning(after)) return false;
  decisions.choose(unit, VALUE, writer);
  decisions.redirected.set(unit, containers);
  return true;
}

/**
 * Merges the set members if each side only added members to the sets, or only removed some. Replacing a member
 * conflicts.
 */
function mergeMembers(decisions: Decisions, unit: Unit): boolean {
  const { alignment } = decisions;
  const { readers } = alignment;
  const keyWithoutMembers = (version: Version): string => {
    const copy = (unit.element(version) as Element).clone();
    for (const member of membersIn(copy)) member.remove();
    return readers[version].meaning(copy);
  };
  if (new Set(VERSIONS.map(keyWithoutMembers)).size > 1) return false;
  const sets = eachVersion((version) =>
    (unit.element(version) as Element)
      .elements('resource_set')
      .map((set) => new Map(set.elements().map((member) => [readers[version].target(member.id ?? ''), member]))),
  );
  const all = eachVersion((version) =>
    sets[version].flatMap((set, at) => [...set.keys()].map((key) => `${at} ${key}`)),
  );
  const contains = (a: Version, b: Version): boolean => all[b].every((member) => all[a].includes(member));
  const hasRepeats = (version: Version): boolean =>
    all[version].length < membersIn(unit.element(version) as Element).length;
  if (VERSIONS.some(hasRepeats)) return false;
  if (SIDES.some((side) => all[side].length === all.base.length)) return false;
  if (SIDES.some((side) => !contains(side, 'base') && !contains('base', side))) return false;
  const merged: SetMember[][] = [];
  const named: string[] = [];
  for (const at of sets.base.keys()) {
    const members = eachVersion((version) => sets[version][at] as Map<string, Element>);
    const orders = eachVersion((version) => [...members[version].keys()]);
    const stays = (key: string): boolean => !members.base.has(key) || SIDES.every((each) => members[each].has(key));
    const keys = mergeOrder(orders, new Set([...orders.mine, ...orders.theirs].filter(stays)));
    if (keys.length === 0 || contradicts(keys, orders)) return false;
    named.push(...keys);
    merged.push(
      keys.map((key) => {
        const side = members.theirs.has(key) ? 'theirs' : 'mine';
        return { side, element: members[side].get(key) as Element };
      }),
    );
  }
  if (new Set(named).size < named.length) return false;
  const isGone = (id: string): boolean => !named.includes(readers.base.target(id));
  if (named.length < 2 && !survivesDeletion(alignment.trees.base, unit.element('base') as Element, isGone))
    return false;
  decisions.choose(unit, VALUE, 'theirs');
  decisions.setMembers.set(unit, merged);
  return true;
}
