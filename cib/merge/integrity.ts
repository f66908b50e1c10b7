/** Finds and decides the conflicts that leave a container or a reference of the merged tree invalid. */
import { groupBy } from '../order/lists.js';
import type { Element } from '../xml/element.js';
import { eachVersion } from './alignment.js';
import { PLACE, VALUE } from './aspects.js';
import type { Side } from './conflict.js';
import { survivesDeletion } from './constraints.js';
import type { Decisions } from './decisions.js';
import type { BrokenReference, MergedTree } from './draft.js';
import { namesOf } from './overlaps.js';
import { otherSide, SIDES, type Unit, VERSIONS } from './unit.js';

/** Ensure that every container has a valid number of members. */
export function checkContainers(decisions: Decisions, draft: MergedTree): void {
  for (const unit of draft.nodes.keys()) {
    if (!unit.rule.members) continue;
    const { min, max } = unit.rule.members;
    const fits = (count: number): boolean => min <= count && count <= max;
    const members = draft.childrenOf(unit).filter((child) => unit.isMember(child.appearance.node));
    if (fits(members.length) || SIDES.some((side) => unit[side] && !fits(unit.members(side).length))) continue;
    const isEmpty = members.length < min;
    const followsFromDecision = (): boolean =>
      unit.members(...VERSIONS).some((each) => decisions.isDecided(each) || decisions.chosenSide(each, PLACE));
    if (isEmpty && (decisions.isRollback || followsFromDecision())) decisions.drop(unit);
    else if (!decisions.contested.has(unit)) resolveMemberConflict(decisions, unit);
    else if (isEmpty) decisions.drop(unit);
    else for (const member of members.slice(max)) decisions.release(member);
  }
}

function resolveMemberConflict(decisions: Decisions, container: Unit): void {
  const sides = namesOf(eachVersion((version) => container.members(version)));
  const winner = decisions.conflict('members', container, { sides });
  decisions.contest(container);
  if (container[winner]) decisions.takeMembers(container, winner);
  else decisions.drop(container);
}

/** Ensure that the target of every reference exists. */
export function checkReferences(decisions: Decisions, draft: MergedTree): void {
  const toRemove = new Map<Unit, BrokenReference>();
  for (const [target, references] of groupBy(draft.broken, (each) => each.target)) {
    const { unit, side } = references[0] as BrokenReference;
    const lost = outermostMissing(draft, target, side);
    if (!decisions.isDecided(lost) && !decisions.chosenSide(lost, VALUE)) {
      const referrer = unit.element(side) as Element;
      const winner = decisions.conflict('deletion', lost, { referrer });
      if (winner === side || lost[winner]) decisions.take(lost, winner);
      else decisions.drop(lost);
      if (winner === side) continue;
    }
    for (const reference of references) if (!toRemove.has(reference.unit)) toRemove.set(reference.unit, reference);
  }
  for (const reference of toRemove.values()) removeBrokenReference(decisions, draft, reference);
}

/** The target, or the enclosing entry or object that was deleted with it. */
function outermostMissing(draft: MergedTree, target: Unit, side: Side): Unit {
  const parent = target.isObject ? undefined : target[side]?.parent;
  return parent && !draft.nodes.has(parent) ? outermostMissing(draft, parent, side) : target;
}

/** Remove a reference to a deleted target, keeping as much of the referring unit as possible. */
function removeBrokenReference(
  decisions: Decisions,
  draft: MergedTree,
  { unit, aspect, side, element, target }: BrokenReference,
): void {
  const other = otherSide(side);
  const targets = decisions.alignment.targetsOf(other, unit);
  const hasUsableVersion =
    unit[other] && !decisions.contested.has(unit) && targets.every((each) => draft.nodes.has(each));
  // The missing resource may have replaced a resource that the other side still references, as a new group replaces its
  // member. Pruning would then lose that reference too.
  const own = new Set(decisions.alignment.targetsOf(side, unit));
  const losesMore = hasUsableVersion && targets.some((each) => !own.has(each));
  const isDeletedMember = element.name === 'resource_ref' && target.base !== undefined;
  const isGone = (id: string): boolean => draft.broken.some((each) => each.unit === unit && each.element.id === id);
  const survives = (): boolean => survivesDeletion(draft.tree, draft.element(unit) as Element, isGone);
  if (isDeletedMember && !losesMore && survives()) decisions.prune(unit);
  else if (!hasUsableVersion) decisions.drop(unit);
  else {
    decisions.contest(unit);
    decisions.choose(unit, aspect, other);
  }
}
