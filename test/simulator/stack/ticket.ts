import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { FencingRules } from './fencing-rules.js';
import type { Site } from './site.js';

/** An order that was sent before the revocation may still arrive. */
const ORDER_DELAY_MS = 3000;

/** The oracle's rules for the ticket. */
export class TicketRules {
  /** It may have been revoked since the cluster last recovered. */
  private isInDoubt = false;
  /** When it was revoked for good. */
  private lostAt: number | undefined;

  constructor(
    private readonly site: Site,
    private readonly fencing: FencingRules,
  ) {}

  get isLost(): boolean {
    return this.lostAt !== undefined;
  }

  /** An operator revokes it, and the request may or may not get through. */
  revoking(): void {
    this.isInDoubt = true;
    for (const node of this.site.reality.places('t')) this.allowFencing(node);
  }

  lose(): void {
    this.lostAt = this.site.timeline.now;
  }

  recovered(): void {
    this.isInDoubt = false;
  }

  private allowFencing(node: string): void {
    if (this.site.configuration.lossPolicy === 'fence') this.fencing.blame(node);
  }

  /** @returns the violation, if this action is one */
  checkAction(node: string, { resource, action }: ResourceAction): string | undefined {
    const { configuration, timeline } = this.site;
    const { lossPolicy } = configuration;
    const what = `${resource} ${action}`;
    if (what === 't start' && this.isInDoubt) this.allowFencing(node);
    if (timeline.now < (this.lostAt ?? Infinity) + ORDER_DELAY_MS) return undefined;
    if (what === (lossPolicy === 'demote' ? 'db promote' : 't start')) return `${what} on ${node} without the ticket`;
    const isFrozen = what === 't stop' && lossPolicy === 'freeze' && this.site.isInMajority(node);
    return isFrozen ? `frozen t stops on ${node}` : undefined;
  }

  /** Whether so many nodes may run a resource, or have it promoted, once the cluster has settled. */
  isExpected(resource: string, count: number): boolean {
    const { lossPolicy } = this.site.configuration;
    if (!this.isLost || resource !== (lossPolicy === 'demote' ? 'db' : 't')) return count === 1;
    return count === 0 || lossPolicy === 'freeze';
  }
}
