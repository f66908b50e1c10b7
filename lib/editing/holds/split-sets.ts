/** Splits a constraint with resource sets, so that the resources that remain do not depend on the removed ones. */
import { INFINITY_SCORE, parseScore } from '../../../cib/number/score.js';
import { constraintView, unusedId } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';

/** A copy with only some of the members; undefined if that relates nothing. */
function narrowed(constraint: Element, keeps: (id: string) => boolean): Element | undefined {
  const copy = constraint.clone();
  for (const set of copy.elements('resource_set')) {
    for (const member of set.elements('resource_ref')) if (!keeps(member.id ?? '')) member.remove();
    if (!set.child('resource_ref')) set.remove();
  }
  return constraintView(copy).sets.flatMap(({ members }) => members).length > 1 ? copy : undefined;
}

/**
 * @param cib has the ids that are taken
 * @returns the constraints that stand in for this one during the stop; undefined if it can stay
 */
export function splitSets(
  constraint: Element,
  cib: Element,
  isRemoved: (id: string) => boolean,
  isSpared: (id: string) => boolean,
): Element[] | undefined {
  const { kind, sets, score = '' } = constraintView(constraint);
  const members = sets.flatMap((set) => set.members);
  const binds = kind === 'order' || (kind === 'colocation' && parseScore(score) === INFINITY_SCORE);
  if (!binds || !members.some(isRemoved) || !members.some(isSpared)) return undefined;
  const isShared = (part: Element): boolean =>
    sets.some(({ element, id }) => part.get('id-ref') === id || element.has('id-ref'));
  if (constraint.parent?.some(isShared)) return undefined;
  const remaining = narrowed(constraint, (id) => !isRemoved(id));
  const stopping = kind === 'order' ? narrowed(constraint, (id) => !isSpared(id)) : undefined;
  for (const part of stopping?.walk() ?? [])
    if (part.name !== 'resource_ref' && part.id) part.set('id', unusedId([cib], `${part.id}-removal`));
  return [remaining, stopping].filter((each) => each !== undefined);
}
