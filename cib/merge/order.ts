import type { Side, Versions } from './conflict.js';

type Orders<T> = Versions<readonly T[]>;

/**
 * Arrange the surviving children. Where both sides inserted at one position, the items of `theirs` come first, so that
 * a group member added by `mine` does not restart a running member.
 * @param leader the side whose order wins, if a conflict was resolved
 */
export function mergeOrder<T>({ base, mine, theirs }: Orders<T>, wanted: ReadonlySet<T>, leader?: Side): T[] {
  const followsTheirs = leader ? leader === 'theirs' : isPermuted(base, theirs) && !isPermuted(base, mine);
  const [leading, following] = followsTheirs ? [theirs, mine] : [mine, theirs];
  const kept = leading.filter((item) => wanted.has(item));
  const positions = new Map(kept.map((item, at) => [item, at + 1]));
  // Each of the other side's additions goes after all items that precede it on that side.
  const slots = [[], ...kept.map((item) => [item])];
  let slot = 0;
  for (const item of following) {
    slot = Math.max(slot, positions.get(item) ?? 0);
    if (wanted.has(item) && !positions.has(item)) slots[slot]?.push(item);
  }
  return [...new Set([...slots.flat(), ...wanted])];
}

/** Whether both sides inserted an item at the same position, which makes their order ambiguous. */
export function insertAtOnePlace<T>(merged: readonly T[], { mine, theirs }: Orders<T>): boolean {
  const inMine = new Set(mine);
  const inTheirs = new Set(theirs);
  const ownerOf = (item: T): number => Number(inMine.has(item)) - Number(inTheirs.has(item));
  return merged.some((item, at) => at > 0 && ownerOf(item) * ownerOf(merged[at - 1] as T) < 0);
}

/** Whether their side inserted an item before an existing one, while mine reordered the existing ones. */
export function insertsAmongMoved<T>({ base, mine, theirs }: Orders<T>): boolean {
  const old = new Set(base);
  const lastOld = theirs.findLastIndex((item) => old.has(item));
  return isPermuted(base, mine) && theirs.some((item, at) => at < lastOld && !old.has(item));
}

function isPermuted<T>(before: readonly T[], after: readonly T[]): boolean {
  const old = new Set(before);
  const kept = new Set(after);
  const common = after.filter((item) => old.has(item));
  return before.filter((item) => kept.has(item)).some((item, at) => item !== common[at]);
}

/** Whether a merged order reverses two items that one side ordered by moving or inserting one. */
export function contradicts<T>(merged: readonly T[], { base, mine, theirs }: Orders<T>): boolean {
  if (isPermuted(base, mine) && isPermuted(base, theirs) && isPermuted(mine, theirs)) return true;
  const positions = new Map(merged.map((item, at) => [item, at]));
  const old = new Set(base);
  return [mine, theirs].some((side) => {
    if (isPermuted(base, side)) return isPermuted(side, merged);
    const kept = side.filter((item) => positions.has(item));
    const isMisplaced = (items: readonly T[], sign: number): boolean => {
      let furthest = -Infinity;
      return items.some((item) => {
        const position = sign * (positions.get(item) as number);
        furthest = Math.max(furthest, position);
        return !old.has(item) && position < furthest;
      });
    };
    return isMisplaced(kept, 1) || isMisplaced(kept.toReversed(), -1);
  });
}
