/**
 * The children that a patchset lists as moved. This must match Pacemaker's result, which is not minimal. A child has
 * moved if its old and new positions differ. Positions exclude deleted and created siblings, and one end of each
 * earlier move: the old position of a child that moved forward, or the new position of one that moved back.
 */
export function findMoved(toNew: Int32Array, toOld: Int32Array): Uint8Array {
  const moved = new Uint8Array(toOld.length);
  const keptBefore = new Int32Array(toNew.length);
  for (let i = 0, kept = 0; i < toNew.length; i++) {
    keptBefore[i] = kept;
    if ((toNew[i] as number) >= 0) kept++;
  }
  const forward = new RankTree(toNew.length);
  for (let j = 0, position = 0; j < toOld.length; j++) {
    const i = toOld[j] as number;
    if (i < 0) continue;
    const oldPosition = (keptBefore[i] as number) - forward.countBelow(i);
    if (oldPosition === position) {
      position++;
      continue;
    }
    moved[j] = 1;
    if (oldPosition > position) {
      forward.add(i);
      position++;
    }
  }
  return moved;
}

/** A set of indexes that counts members below an index in logarithmic time (a Fenwick tree). */
class RankTree {
  private tree: Int32Array | undefined;
  constructor(private readonly size: number) {}

  add(index: number): void {
    this.tree ??= new Int32Array(this.size + 1);
    for (let i = index + 1; i <= this.size; i += i & -i) this.tree[i] = (this.tree[i] as number) + 1;
  }

  countBelow(index: number): number {
    let count = 0;
    if (this.tree) for (let i = index; i > 0; i -= i & -i) count += this.tree[i] as number;
    return count;
  }
}
