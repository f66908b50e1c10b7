import type { Element } from '../xml/element.js';
import { pathOf } from '../xml/path.js';
import { type Alignment, eachVersion } from './alignment.js';
import { isSameAspect, PLACE, VALUE } from './aspects.js';
import { type Conflict, type ConflictKind, nearestId, type Party, type Side, type Versions } from './conflict.js';
import { otherParty, PARTIES, type Unit, VERSIONS } from './unit.js';

export type Resolver = (conflict: Conflict) => Party;

/**
 * - `undo`: my side reverts an earlier change, so its author never saw theirs.
 * - `rollback`: an undo that cannot prompt. It guesses doubtful matches, and drops units whose dependencies are gone.
 */
export type Purpose = 'merge' | 'undo' | 'rollback';

/** The order of a unit's children, as an aspect that can be decided. */
export const ORDER = '#order';

/** A member of a resource set, as `side` wrote it. */
export interface SetMember {
  readonly side: Party;
  readonly element: Element;
}

interface Details extends Pick<Conflict, 'attribute' | 'referrer'> {
  /** What each version has; the unit's elements by default. */
  readonly sides?: Versions<Side>;
}

function ownerOf(unit: Unit): Unit {
  const { parent } = unit.appearance;
  const isSection = parent?.element('base')?.name === 'configuration';
  return unit.isObject || isSection || !parent ? unit : ownerOf(parent);
}

/** The state of a merge: a unit takes the change of the side that changed it, unless something else was decided. */
export class Decisions {
  readonly conflicts: Conflict[] = [];
  /** Resources that leave their container, though no side put them at the top level. */
  readonly released = new Set<Unit>();
  /** Constraints whose sets lose the resources that no longer exist. */
  readonly pruned = new Set<Unit>();
  /** Constraints that name a container instead of the resource that was put into it. */
  readonly redirected = new Map<Unit, ReadonlyMap<Unit, Unit>>();
  /** Constraints whose sets have members of both sides. */
  readonly setMembers = new Map<Unit, readonly (readonly SetMember[])[]>();
  /** Units on which the sides agree, and whether they exist then. Nothing of either side is lost in them. */
  readonly agreed = new Map<Unit, boolean>();
  /** Entries that a side deleted, and that the result has in another set or place. */
  readonly repeated = new Map<Unit, Party>();
  /** Units whose members, references or access were repaired once. A second repair drops the offending parts. */
  readonly contested = new Set<Unit>();
  /** Counts the decisions, so that a step can tell whether it made one. */
  revision = 0;
  private readonly presence = new Map<Unit, boolean>();
  private readonly taken = new Map<Unit, Party>();
  private readonly aspects = new Map<Unit, Map<string, Party>>();

  constructor(
    readonly alignment: Alignment,
    private readonly resolver: Resolver,
    readonly purpose: Purpose,
  ) {}

  get isRollback(): boolean {
    return this.purpose === 'rollback';
  }

  /** Whether the resolution of a conflict has decided that the unit exists or not. */
  isDecided(unit: Unit): boolean {
    return this.presence.has(unit);
  }

  takenFrom(unit: Unit): Party | undefined {
    return this.taken.get(unit);
  }

  /** Whether the result should have the unit, regardless of its parent. An unwanted holder stays until it is empty. */
  isWanted(unit: Unit): boolean {
    const { base, mine, theirs } = unit;
    return this.presence.get(unit) ?? (base ? !!mine && !!theirs : true);
  }

  chosenSide(unit: Unit, aspect: string): Party | undefined {
    return this.aspects.get(unit)?.get(aspect) ?? this.taken.get(unit);
  }

  /** The side that an aspect comes from. */
  sideOf(unit: Unit, aspect: string): Party {
    if (unit.isUntouched) return 'theirs';
    const chosen = this.chosenSide(unit, aspect);
    if (chosen && (unit[chosen] || unit.isHolder)) return chosen;
    if (!unit.isHolder && !(unit.mine && unit.theirs)) return unit.mine ? 'mine' : 'theirs';
    const isUnchanged = (party: Party): boolean => isSameAspect(this.alignment, unit, aspect, 'base', party);
    if (!isUnchanged('theirs')) return 'theirs';
    if (!isUnchanged('mine')) return 'mine';
    // The meaning is unchanged, but keep any change of ids or spelling.
    return unit.isWhole && this.alignment.isIdentical(unit, 'base', 'theirs') ? 'mine' : 'theirs';
  }

  choose(unit: Unit, aspect: string, party: Party): void {
    if (this.aspects.get(unit)?.get(aspect) === party) return;
    if (aspect === VALUE) this.setMembers.delete(unit);
    this.aspects.set(unit, (this.aspects.get(unit) ?? new Map<string, Party>()).set(aspect, party));
    this.revision++;
  }

  /** Use one side's version of a unit, its entries and its list of members. */
  take(unit: Unit, party: Party): void {
    if (this.taken.get(unit) === party) return;
    this.taken.set(unit, party);
    this.aspects.delete(unit);
    this.setMembers.delete(unit);
    this.presence.set(unit, unit[party] !== undefined);
    this.revision++;
    for (const entry of unit.entries) this.take(entry, party);
    if (unit.rule.members && unit[party]) this.takeMembers(unit, party);
  }

  /** Give a container the members that one side has in it. The other side's additions are released, not deleted. */
  takeMembers(container: Unit, party: Party): void {
    this.choose(container, ORDER, party);
    for (const member of container.members(...VERSIONS)) {
      const isInside = member[party]?.parent === container;
      const wasOtherwiseInside = member[otherParty(party)]?.parent === container;
      if (!member.isObject || (isInside && !member[otherParty(party)])) this.take(member, party);
      else if (isInside || (wasOtherwiseInside && member[party])) this.choose(member, PLACE, party);
      else if (wasOtherwiseInside) this.release(member);
    }
  }

  release(member: Unit): void {
    if (this.released.size < this.released.add(member).size) this.revision++;
  }

  prune(constraint: Unit): void {
    if (this.pruned.size < this.pruned.add(constraint).size) this.revision++;
  }

  contest(unit: Unit): void {
    if (this.contested.size < this.contested.add(unit).size) this.revision++;
  }

  drop(unit: Unit): void {
    if (this.presence.get(unit) === false) return;
    this.presence.set(unit, false);
    this.revision++;
    for (const entry of unit.entries) this.drop(entry);
  }

  /** Record a conflict. @returns the side that wins it */
  conflict(kind: ConflictKind, unit: Unit, { sides, ...details }: Details = {}): Party {
    const party = PARTIES.find((each) => unit[each]) ?? 'base';
    const element = (unit.element(party) ?? unit[party]?.node.parent) as Element;
    const conflict = {
      kind,
      element,
      subject: unit.describe(party),
      path: pathOf(element),
      id: nearestId(element),
      owners: eachVersion((version) => ownerOf(unit).element(version)),
      ...details,
      ...(sides ?? eachVersion((version) => unit.element(version))),
    };
    this.conflicts.push(conflict);
    return this.resolver(conflict);
  }
}
