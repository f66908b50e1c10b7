import type { DcHost } from './host.js';
import type { Outbox } from './outbox.js';

const INTERVAL_MS = 10_000;

/**
 * The DC's heartbeat to the other controllers. It is sent only after the local CIB manager and fencer have answered a
 * ping, because a DC without these daemons looks idle but cannot recover resources.
 */
export class Heartbeat {
  /** Undefined while the daemons have not answered. */
  deadline: number | undefined;
  private pingSentAt = 0;

  constructor(
    private readonly host: DcHost,
    private readonly outbox: Outbox,
    private readonly term: string,
  ) {
    this.deadline = host.now + INTERVAL_MS;
  }

  get isOverdue(): boolean {
    return this.deadline === undefined && this.host.now >= this.pingSentAt + INTERVAL_MS;
  }

  tick(): void {
    if (this.host.now < (this.deadline ?? Infinity)) return;
    this.deadline = undefined;
    this.pingSentAt = this.host.now;
    this.host.emit({ kind: 'ping', term: this.term, id: 0 });
  }

  /** @param shutdowns the names of the nodes whose shutdown is making progress */
  answered(shutdowns: readonly string[]): void {
    this.deadline = this.host.now + INTERVAL_MS;
    this.outbox.order({ kind: 'welcome', nodes: [], ...(shutdowns.length > 0 && { shutdowns }) });
  }
}
