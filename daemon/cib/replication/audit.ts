/** Seconds between two comparisons of the replicas, while the CIB changes. */
const AUDIT_INTERVAL_TICKS = 10;

export interface Digest {
  readonly sequence: number;
  readonly digest: string;
}

/**
 * Replicas re-execute requests, so a bug or a difference between builds can make them diverge. To detect this, the
 * leader requests every replica's digest at the same position in the message order.
 */
export class Audit {
  private ticks = 0;
  /** The latest audit, and the first digest that was reported for it. */
  private reference: Digest | undefined;

  /**
   * @param sequence the last change's sequence number
   * @returns whether an audit is due
   */
  tick(sequence: number): boolean {
    return ++this.ticks % AUDIT_INTERVAL_TICKS === 0 && sequence !== this.reference?.sequence;
  }

  /** The result depends only on the order of the reports, so all replicas detect a divergence at the same message. */
  diverges({ sequence, digest }: Digest): boolean {
    if (!this.reference || sequence > this.reference.sequence) this.reference = { sequence, digest };
    return sequence === this.reference.sequence && digest !== this.reference.digest;
  }

  reset(): void {
    this.reference = undefined;
  }
}
