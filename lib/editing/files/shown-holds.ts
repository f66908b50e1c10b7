/** `show` prints the hold of a removal without the id that marks it as temporary. */
import { HELD, holdsIn, isHeld, releaseHolds, TARGET_ROLE, tokenOf } from '../../../cib/merge/holds.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Journal } from '../journal/past.js';
import { stepsBack } from './values.js';

const ownerOf = (pair: Element): string => pair.parent?.parent?.id ?? '';

/** The ids of the pairs that hold resources, by resource. */
const holdsByOwner = (cib: Element): Map<string, string> =>
  new Map(holdsIn(cib).flatMap((pair) => (isHeld(pair) ? [[ownerOf(pair), pair.id as string]] : [])));

/**
 * Gives each resource of a text the role that it had before a hold which has ended. A hold that still stands is left to
 * its command.
 * @returns the ids of those resources
 */
export async function releaseShownHolds(
  objects: readonly Element[],
  history: () => Promise<Journal | undefined>,
): Promise<string[]> {
  const isShown = (pair: Element): boolean =>
    pair.get('name') === TARGET_ROLE && pair.get('value') === HELD && tokenOf(pair) === undefined;
  const pairs = objects.flatMap((object) => [...object.walk()].filter(isShown));
  const journal = pairs.length > 0 ? await history() : undefined;
  if (!journal) return [];
  const standing = holdsByOwner(journal.cib);
  const ended = new Map<string, string>();
  for (const { before } of stepsBack(journal, holdsByOwner, ({ patch, undo }) => (patch + undo).includes(HELD)))
    for (const [owner, id] of before) if (!ended.has(owner) && !standing.has(owner)) ended.set(owner, id);
  return pairs.flatMap((pair) => {
    const owner = ownerOf(pair);
    const hold = ended.get(owner);
    if (hold === undefined) return [];
    const { id, parent: set } = pair;
    releaseHolds([pair.set('id', hold)]);
    if (id === undefined) pair.unset('id');
    else pair.set('id', id);
    if (set?.children.length === 0) set.remove();
    return owner;
  });
}
