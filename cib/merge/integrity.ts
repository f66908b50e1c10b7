/** Finds and decides the conflicts that leave a container or a reference of the merged tree invalid. */
import type { Element } from '../xml/element.js';
import { eachVersion } from './alignment.js';
import { PLACE, VALUE } from './aspects.js';
import type { Party } from './conflict.js';
import { fewestResources } from './constraints.js';
import type { Decisions } from './decisions.js';
import type { BrokenReference, Draft } from './draft.js';
import { namesOf } from './overlaps.js';
import { groupBy } from './pairing.js';
import { otherParty, PARTIES, type Unit, VERSIONS } from './unit.js';

/** Ensure that every container has a valid number of members. */
export function checkContainers(decisions: Decisions, draft: Draft): void {
  for (const unit of draft.nodes.keys()) {
    if (!unit.rule.members) continue;
    const { min, max } = unit.rule.members;
    const fits = (count: number): boolean => min <= count && count <= max;
    const members = draft.childrenOf(unit).filter((child) => unit.isMember(child.appearance.node));
    if (fits(members.length) || PARTIES.some((party) => unit[party] && !fits(unit.members(party).length))) continue;
    const isEmpty = members.length < min;
    const followsFromDecision = (): boolean =>
      unit.members(...VERSIONS).some((each) => decisions.isDecided(each) || decisions.chosenSide(each, PLACE));
    if (isEmpty && (decisions.isRollback || followsFromDecision())) decisions.drop(unit);
    else if (!decisions.contested.has(unit)) contestMembers(decisions, unit);
    else if (isEmpty) decisions.drop(unit);
    else for (const member of members.slice(max)) decisions.release(member);
  }
}

function contestMembers(decisions: Decisions, container: Unit): void {
  const sides = namesOf(eachVersion((version) => container.members(version)));
  const winner = decisions.conflict('members', container, { sides });
  decisions.contest(container);
  if (container[winner]) decisions.takeMembers(container, winner);
  else decisions.drop(container);
}

/** Ensure that the target of every reference exists. */
export function checkReferences(decisions: Decisions, draft: Draft): void {
  const withdrawn = new Map<Unit, BrokenReference>();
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
    for (const reference of references) if (!withdrawn.has(reference.unit)) withdrawn.set(reference.unit, reference);
  }
  for (const reference of withdrawn.values()) withdraw(decisions, draft, reference);
}

/** The target, or the enclosing entry or object that was deleted with it. */
function outermostMissing(draft: Draft, target: Unit, side: Party): Unit {
  const parent = target.isObject ? undefined : target[side]?.parent;
  return parent && !draft.nodes.has(parent) ? outermostMissing(draft, parent, side) : target;
}

/** Remove a reference to something that is gone, losing as little else as possible. */
function withdraw(decisions: Decisions, draft: Draft, { unit, aspect, side, element, target }: BrokenReference): void {
  const other = otherParty(side);
  const targets = decisions.alignment.targetsOf(other, unit);
  const hasUsableVersion =
    unit[other] && !decisions.contested.has(unit) && targets.every((each) => draft.nodes.has(each));
  // The lost resource may stand for one that the other side's version names, as a new group does for its member.
  const own = new Set(decisions.alignment.targetsOf(side, unit));
  const losesMore = hasUsableVersion && targets.some((each) => !own.has(each));
  const isDeletedMember = element.name === 'resource_ref' && target.base !== undefined;
  if (isDeletedMember && !losesMore && survivesPruning(draft, unit)) decisions.prune(unit);
  else if (!hasUsableVersion) decisions.drop(unit);
  else {
    decisions.contest(unit);
    decisions.choose(unit, aspect, other);
  }
}

/** As on `delete`, a constraint's sets shrink while it still relates enough resources. */
function survivesPruning(draft: Draft, constraint: Unit): boolean {
  const element = draft.element(constraint) as Element;
  const gone = new Set(draft.broken.map((reference) => reference.element));
  const remaining = [...element.walk()].filter((part) => part.name === 'resource_ref' && !gone.has(part));
  return new Set(remaining.map(({ id }) => id)).size >= fewestResources(element);
}
