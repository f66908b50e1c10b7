/** Deletions that are compatible with the other side's change to the same unit. */
import type { Element } from '../xml/element.js';
import type { Alignment } from './alignment.js';
import { differs } from './aspects.js';
import type { Side } from './conflict.js';
import { canonicalValue, restoresDefault } from './equivalence.js';
import { otherSide, type Unit } from './unit.js';

/** Whether one side set an nvpair to its default and the other deleted it, and no inherited value would apply. */
export function isResetOnBothSides(pair: Unit, deleter: Side): boolean {
  const kept = pair.element(otherSide(deleter));
  if (kept?.name !== 'nvpair' || !restoresDefault(kept)) return false;
  const owner = pair.base?.parent?.base?.parent?.element(deleter);
  if (!owner) return false;
  const name = canonicalValue(kept, 'name');
  const mayDefine = (part: Element): boolean =>
    part.has('id-ref') || (part.name === 'nvpair' && canonicalValue(part, 'name') === name);
  const setName = kept.parent?.name ?? '';
  for (let at: Element | null = owner; at; at = at.parent) {
    const sets = [at, at.child('rsc_defaults')].flatMap((each) => each?.elements(setName) ?? []);
    if (at.has('template') || sets.some((set) => set.some(mayDefine))) return false;
  }
  return true;
}

/**
 * The `target-role` pairs by which one side stopped resources that the other deleted. A container's pairs count only if
 * its members are deleted too: otherwise they would start again.
 * @param deleted a resource and the members that were deleted with it
 */
export function stopsOf(alignment: Alignment, deleted: readonly Unit[], keeper: Side): Set<Unit> {
  const isFullyDeleted = (resource: Unit): boolean =>
    deleted.includes(resource) && resource.members(keeper).every(isFullyDeleted);
  const rolesOf = (resource: Unit): Unit[] =>
    resource.entries
      .filter((set) => set.isWrapper && (set.element(keeper) ?? set.element('base'))?.name === 'meta_attributes')
      .flatMap((set) => set.entries)
      .filter((pair) => (pair.element(keeper) ?? pair.element('base'))?.get('name') === 'target-role');
  const stops = new Set<Unit>();
  const collect = (resource: Unit, isInsideStopped: boolean): void => {
    const roles = rolesOf(resource).filter((pair) => differs(alignment, pair, 'base', keeper));
    const isStop = (pair: Unit): boolean => pair.element(keeper)?.get('value')?.toLowerCase() === 'stopped';
    const isStopped = isInsideStopped || roles.some(isStop);
    // Stopping a container also removes the roles of its members.
    for (const pair of roles) if (isStop(pair) || (isStopped && !pair[keeper])) stops.add(pair);
    for (const member of resource.members(keeper)) collect(member, isStopped);
  };
  for (const resource of deleted.filter(isFullyDeleted)) collect(resource, false);
  return stops;
}
