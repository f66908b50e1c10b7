/** This many changes force an immediate refresh. */
const MAX_PENDING_CHANGES = 10;

/** How long to wait for further changes before a refresh. */
export const DEBOUNCE_MS = 2000;

/** Debounces refreshes, because changes come in bursts. */
export class Refresh {
  private last = Number.NEGATIVE_INFINITY;
  private changes = 0;

  constructor(private readonly intervalMs: number) {}

  /**
   * Record a change.
   * @returns the milliseconds until the next refresh
   */
  changed(now: number): number {
    this.changes++;
    return this.changes >= MAX_PENDING_CHANGES || now - this.last > this.intervalMs ? 0 : DEBOUNCE_MS;
  }

  refreshed(now: number): void {
    this.last = now;
    this.changes = 0;
  }
}
