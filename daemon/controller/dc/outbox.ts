import type { Request } from '../../../cib/operations/request.js';
import { claim, withinTerm } from '../election/term.js';
import type { DcOrder } from '../protocol/messages.js';
import type { DcHost } from './host.js';

/** An `optional` write may fail because its target does not exist or the partition has no quorum. */
export type WritePurpose = 'claim' | 'status' | 'optional';

/** Sends the DC's CIB writes and its orders to other controllers, and tags each with the term. */
export class Outbox {
  private readonly writes = new Map<number, { readonly purpose: WritePurpose; readonly sentAt: number }>();
  private lastWrite = 0;

  constructor(
    private readonly host: Pick<DcHost, 'self' | 'now' | 'emit'>,
    private readonly term: string,
  ) {}

  order(order: DcOrder): void {
    this.host.emit({ kind: 'send', message: { ...order, term: this.term } });
  }

  /** Earlier writes no longer matter: all status is rewritten after a claim. */
  claim(): void {
    this.writes.clear();
    this.submit(claim(this.host.self.id, this.term), 'claim');
  }

  /** @returns the id of the write, if there are any requests */
  write(requests: readonly Request[], purpose: Exclude<WritePurpose, 'claim'> = 'status'): number | undefined {
    if (requests.length === 0) return undefined;
    this.submit(withinTerm(this.host.self.id, this.term, requests), purpose);
    return this.lastWrite;
  }

  private submit(request: Request, purpose: WritePurpose): void {
    this.writes.set(++this.lastWrite, { purpose, sentAt: this.host.now });
    this.host.emit({ kind: 'dc-write', term: this.term, id: this.lastWrite, request });
  }

  /** @returns the purpose of a write that has ended; undefined if it was superseded */
  written(id: number): WritePurpose | undefined {
    const purpose = this.writes.get(id)?.purpose;
    this.writes.delete(id);
    return purpose;
  }

  /** When the oldest unanswered write was sent. */
  get writingSince(): number | undefined {
    const [oldest] = this.writes.values();
    return oldest?.sentAt;
  }
}
