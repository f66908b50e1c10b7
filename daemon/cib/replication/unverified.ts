/**
 * The changes that replicas may have performed differently (`isMislabelled` in lib/os/previous-release.ts), until an
 * audit has found equal digests. Meanwhile this replica commits nothing from the first of them on. Nor does it report
 * those changes as stored, which keeps its peers from acknowledging them.
 */
export class UnverifiedChanges {
  private range: { readonly first: number; readonly last: number } | undefined;

  get exist(): boolean {
    return this.range !== undefined;
  }

  /** @returns whether it is the only one, so that no audit is under way */
  add(sequence: number): boolean {
    this.range = { first: this.range?.first ?? sequence, last: sequence };
    return this.range.first === sequence;
  }

  /**
   * All replicas were equal after this change.
   * @returns whether that verifies any
   */
  verify(sequence: number): boolean {
    const { range } = this;
    if (!range || sequence < range.first) return false;
    this.range = sequence < range.last ? { first: sequence + 1, last: range.last } : undefined;
    return true;
  }

  /** The highest sequence number up to this one that may count as stored. */
  limit(sequence: number): number {
    return this.range ? Math.min(sequence, this.range.first - 1) : sequence;
  }

  /** A round compares the digests itself. */
  clear(): void {
    this.range = undefined;
  }
}
