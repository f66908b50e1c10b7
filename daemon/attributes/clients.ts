import { type GroupMember, type MemberKey, memberKey } from '../../lib/clients/membership/membership.js';
import { Confirmations, type WaitingClient } from './confirmations.js';
import type { ClientRequest } from './effects.js';
import type { ManagerHost } from './host.js';
import type { Quota } from './quota.js';
import { refusal, refusedUpdate } from './texts.js';

/** Multicasts the changes that local clients request, and replies when each has reached its sync point. */
export class ClientRequests {
  private readonly confirmations = new Confirmations();

  constructor(
    private readonly host: ManagerHost,
    private readonly quota: Quota,
  ) {}

  get deadline(): number | undefined {
    return this.confirmations.deadline;
  }

  submit({ ticket, client, isPrivileged, request }: ClientRequest): void {
    const given = request.kind === 'update' ? request.updates : [];
    const updates = given.map((update) => ({ ...update, node: this.host.hostOf(update.node) }));
    const quotaError = this.quota.check(this.host.table, updates, isPrivileged);
    const error = quotaError === undefined ? refusal(request, this.host.table) : refusedUpdate(quotaError);
    if (error) {
      this.host.log('warning', error.text(client));
      this.host.emit({ kind: 'reply', ticket, error: error.reply });
      return;
    }
    const until = request.kind === 'update' ? request.wait : 'no';
    const awaited = until === 'no' ? {} : { ticket, ...(until === 'cluster' && { confirm: true }) };
    switch (request.kind) {
      case 'update':
        this.host.send({ kind: 'update', updates, ...awaited });
        break;
      case 'clear-failures':
        this.host.send({ kind: 'clear-failures', filter: request.filter });
        break;
      case 'forget-node':
        this.host.send({
          kind: 'forget-node',
          node: this.host.hostOf(request.node),
          source: client,
          purge: request.purge,
          ...(request.only && { only: request.only }),
        });
        break;
      case 'refresh':
        this.host.send({ kind: 'refresh' });
        break;
    }
    // Reply only after sending: if this process dies in between, the client must see an error and retry.
    if (until === 'no') this.host.emit({ kind: 'reply', ticket });
    else this.confirmations.add(ticket, client, until);
  }

  /** A local client's change has been applied on this node. */
  applied(ticket: number, members: readonly GroupMember[], now: number): void {
    const peers = members.map(memberKey).filter((key) => key !== this.host.self);
    this.replyTo(this.confirmations.applied(ticket, peers, now));
  }

  confirmed(ticket: number, from: MemberKey): void {
    if (from === this.host.self) this.timeOut(ticket);
    this.replyTo(this.confirmations.confirmed(ticket, from));
  }

  groupChanged(left: readonly GroupMember[], now: number): void {
    for (const member of left) this.replyTo(this.confirmations.left(memberKey(member)));
    this.confirmations.restart(now);
  }

  tick(now: number): void {
    for (const ticket of this.confirmations.overdue(now))
      this.host.send({ kind: 'confirmed', to: this.host.self, ticket });
  }

  /** Fails an overdue request once this member's message to itself arrives, which rules out a delivery stall. */
  private timeOut(ticket: number): void {
    for (const { missing } of this.confirmations.expire(ticket)) {
      const names = [...missing].map((key) => this.host.nodes.nameOfMember(key));
      const error = `Timed out waiting for confirmation from ${names.join(', ')}`;
      this.host.log('warning', error);
      this.host.emit({ kind: 'reply', ticket, error, isTimeout: true });
    }
  }

  private replyTo(clients: readonly WaitingClient[]): void {
    for (const { ticket, client, until } of clients) {
      this.host.log('notice', `Alerting client ${client} for reached ${until} sync point`);
      this.host.emit({ kind: 'reply', ticket });
    }
  }
}
