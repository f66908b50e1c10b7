/** Seconds between two comparisons of the replicas, while the CIB changes. */
const AUDIT_INTERVAL_TICKS = 10;

/**
 * Replicas re-execute requests, so a bug or a difference between builds can make them diverge. The leader therefore
 * has all of them report their digest as of one place in the order.
 */
export class Audit {
  private ticks = 0;
  /** The latest audit, and the first digest that was reported for it. */
  private reference: { readonly sequence: number; readonly digest: string } | undefined;

  /** @param sequence of the last change @returns whether an audit is due */
  tick(sequence: number): boolean {
    return ++this.ticks % AUDIT_INTERVAL_TICKS === 0 && sequence !== this.reference?.sequence;
  }

  /** Depends on the order of the reports alone, so all replicas find a divergence at the same place. */
  diverges(sequence: number, digest: string): boolean {
    if (!this.reference || sequence > this.reference.sequence) this.reference = { sequence, digest };
    return sequence === this.reference.sequence && digest !== this.reference.digest;
  }

  reset(): void {
    this.reference = undefined;
  }
}
