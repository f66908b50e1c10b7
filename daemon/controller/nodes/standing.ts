import type { FencingLedger } from '../fencing/ledger.js';

/**
 * Tracks whether this controller's state for absent nodes can be trusted. While it was in a minority partition, the
 * quorate partition may have fenced those nodes or started resources on them, and only that partition's CIB records
 * this. The cluster layer and the CIB report a merge independently, in either order.
 */
export class Standing {
  /** This node joined with quorum, and has not been in a minority partition since. */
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
