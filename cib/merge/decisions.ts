import type { Element } from '../xml/element.js';
import { pathOf } from '../xml/path.js';
import { type Alignment, eachVersion } from './alignment.js';
import { isSameAspect, PLACE, VALUE } from './aspects.js';
import {
  type Conflict,
  type ConflictKind,
  type ConflictValue,
  nearestId,
  type Side,
  type Versions,
} from './conflict.js';
import { otherSide, SIDES, type Unit, VERSIONS } from './unit.js';

export type Resolver = (conflict: Conflict) => Side;

/**
 * - `undo`: my side reverts an earlier change, so its author never saw theirs.
 * - `rollback`: an undo that cannot prompt. It guesses doubtful matches, and drops units whose dependencies are gone.
 * - `replay`: my side was written with theirs in view, and is repeated without some earlier edit.
 */
export type Purpose = 'merge' | 'undo' | 'rollback' | 'replay';

/** The order of a unit's children, as an aspect that can be decided. */
export const ORDER = '#order';

/** A member of a resource set, as `side` wrote it. */
export interface SetMember {
  readonly side: Side;
  readonly element: Element;
}

/** An option of my new override that follows their change of the inherited operation. */
interface InheritedValue {
  readonly unit: Unit;
  readonly attribute: string;
  readonly value: string | undefined;
  /** It replaces a value that I have changed. */
  readonly isDisputed: boolean;
}

interface Details extends Pick<Conflict, 'attribute' | 'referrer' | 'inherited'> {
  /** The value to report for each version; the unit's elements by default. */
  readonly sides?: Versions<ConflictValue>;
}

function ownerOf(unit: Unit): Unit {
  const { parent } = unit.appearance;
  const isSection = parent?.element('base')?.name === 'configuration';
  return unit.isObject || isSection || !parent ? unit : ownerOf(parent);
}

/** The state of a merge. By default, each unit comes from the side that changed it; a decision overrides that. */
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
  /** Units merged without discarding either side's change, mapped to whether they exist in the result. */
  readonly agreed = new Map<Unit, boolean>();
  /** Entries that a side deleted, and that the result has in another set or place. */
  readonly repeated = new Map<Unit, Side>();
  /** Units whose members, references or access were repaired once. A second repair drops the offending parts. */
  readonly contested = new Set<Unit>();
  readonly inherited: InheritedValue[] = [];
  /** Counts the decisions, so that a step can tell whether it made one. */
  revision = 0;
  private readonly presence = new Map<Unit, boolean>();
  private readonly taken = new Map<Unit, Side>();
  private readonly aspects = new Map<Unit, Map<string, Side>>();

  constructor(
    readonly alignment: Alignment,
    private readonly resolver: Resolver,
    readonly purpose: Purpose,
  ) {}

  get isRollback(): boolean {
    return this.purpose === 'rollback';
  }

  /** Whether the resolution of a conflict has determined the unit's presence in the result. */
  isDecided(unit: Unit): boolean {
    return this.presence.has(unit);
  }

  takenFrom(unit: Unit): Side | undefined {
    return this.taken.get(unit);
  }

  /** Whether the result should have the unit, regardless of its parent. An unwanted wrapper stays until it is empty. */
  isWanted(unit: Unit): boolean {
    const { base, mine, theirs } = unit;
    return this.presence.get(unit) ?? (base ? !!mine && !!theirs : true);
  }

  chosenSide(unit: Unit, aspect: string): Side | undefined {
    return this.aspects.get(unit)?.get(aspect) ?? this.taken.get(unit);
  }

  /** The side that an aspect comes from. */
  sideOf(unit: Unit, aspect: string): Side {
    if (unit.isUntouched) return 'theirs';
    const chosen = this.chosenSide(unit, aspect);
    if (chosen && (unit[chosen] || unit.isWrapper)) return chosen;
    if (!unit.isWrapper && !(unit.mine && unit.theirs)) return unit.mine ? 'mine' : 'theirs';
    const isUnchanged = (side: Side): boolean => isSameAspect(this.alignment, unit, aspect, 'base', side);
    if (!isUnchanged('theirs')) return 'theirs';
    if (!isUnchanged('mine')) return 'mine';
    // The meaning is unchanged, but keep any change of ids or spelling.
    return unit.isWhole && this.alignment.isIdentical(unit, 'base', 'theirs') ? 'mine' : 'theirs';
  }

  choose(unit: Unit, aspect: string, side: Side): void {
    if (this.aspects.get(unit)?.get(aspect) === side) return;
    if (aspect === VALUE) {
      this.setMembers.delete(unit);
      this.agreed.delete(unit);
    }
    this.aspects.set(unit, (this.aspects.get(unit) ?? new Map<string, Side>()).set(aspect, side));
    this.revision++;
  }

  /** Use one side's version of a unit, its entries and its list of members. */
  take(unit: Unit, side: Side): void {
    if (this.taken.get(unit) === side) return;
    this.taken.set(unit, side);
    this.aspects.delete(unit);
    this.setMembers.delete(unit);
    this.presence.set(unit, unit[side] !== undefined);
    this.revision++;
    for (const entry of unit.entries) this.take(entry, side);
    if (unit.rule.members && unit[side]) this.takeMembers(unit, side);
  }

  /**
   * Give a container the members that one side has in it. The other side's additions move to the top level instead of
   * being deleted.
   */
  takeMembers(container: Unit, side: Side): void {
    this.choose(container, ORDER, side);
    for (const member of container.members(...VERSIONS)) {
      const isInside = member[side]?.parent === container;
      const wasOtherwiseInside = member[otherSide(side)]?.parent === container;
      if (!member.isObject || (isInside && !member[otherSide(side)])) this.take(member, side);
      else if (isInside || (wasOtherwiseInside && member[side])) this.choose(member, PLACE, side);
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

  /**
   * Record a conflict.
   * @returns the side that wins it
   */
  conflict(kind: ConflictKind, unit: Unit, { sides, ...details }: Details = {}): Side {
    const side = SIDES.find((each) => unit[each]) ?? 'base';
    const element = (unit.element(side) ?? unit[side]?.node.parent) as Element;
    const conflict = {
      kind,
      element,
      subject: unit.describe(side),
      path: pathOf(element),
      id: nearestId(element),
      theirId: unit.element('theirs')?.id,
      owners: eachVersion((version) => ownerOf(unit).element(version)),
      ...details,
      ...(sides ?? eachVersion((version) => unit.element(version))),
    };
    this.conflicts.push(conflict);
    return this.resolver(conflict);
  }
}
