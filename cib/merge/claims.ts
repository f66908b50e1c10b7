/** Finds and decides the conflicts in which different units claim one name, identity or setting. */
import { groupBy } from '../order/lists.js';
import type { Element } from '../xml/element.js';
import { eachVersion } from './alignment.js';
import { differs, NAME, VALUE } from './aspects.js';
import type { Side } from './conflict.js';
import type { Decisions } from './decisions.js';
import type { MergedTree } from './draft.js';
import { entryIdentity } from './entries.js';
import { canonicalValue } from './equivalence.js';
import { isWrapper, nameOf } from './table.js';
import { otherSide, SIDES, type Unit, type Version } from './unit.js';

/** A name, identity or setting that must be unique; undefined if that version of the unit has none. */
type Claim = (decisions: Decisions, unit: Unit, side: Version) => string | undefined;

const nameClaim: Claim = (_, unit, side) => {
  const element = unit.isObject ? unit.element(side) : undefined;
  return element && `${unit.rule.namespace} ${nameOf(element)}`;
};

/** Identifies a pair's scope: all sets of the same element name in the same object. */
const scopeOfPair = (pair: Unit, side: Version): string =>
  `${pair[side]?.parent?.[side]?.parent?.key} ${pair.element(side)?.parent?.name}`;

/**
 * The key that must be unique within a unit's parent. For an nvpair, the scope is all unconditional sets of its owner.
 */
const identityClaim: Claim = ({ alignment }, unit, side) => {
  const element = unit.element(side);
  const parent = unit[side]?.parent;
  if (!element || !parent) return undefined;
  const reader = alignment.readers[side];
  const claim = unit.rule.claim?.(element, reader);
  if (claim !== undefined || unit.isObject) return claim && `${parent.key} ${claim}`;
  const scope =
    element.name === 'nvpair' && isWrapper(element.parent as Element) ? scopeOfPair(unit, side) : parent.key;
  return isWrapper(element) ? undefined : `${scope} ${entryIdentity(element, reader)}`;
};

/** Ensure that no two units share a name or identity, unless a side already had both. */
export function separateClaims(decisions: Decisions, draft: MergedTree): void {
  const touched = [...draft.nodes.keys()].filter((unit) => !unit.isUntouched);
  for (const claimOf of [nameClaim, identityClaim]) {
    const sideOf = (unit: Unit): Side =>
      claimOf === nameClaim ? decisions.sideOf(unit, NAME) : identitySide(decisions, unit);
    const claims = groupBy(touched, (unit) => claimOf(decisions, unit, sideOf(unit)));
    for (const [claim, units] of claims) {
      if (units.length < 2) continue;
      const onlyOn = (side: Side): Unit | undefined =>
        units.find(
          (unit) => claimOf(decisions, unit, side) === claim && claimOf(decisions, unit, otherSide(side)) !== claim,
        );
      const mine = onlyOn('mine');
      const theirs = onlyOn('theirs');
      if (mine && theirs)
        resolveCollision(
          decisions,
          { mine, theirs },
          claimOf === nameClaim,
          units.length > 2 || hasConditionalDefinition(theirs),
        );
    }
  }
}

/** Duplicating an entry, or moving it to another set, conflicts with its deletion by the other side. */
export function checkRepeatedEntries(decisions: Decisions, draft: MergedTree): void {
  const isEntry = (unit: Unit): boolean => !unit.isObject && !unit.isWrapper;
  const removedEntries = decisions.alignment.units.filter(
    (unit) => unit.base && !(unit.mine && unit.theirs) && isEntry(unit),
  );
  const deleted = groupBy(removedEntries, (unit) => identityClaim(decisions, unit, 'base'));
  for (const unit of deleted.size > 0 ? draft.nodes.keys() : []) {
    if (unit.base || (unit.mine && unit.theirs) || !isEntry(unit) || decisions.isDecided(unit)) continue;
    const adder = unit.mine ? 'mine' : 'theirs';
    const sameIdentity = deleted.get(identityClaim(decisions, unit, adder) as string);
    const original = sameIdentity?.find((each) => !each[otherSide(adder)]);
    if (!original) continue;
    const sides = { ...eachVersion((version) => unit.element(version)), base: original.element('base') };
    const winner = decisions.conflict('value', unit, { sides });
    decisions.take(unit, winner);
    if (winner === adder && !original[adder]) decisions.repeated.set(original, otherSide(adder));
    // A rollback still removes the trial's own entry.
    if (original[winner] && !decisions.isRollback) decisions.take(original, winner);
  }
}

/** A set with a score and no rule always applies, so a value that one side wrote in it hides the other side's. */
export function checkHiddenSettings(decisions: Decisions, draft: MergedTree): void {
  if (decisions.isRollback) return;
  const writtenBy = (side: Side): Map<string, Unit[]> =>
    groupBy([...draft.nodes.keys()], (unit) => {
      const pair = unit.isUntouched ? undefined : unit.element(side);
      if (pair?.name !== 'nvpair' || !pair.has('name') || pair.parent?.child('rule')) return undefined;
      if (decisions.isDecided(unit) || (unit.base && !differs(decisions.alignment, unit, 'base', side)))
        return undefined;
      return `${scopeOfPair(unit, side)} ${canonicalValue(pair, 'name')}`;
    });
  const theirPairsBySetting = writtenBy('theirs');
  for (const [setting, myPairs] of theirPairsBySetting.size > 0 ? writtenBy('mine') : []) {
    const theirPairs = theirPairsBySetting.get(setting) ?? [];
    const isShared = (unit: Unit): boolean => myPairs.includes(unit) && theirPairs.includes(unit);
    const hides = (mine: Unit, theirs: Unit): boolean =>
      !(isShared(mine) && isShared(theirs)) && valueIn(mine, 'mine') !== valueIn(theirs, 'theirs');
    const mine = myPairs.find((unit) => theirPairs.some((theirPair) => hides(unit, theirPair)));
    const theirs = mine && theirPairs.find((theirPair) => hides(mine, theirPair));
    if (!mine || !theirs) continue;
    const sides = { base: mine.element('base'), mine: mine.element('mine'), theirs: theirs.element('theirs') };
    const winner = decisions.conflict('value', mine, { sides });
    decisions.take(winner === 'mine' ? theirs : mine, winner);
  }
}

const valueIn = (pair: Unit, side: Side): string | undefined => canonicalValue(pair.element(side) as Element, 'value');

/** The side whose identity a merged unit has. Only a side that replaced an entry can have changed its identity. */
function identitySide(decisions: Decisions, unit: Unit): Side {
  if (unit.isWhole) return decisions.sideOf(unit, VALUE);
  const identity = (version: Version): string | undefined => identityClaim(decisions, unit, version);
  const changer = SIDES.findLast((side) => unit[side] && identity(side) !== identity('base'));
  return decisions.takenFrom(unit) ?? changer ?? (unit.theirs ? 'theirs' : 'mine');
}

/** Whether a sibling set with a rule or a score also defines this setting. */
function hasConditionalDefinition(setting: Unit): boolean {
  const pair = setting.element('theirs') as Element;
  const sets = pair.parent?.parent?.elements(pair.parent.name) ?? [];
  const definesIt = (set: Element): boolean =>
    set.elements('nvpair').some((each) => each.get('name') === pair.get('name'));
  return pair.name === 'nvpair' && sets.some((set) => !isWrapper(set) && definesIt(set));
}

/** @param hasThirdDefinition a third definition exists, so it matters which of two equal ones stays */
function resolveCollision(
  decisions: Decisions,
  units: Record<Side, Unit>,
  isName: boolean,
  hasThirdDefinition: boolean,
): void {
  const readers = decisions.alignment.canonicalReaders;
  const mine = units.mine.element('mine') as Element;
  const theirs = units.theirs.element('theirs') as Element;
  const isReferredTo = decisions.alignment.referrersOf('mine', units.mine).size > 0;
  if (
    !units.mine.isObject &&
    !isReferredTo &&
    !hasThirdDefinition &&
    readers.mine.meaning(mine) === readers.theirs.meaning(theirs)
  ) {
    decisions.agreed.set(units.mine, false);
    decisions.drop(units.mine);
    return;
  }
  const winner = decisions.conflict('creation', units.mine, { sides: { base: undefined, mine, theirs } });
  const loser = units[otherSide(winner)];
  if (isName && loser[winner] && decisions.sideOf(loser, NAME) !== winner) decisions.choose(loser, NAME, winner);
  else if (decisions.takenFrom(loser) !== winner) decisions.take(loser, winner);
  else decisions.drop(loser);
}
