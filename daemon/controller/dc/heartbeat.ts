import type { DcHost } from './host.js';
import type { Outbox } from './outbox.js';

const INTERVAL_MS = 10_000;

/**
 * Shows the other controllers that the DC works. Each heartbeat waits for the local CIB manager and fencer to answer,
 * since a DC without them looks idle while it recovers nothing.
 */
export class Heartbeat {
  /** Undefined while the daemons have not answered. */
  deadline: number | undefined;
  private askedAt = 0;

  constructor(
    private readonly host: DcHost,
    private readonly outbox: Outbox,
    private readonly term: string,
  ) {
    this.deadline = host.now + INTERVAL_MS;
  }

  get isOverdue(): boolean {
    return this.deadline === undefined && this.host.now >= this.askedAt + INTERVAL_MS;
  }

  tick(): void {
    if (this.host.now < (this.deadline ?? Infinity)) return;
    this.deadline = undefined;
    this.askedAt = this.host.now;
    this.host.emit({ kind: 'ping', term: this.term, id: 0 });
  }

  answered(): void {
    this.deadline = this.host.now + INTERVAL_MS;
    this.outbox.order({ kind: 'welcome', nodes: [] });
  }
}
