import { aspectsOf, ELEMENT, isReordered, isSameAspect, NAME, PLACE, VALUE } from './aspects.js';
import type { Party } from './conflict.js';
import { type Decisions, ORDER } from './decisions.js';
import type { Draft } from './draft.js';
import { nameOf } from './table.js';
import { otherParty, type Unit } from './unit.js';

/** A change of one side that the merged tree lacks. No field shows a value. */
export interface Discarded {
  /** The object that it is part of: `primitive a`. */
  readonly object: string | undefined;
  /** `primitive a: meta attribute target-role` */
  readonly subject: string;
  /** `primitive a: meta attribute target-role (created)` */
  readonly text: string;
}

export function discardedChanges(decisions: Decisions, draft: Draft, party: Party): Discarded[] {
  const byText = new Map<string, Discarded>();
  for (const unit of decisions.alignment.units) {
    const changes = isAgreed(decisions, draft, unit) ? [] : lostChanges(decisions, draft, unit, party);
    if (changes.length === 0) continue;
    const subject = unit.describe(party) || 'cib';
    const text = `${subject} (${changes.join(', ')})`;
    byText.set(text, { object: objectOf(unit, party)?.describe(party), subject, text });
  }
  return [...byText.values()];
}

/** A later conflict can still revive a deleted unit, or drop a merged constraint. */
const isAgreed = (decisions: Decisions, draft: Draft, unit: Unit): boolean =>
  decisions.agreed.get(unit) === draft.nodes.has(unit);

const objectOf = (unit: Unit | undefined, party: Party): Unit | undefined =>
  !unit || unit.isObject ? unit : objectOf((unit[party] ?? unit.appearance).parent, party);

function lostChanges(decisions: Decisions, draft: Draft, unit: Unit, party: Party): string[] {
  const isKept = draft.nodes.has(unit);
  if (!unit.isHolder && !(unit.base && unit[party])) {
    if (isInsideSameChange(draft, unit, party)) return [];
    if (!unit[party]) return unit.base && (isKept || decisions.repeated.get(unit) === party) ? ['deleted'] : [];
    if (!isKept) return ['created'];
  }
  if (!isKept && unit.isObject && unit.mine && unit.theirs && party === 'theirs' && !unit.isHolder) {
    return ['removed with what it depends on'];
  }
  const other = otherParty(party);
  const lost = aspectsOf(unit).filter((aspect) => {
    if (isSameAspect(decisions.alignment, unit, aspect, 'base', party)) return false;
    if (!isKept || (aspect === VALUE && decisions.pruned.has(unit))) return true;
    if (aspect === PLACE) return draft.element(unit)?.parent !== draft.element(unit[party]?.parent as Unit);
    return decisions.sideOf(unit, aspect) === other && !isSameAspect(decisions.alignment, unit, aspect, party, other);
  });
  const isOrderLost = decisions.chosenSide(unit, ORDER) === other && isReordered(unit, party, other);
  const changes = lost.map((aspect) => changeText(unit, party, aspect));
  return [...new Set(isOrderLost ? [...changes, 'reordered'] : changes)];
}

/** An entry is not listed beside the object or entry that it was created or deleted with. */
function isInsideSameChange(draft: Draft, unit: Unit, party: Party): boolean {
  let owner = unit.isObject ? undefined : unit.appearance.parent;
  while (owner?.isHolder) owner = owner.appearance.parent;
  if (!owner) return false;
  return unit[party] ? !owner.base && !draft.nodes.has(owner) : !owner[party];
}

function changeText(unit: Unit, party: Party, aspect: string): string {
  const before = unit.element('base');
  if (aspect === PLACE) {
    const parent = unit[party]?.parent;
    return parent?.isObject ? `moved into ${parent.describe(party)}` : 'moved out of its container';
  }
  if (!before && !unit.isHolder && unit[otherParty(party)]) return 'created';
  if (aspect === NAME && before) return `renamed from ${nameOf(before)}`;
  return aspect === VALUE || aspect === ELEMENT || aspect === NAME ? 'changed' : `${aspect} changed`;
}
