import { interleaved, sameOrder } from './children.js';
import type { Party, Versions } from './conflict.js';

/** Elements in which the order of the members has a meaning. */
export const ORDERED: ReadonlySet<string> = new Set([
  'group',
  'resource_set',
  'rsc_order',
  'rsc_colocation',
  'fencing-topology',
  'recipient',
]);

type Orders = Versions<readonly string[]>;

/**
 * Arrange the surviving children. Where both sides inserted at one position, theirs come first: a group member
 * that already runs is not restarted for mine.
 * @param leader the side whose order wins, if a conflict was resolved
 */
export function mergeOrder({ base, mine, theirs }: Orders, wanted: ReadonlySet<string>, leader?: Party): string[] {
  const followsTheirs = leader ? leader === 'theirs' : isReordered(base, theirs) && !isReordered(base, mine);
  return followsTheirs ? interleaved(theirs, mine, wanted) : interleaved(mine, theirs, wanted);
}

function isReordered(before: readonly string[], after: readonly string[]): boolean {
  const [old, kept] = [new Set(before), new Set(after)];
  return !sameOrder(
    before.filter((key) => kept.has(key)),
    after.filter((key) => old.has(key)),
  );
}

/** Does a merged order reverse two members that one side has put in order, by moving or inserting one? */
export function contradicts(merged: readonly string[], { base, mine, theirs }: Orders): boolean {
  if (sameOrder(base, mine) || sameOrder(base, theirs)) return false;
  const [inBase, inMerged] = [precedence(base), precedence(merged)];
  return [mine, theirs].some((side) =>
    side.some((first, at) => side.slice(at + 1).some((then) => inMerged(then, first) && !inBase(first, then))),
  );
}

function precedence(order: readonly string[]): (first: string, then: string) => boolean {
  const positions = new Map(order.map((key, at) => [key, at]));
  return (first, then) => (positions.get(first) ?? order.length) < (positions.get(then) ?? -1);
}
