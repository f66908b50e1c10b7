import type { FencingLedger } from '../fencing/ledger.js';

/**
 * Whether this controller's knowledge of absent nodes can be trusted. While it was in a minority, the quorate
 * partition may have fenced them or started resources on them; after the merge only that partition's CIB knows.
 * The cluster layer and the CIB report a merge independently, in either order.
 */
export class Standing {
  /** Joined with quorum, and never in a minority since. */
  isEstablished = false;
  private hasForeignCib = false;

  constructor(private readonly ledger: FencingLedger) {}

  joined(isQuorate: boolean): void {
    this.isEstablished = isQuorate;
    this.hasForeignCib = false;
  }

  enteredMinority(): void {
    this.isEstablished = false;
    if (this.hasForeignCib) this.ledger.forgetAbsentNodes();
  }

  adoptedCib(): void {
    this.hasForeignCib = true;
    if (!this.isEstablished) this.ledger.forgetAbsentNodes();
  }
}
