import type { Outbox } from './outbox.js';

/**
 * Tells the other controllers whether the DC is idle. Its actions on its own node pass through no message, so its
 * successor could not know otherwise whether that node may be given time to respawn its controller.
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

  /** The DC has received its own announcement, so the others get it before they can see the DC leave. */
  delivered(): void {
    this.undelivered--;
  }
}
