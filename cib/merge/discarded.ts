import { aspectsOf, ELEMENT, isReordered, isSameAspect, NAME, PLACE, VALUE } from './aspects.js';
import type { Side } from './conflict.js';
import { type Decisions, ORDER } from './decisions.js';
import type { MergedTree } from './draft.js';
import { nameOf } from './table.js';
import { otherSide, type Unit } from './unit.js';

/** One side's change that the merge discarded. Attribute values are never included. */
export interface Discarded {
  /** The object that contains the change, such as `primitive a`. */
  readonly object: string | undefined;
  /** `primitive a: meta attribute target-role` */
  readonly subject: string;
  /** `primitive a: meta attribute target-role (created)` */
  readonly text: string;
}

export function discardedChanges(decisions: Decisions, draft: MergedTree, side: Side): Discarded[] {
  const byText = new Map<string, Discarded>();
  for (const unit of decisions.alignment.units) {
    const changes = isAgreed(decisions, draft, unit) ? [] : lostChanges(decisions, draft, unit, side);
    if (changes.length === 0) continue;
    const subject = unit.describe(side) || 'cib';
    const text = `${subject} (${changes.join(', ')})`;
    byText.set(text, { object: objectOf(unit, side)?.describe(side), subject, text });
  }
  return [...byText.values()];
}

/**
 * Whether the sides' agreement still holds. A later conflict can restore a deleted unit or drop a merged constraint.
 */
const isAgreed = (decisions: Decisions, draft: MergedTree, unit: Unit): boolean =>
  decisions.agreed.get(unit) === draft.nodes.has(unit);

const objectOf = (unit: Unit | undefined, side: Side): Unit | undefined =>
  !unit || unit.isObject ? unit : objectOf((unit[side] ?? unit.appearance).parent, side);

function lostChanges(decisions: Decisions, draft: MergedTree, unit: Unit, side: Side): string[] {
  const isKept = draft.nodes.has(unit);
  if (!unit.isWrapper && !(unit.base && unit[side])) {
    if (isInsideSameChange(draft, unit, side)) return [];
    if (!unit[side]) return unit.base && (isKept || decisions.repeated.get(unit) === side) ? ['deleted'] : [];
    if (!isKept) return ['created'];
  }
  if (!isKept && unit.isObject && unit.mine && unit.theirs && side === 'theirs' && !unit.isWrapper) {
    return ['removed with what it depends on'];
  }
  const other = otherSide(side);
  const lost = aspectsOf(unit).filter((aspect) => {
    if (isSameAspect(decisions.alignment, unit, aspect, 'base', side)) return false;
    if (!isKept || (aspect === VALUE && decisions.pruned.has(unit))) return true;
    if (aspect === PLACE) return draft.element(unit)?.parent !== draft.element(unit[side]?.parent as Unit);
    return decisions.sideOf(unit, aspect) === other && !isSameAspect(decisions.alignment, unit, aspect, side, other);
  });
  const isOrderLost = decisions.chosenSide(unit, ORDER) === other && isReordered(unit, side, other);
  const yielded = decisions.inherited.filter((each) => side === 'mine' && each.isDisputed && each.unit === unit);
  const changes = [...lost, ...yielded.map(({ attribute }) => attribute)].map((aspect) =>
    changeText(unit, side, aspect),
  );
  return [...new Set(isOrderLost ? [...changes, 'reordered'] : changes)];
}

/** Whether an entry was created or deleted together with its owner, in which case only the owner is reported. */
function isInsideSameChange(draft: MergedTree, unit: Unit, side: Side): boolean {
  let owner = unit.isObject ? undefined : unit.appearance.parent;
  while (owner?.isWrapper) owner = owner.appearance.parent;
  if (!owner) return false;
  return unit[side] ? !owner.base && !draft.nodes.has(owner) : !owner[side];
}

function changeText(unit: Unit, side: Side, aspect: string): string {
  const before = unit.element('base');
  if (aspect === PLACE) {
    const parent = unit[side]?.parent;
    return parent?.isObject ? `moved into ${parent.describe(side)}` : 'moved out of its container';
  }
  if (!before && !unit.isWrapper && unit[otherSide(side)]) return 'created';
  if (aspect === NAME && before) return `renamed from ${nameOf(before)}`;
  return aspect === VALUE || aspect === ELEMENT || aspect === NAME ? 'changed' : `${aspect} changed`;
}
