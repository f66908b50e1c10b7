import type { Outbox } from './outbox.js';

/**
 * Announces to the other controllers whether the DC is idle. If the DC's controller crashes, its successor waits for a
 * respawn only if no action was running there. The DC sends no messages for its local actions, so the successor has no
 * other way to know.
 */
export class Activity {
  /** As last announced in this term. */
  private isIdle: boolean | undefined;
  private undelivered = 0;

  constructor(private readonly outbox: Outbox) {}

  /** No controller considers the DC idle, so it may begin actions. */
  get isKnownBusy(): boolean {
    return this.isIdle === false && this.undelivered === 0;
  }

  announce(isIdle: boolean): void {
    if (isIdle === this.isIdle) return;
    this.isIdle = isIdle;
    this.undelivered++;
    this.outbox.order({ kind: 'welcome', nodes: [], isIdle });
  }

  /** Called when the DC receives its own announcement. Peers then receive it before they can see the DC leave. */
  delivered(): void {
    this.undelivered--;
  }
}
