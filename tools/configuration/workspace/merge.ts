import type { Conflict, Party } from '../../../cib/merge/conflict.js';
import { mergeThreeWay } from '../../../cib/merge/merge.js';
import { BOOKKEEPING } from '../../../cib/patch/rebase.js';
import { Element, equal } from '../../../cib/xml/element.js';
import { deleteWithDependants, isHollow, referableIds } from './dependants.js';
import { MergeConflict } from './merge-conflict.js';

/** The side that wins all conflicts, or a choice for each. Undefined leaves a conflict unresolved. */
export type Resolution = Party | ((conflict: Conflict) => Party | undefined) | undefined;

/**
 * Apply the edits between `base` and `mine` to `theirs`. Only the root and the configuration are merged.
 * @returns a CIB that may be `mine` itself
 * @throws MergeConflict with the unresolved conflicts
 */
export function mergeConfigurations(base: Element, mine: Element, theirs: Element, resolution?: Resolution): Element {
  if (isSameConfiguration(base, theirs)) return mine;
  const unresolved: Conflict[] = [];
  const prefer = (conflict: Conflict): Party => {
    const winner = typeof resolution === 'function' ? resolution(conflict) : resolution;
    if (!winner) unresolved.push(conflict);
    return winner ?? 'mine';
  };
  const { element, conflicts } = mergeThreeWay(configurationOf(base), configurationOf(mine), configurationOf(theirs), {
    ignored: BOOKKEEPING,
    prefer,
  });
  if (unresolved.length > 0) throw new MergeConflict(unresolved);
  if (conflicts.length > 0) dropLeftovers(element, [mine, theirs]);
  element.append(new Element('status'));
  return element;
}

const MEMBER_NAMES = new Map([
  ['group', 'primitive'],
  ['clone', 'primitive'],
  ['master', 'primitive'],
  ['tag', 'obj_ref'],
  ['resource_set', 'resource_ref'],
]);

/** The side that loses a conflict may leave empty containers, and references to deleted objects. */
function dropLeftovers(merged: Element, sides: readonly Element[]): void {
  const hollowIn = (cib: Element): Element[] =>
    [...configurationOf(cib).walk()].filter((element) => {
      const member = MEMBER_NAMES.get(element.name);
      return member !== undefined && !element.has('id-ref') && isHollow(element, member);
    });
  const alreadyHollow = new Set(sides.flatMap(hollowIn).map(({ id }) => id));
  const emptied = hollowIn(merged).filter(({ id }) => !alreadyHollow.has(id));
  const kept = new Set(referableIds(merged));
  const lost = sides.flatMap((side) => referableIds(configurationOf(side))).filter((id) => !kept.has(id));
  deleteWithDependants(merged, emptied, lost);
}

/** Do two CIBs differ only in status, version and last writer? */
export function isSameConfiguration(before: Element, after: Element): boolean {
  const [left, right] = [before.child('configuration'), after.child('configuration')];
  const names = new Set([...before.attributeNames(), ...after.attributeNames()]);
  for (const name of names) if (!BOOKKEEPING.has(name) && before.get(name) !== after.get(name)) return false;
  return left !== undefined && right !== undefined && (left === right || equal(left, right));
}

/** A CIB without its status. The configuration is shared with the original and must not be changed. */
export function configurationOf(cib: Element): Element {
  const copy = cib.cloneShallow();
  const configuration = cib.child('configuration');
  if (configuration) copy.children.push(configuration);
  return copy;
}
