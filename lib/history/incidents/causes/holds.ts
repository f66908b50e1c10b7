/** A hold is only the first write of a restart or removal, so a user knows neither its value nor its revision. */

import { RESOURCES } from '../../../../cib/document/elements.js';
import { holdsIn, isHeld, isOfRestart, isRemovalHold, tokenOf } from '../../../../cib/merge/holds.js';
import type { Element } from '../../../../cib/xml/element.js';
import type { DifferenceOf } from '../../../simulation/causes/difference.js';
import { type Fact, type FactOf, ofKind } from '../evidence.js';

type Commit = FactOf<'configuration'>;

/** The pair of the hold that a difference adds. */
export function holdOf({ changes: [change, ...others] }: DifferenceOf<'configuration'>): Element | undefined {
  const pair = others.length === 0 ? change?.after : undefined;
  return pair && isHeld(pair) && (isOfRestart(pair) || isRemovalHold(pair)) ? pair : undefined;
}

export const holdText = (pair: Element): string =>
  `${pair.parent?.parent?.id} was stopped for a ${isOfRestart(pair) ? 'restart' : 'deletion or rename'}`;

const withParents = (element: Element | null | undefined): Element[] =>
  element ? [element, ...withParents(element.parent)] : [];

/**
 * The commit that has deleted or renamed the held resources. There is none if the hold was only released.
 * @param cib has the hold
 * @param holding the commit of the hold
 */
export function removalAfter(
  pair: Element,
  cib: Element,
  holding: Commit,
  events: readonly Fact[],
): Commit | undefined {
  if (!isRemovalHold(pair)) return undefined;
  const parts = holdsIn(cib)
    .filter((each) => tokenOf(each) === tokenOf(pair))
    .flatMap(withParents);
  const touches = ({ changed }: Commit, elements: readonly Element[]): boolean =>
    changed?.some((id) => elements.some((each) => each.id === id)) ?? true;
  const next = ofKind(events, 'configuration').find((each) => each.at > holding.at && touches(each, parts));
  const isOwn = next && (['user', 'node', 'client', 'command'] as const).every((key) => next[key] === holding[key]);
  const resources = parts.filter(({ name }) => RESOURCES.has(name));
  return isOwn && touches(next, resources) ? next : undefined;
}
