import type { SyncPoint } from '../../lib/clients/attributes/attributes.js';
import type { MemberKey } from '../../lib/clients/membership/membership.js';
import { invariant } from '../../lib/os/invariant.js';

/** Timeout for the peers to confirm a cluster-wide update. It cannot expire while message delivery is stalled. */
const CONFIRMATION_TIMEOUT_MS = 15_000;

export interface WaitingClient {
  readonly ticket: number;
  readonly client: string;
  readonly until: SyncPoint;
  /** The members that have not confirmed yet. */
  missing: Set<MemberKey>;
  deadline?: number | undefined;
  isOverdue?: boolean;
}

/** Clients that wait for their update to be applied. The methods return those whose wait has ended. */
export class Confirmations {
  private readonly waiting = new Map<number, WaitingClient>();

  get deadline(): number | undefined {
    for (const { deadline } of this.waiting.values()) if (deadline !== undefined) return deadline;
    return undefined;
  }

  add(ticket: number, client: string, until: SyncPoint): void {
    invariant(!this.waiting.has(ticket), 'each request has its own ticket');
    this.waiting.set(ticket, { ticket, client, until, missing: new Set() });
  }

  /**
   * The update has been applied on this node.
   * @param peers the other members of the group
   */
  applied(ticket: number, peers: readonly MemberKey[], now: number): WaitingClient[] {
    const waiting = this.waiting.get(ticket);
    if (!waiting) return [];
    if (waiting.until === 'cluster') waiting.missing = new Set(peers);
    waiting.deadline = now + CONFIRMATION_TIMEOUT_MS;
    return this.remove(waiting.missing.size === 0 ? [waiting] : []);
  }

  confirmed(ticket: number, peer: MemberKey): WaitingClient[] {
    const waiting = this.waiting.get(ticket);
    return this.remove(waiting?.missing.delete(peer) && waiting.missing.size === 0 ? [waiting] : []);
  }

  left(peer: MemberKey): WaitingClient[] {
    return [...this.waiting.keys()].flatMap((ticket) => this.confirmed(ticket, peer));
  }

  /** Restarts the timeouts after a membership change, which may have stalled message delivery. */
  restart(now: number): void {
    for (const waiting of this.waiting.values())
      if (waiting.missing.size > 0)
        Object.assign(waiting, { deadline: now + CONFIRMATION_TIMEOUT_MS, isOverdue: false });
  }

  /** @returns the tickets to `expire` as soon as a message has shown that delivery works */
  overdue(now: number): number[] {
    const late = [...this.waiting.values()].filter(({ deadline }) => deadline !== undefined && deadline <= now);
    for (const waiting of late) Object.assign(waiting, { deadline: undefined, isOverdue: true });
    return late.map(({ ticket }) => ticket);
  }

  expire(ticket: number): WaitingClient[] {
    const waiting = this.waiting.get(ticket);
    return this.remove(waiting?.isOverdue ? [waiting] : []);
  }

  private remove(ended: WaitingClient[]): WaitingClient[] {
    for (const { ticket } of ended) this.waiting.delete(ticket);
    return ended;
  }
}
