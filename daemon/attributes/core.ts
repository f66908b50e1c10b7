import type { AttributeValue } from '../../lib/clients/attributes/attributes.js';
import type { AttributesRequest } from '../../lib/clients/attributes/live.js';
import { type GroupMember, type Member, type MemberKey, memberKey } from '../../lib/clients/membership/membership.js';
import { isSameName } from '../../lib/clients/membership/registry.js';
import { invariant } from '../../lib/os/invariant.js';
import type { ClusterEvent } from '../../lib/os/logging/events.js';
import type { LogEffect, LogLevel } from '../../lib/os/logging/log.js';
import { earliest, type Machine, type Tick } from '../../lib/os/machine.js';
import {
  type AttributeChange,
  type AttributeTable,
  applyUpdate,
  clearedFailures,
  keyOf,
  toSent,
  unsetNames,
} from './attribute.js';
import { Confirmations, type WaitingClient } from './confirmations.js';
import { type Delay, Delays } from './delays.js';
import { Gathering } from './gathering.js';
import { merge } from './merge.js';
import type { ChangeMessage, Contribution, Message } from './messages.js';
import { KnownNodes } from './nodes.js';
import { Quota } from './quota.js';
import { changeEvent, changeText, refusal, refusedUpdate } from './texts.js';
import { PROBE_TICKET, WriterWatch } from './writer-watch.js';
import { type Write, Writes } from './writes.js';

/** A client's request. The ticket pairs it with its reply. */
export interface ClientRequest {
  readonly kind: 'request';
  readonly ticket: number;
  /** For the log. */
  readonly client: string;
  readonly isPrivileged: boolean;
  readonly request: Exclude<AttributesRequest, { kind: 'query' }>;
}

export type AttributesEvent =
  | ClientRequest
  | {
      readonly kind: 'group';
      readonly members: readonly GroupMember[];
      readonly joined: readonly GroupMember[];
      readonly left: readonly GroupMember[];
    }
  | { readonly kind: 'message'; readonly from: GroupMember; readonly message: Message }
  /** Ids of the current members of the cluster layer. */
  | { readonly kind: 'view'; readonly nodes: readonly number[]; readonly quorate: boolean }
  | { readonly kind: 'nodelist'; readonly nodes: readonly Member[] }
  /** The requested CIB write has succeeded or failed. */
  | { readonly kind: 'written'; readonly error?: string | undefined }
  /** Another client has changed the CIB's status section, which may now differ from the table. */
  | { readonly kind: 'overwritten'; readonly by: string };

export type AttributesEffect =
  | { readonly kind: 'send'; readonly message: Message }
  | { readonly kind: 'reply'; readonly ticket: number; readonly error?: string | undefined; readonly isTimeout?: true }
  | { readonly kind: 'write'; readonly write: Write }
  | LogEffect;

export interface AttributesSettings {
  readonly self: Member;
  readonly pid: number;
  /** Only this process has restarted, so the values that peers have for its node are still valid. */
  readonly isRespawned: boolean;
  /** Without a cluster and its CIB. */
  readonly standAlone: boolean;
  /** Corosync's nodelist. */
  readonly nodes: readonly Member[];
}

/** Beyond this many, unset attributes are forgotten, with their dampening and set. */
const MAX_UNSET = 100;

/**
 * The attribute manager. All nodes hold the same values, because they apply the same changes in the process group's
 * order. One of them, the writer, keeps the CIB's status section up to date.
 */
export class AttributeManager implements Machine<AttributesEvent, AttributesEffect> {
  private table: AttributeTable = new Map();
  private changes = 0;
  private writer: MemberKey | undefined;
  private departed = new Set<number>();
  /** Nodes for which the CIB may have outdated attributes. */
  private stale = new Set<string>();
  private members: readonly GroupMember[] = [];
  private present: ReadonlySet<number> = new Set();
  private isQuorate = false;
  /** This node has had quorum since the last synchronisation, so no other partition can have written the CIB. */
  private knowsCib = false;
  private readonly nodes = new KnownNodes();
  private readonly quota = new Quota();
  private readonly self: MemberKey;
  private readonly gathering: Gathering;
  private readonly writes: Writes;
  private readonly delays = new Delays();
  private readonly watch = new WriterWatch();
  /** Members whose probe waits for the write under way. */
  private readonly probers = new Set<MemberKey>();
  private hasTakenPart = false;
  /** Changes that arrived during a synchronisation. */
  private held: { readonly message: ChangeMessage; readonly from: GroupMember }[] = [];
  private readonly confirmations = new Confirmations();
  private effects: AttributesEffect[] = [];

  constructor(private readonly settings: AttributesSettings) {
    const { self, pid, nodes, standAlone } = settings;
    this.self = memberKey({ node: self.id, pid });
    this.nodes.update('nodelist', nodes);
    this.nodes.update('membership', [self]);
    this.gathering = new Gathering(this.self);
    this.writes = new Writes(this.log, (name) => this.idOf(name), standAlone, this.delays);
  }

  step(event: AttributesEvent | Tick, now: number): readonly AttributesEffect[] {
    this.effects = [];
    this.endDelays(({ until }) => until <= now, now);
    this.take(event, now);
    invariant(
      this.gathering.isUnderWay || this.held.length === 0,
      'changes are held back only while peers synchronise',
    );
    const write = this.writer === this.self ? this.writes.next(this.table, now) : undefined;
    if (write) this.effects.push({ kind: 'write', write });
    return this.effects;
  }

  get deadline(): number | undefined {
    const { deadline } = this.writer === this.self ? this.writes : this.watch;
    return earliest(this.gathering.deadline, deadline, this.delays.deadline, this.confirmations.deadline);
  }

  /** Values of an attribute, by node; of all nodes if none is named. Undefined if there is no such attribute. */
  query(name: string, node?: string): readonly AttributeValue[] | undefined {
    const attribute = this.table.get(name);
    if (!attribute) return undefined;
    const wanted = node === undefined ? undefined : keyOf(attribute, this.hostOf(node));
    // Agents such as mariadb treat an error as a cluster failure, so a node without a value has an empty one.
    if (wanted !== undefined) return [{ name, node: wanted, value: attribute.values.get(wanted)?.value ?? '' }];
    return [...attribute.values]
      .flatMap(([host, { value }]) => (value === undefined ? [] : [{ name, node: host, value }]))
      .sort((a, b) => (a.node < b.node ? -1 : 1));
  }

  /** Whether it is a cluster node now. The name of a former one may be that of a remote node today. */
  knows(node: string): boolean {
    const id = Number(this.idOf(this.hostOf(node)));
    return this.present.has(id) || this.nodes.from('nodelist').some((listed) => listed.id === id);
  }

  private take(event: AttributesEvent | Tick, now: number): void {
    switch (event.kind) {
      case 'tick':
        this.tick(now);
        return;
      case 'request':
        this.ask(event);
        break;
      case 'group':
        this.regroup(event, now);
        break;
      case 'view':
        this.present = new Set(event.nodes);
        this.isQuorate = event.quorate;
        this.knowsCib &&= event.quorate;
        this.declareLost();
        break;
      case 'nodelist':
        this.nodes.update('nodelist', event.nodes);
        break;
      case 'message':
        this.receive(event.message, event.from, now);
        break;
      case 'written':
        this.written(event.error, now);
        break;
      case 'overwritten':
        if (this.writer !== this.self) return;
        this.log('notice', `Updating all attributes after a change of the CIB by ${event.by}`);
        this.writeAll(now);
        break;
    }
  }

  private tick(now: number): void {
    if (this.gathering.deadline !== undefined && this.gathering.deadline <= now) {
      this.gathering.calm();
      this.send({ kind: 'go-on', members: this.gathering.key });
    }
    if (this.writer !== this.self) this.watchWriter(now);
    for (const ticket of this.confirmations.overdue(now)) this.send({ kind: 'confirmed', to: this.self, ticket });
  }

  /** This member's message to itself has arrived, so delivery works and the missing members are at fault. */
  private timeOut(ticket: number): void {
    for (const { missing } of this.confirmations.expire(ticket)) {
      const error = `Timed out waiting for confirmation from ${[...missing].map((key) => this.nameOf(key)).join(', ')}`;
      this.log('warning', error);
      this.effects.push({ kind: 'reply', ticket, error, isTimeout: true });
    }
  }

  private watchWriter(now: number): void {
    const due = this.watch.tick(now);
    // Probes are held back meanwhile. The watch restarts afterwards.
    if (this.gathering.isUnderWay || this.writer === undefined) return;
    if (due === 'probe') this.send({ kind: 'update', updates: [], ticket: PROBE_TICKET, confirm: true });
    if (due !== 'replace') return;
    this.log('warning', `Attribute writer ${this.nameOf(this.writer)} does not respond; taking over`);
    this.send({ kind: 'refresh', replaces: this.writer, keepsDelays: true });
  }

  private confirmProbes(): void {
    if (this.writes.isUnderWay) return;
    for (const to of this.probers) this.send({ kind: 'confirmed', to, ticket: PROBE_TICKET });
    this.probers.clear();
  }

  private ask({ ticket, client, isPrivileged, request }: ClientRequest): void {
    const given = request.kind === 'update' ? request.updates : [];
    const updates = given.map((update) => ({ ...update, node: this.hostOf(update.node) }));
    const excess = this.quota.check(this.table, updates, isPrivileged);
    const error = excess === undefined ? refusal(request, this.table) : refusedUpdate(excess);
    if (error) {
      this.log('warning', error.text(client));
      this.effects.push({ kind: 'reply', ticket, error: error.told });
      return;
    }
    const until = request.kind === 'update' ? request.wait : 'no';
    const awaited = until === 'no' ? {} : { ticket, ...(until === 'cluster' && { confirm: true }) };
    switch (request.kind) {
      case 'update':
        this.send({ kind: 'update', updates, ...awaited });
        break;
      case 'clear-failures':
        this.send({ kind: 'clear-failures', filter: request.filter });
        break;
      case 'forget-node':
        this.send({ kind: 'forget-node', node: this.hostOf(request.node), source: client, purge: request.purge });
        break;
      case 'refresh':
        this.send({ kind: 'refresh' });
        break;
    }
    // After sending: if this process dies in between, the client must see an error and retry.
    if (until === 'no') this.effects.push({ kind: 'reply', ticket });
    else this.confirmations.add(ticket, client, until);
  }

  private hostOf(node = 'localhost'): string {
    return node === 'localhost' ? this.settings.self.name : (this.nodes.resolve(node)?.name ?? node);
  }

  private regroup({ members, joined, left }: AttributesEvent & { kind: 'group' }, now: number): void {
    // A joining member never received the held changes, so they must be part of this member's contribution.
    this.release(now);
    this.members = members;
    const { alike } = this.gathering;
    const speaks = this.gathering.change(members, joined, now);
    // Values are kept for a respawn only if the departed manager was in sync with this one.
    for (const { node } of left) {
      const isGone = !members.some((member) => member.node === node);
      if (isGone && alike.some((member) => member.node === node)) this.departed.add(node);
    }
    for (const member of left) this.answer(this.confirmations.left(memberKey(member)));
    this.confirmations.restart(now);
    if (left.some((member) => memberKey(member) === this.writer)) {
      this.log('notice', `Lost attribute writer ${this.nameOf(this.writer)}`);
      this.appoint(this.gathering.alike[0], now);
    }
    if (speaks) this.contribute(now);
    this.watch.restart(now);
    this.declareLost();
  }

  private contribute(now: number): void {
    const { self, isRespawned } = this.settings;
    const { key, alike } = this.gathering;
    const isFirst = !this.hasTakenPart;
    this.send({
      kind: 'contribution',
      members: key,
      covers: alike.map(memberKey),
      host: self.name,
      names: this.nodes.clusterNodes.map(({ id, name }) => [id, name]),
      speaksFor: isFirst && isRespawned ? [] : alike.map(({ node }) => this.nodes.nameOf(node) ?? ''),
      isFresh: isFirst && !isRespawned,
      knowsCib: this.knowsCib,
      changes: this.changes,
      writer: this.writer,
      departed: [...this.departed],
      stale: [...this.stale],
      attributes: [...this.table.values()].map(toSent),
      ...(this.delays.deadline !== undefined && { delays: this.delays.toSent(this.table, now) }),
    });
  }

  private receive(message: Message, from: GroupMember, now: number): void {
    switch (message.kind) {
      case 'contribution':
        this.hear(message, from, now);
        break;
      case 'go-on':
        if (this.gathering.goOn(message.members, now)) this.contribute(now);
        break;
      case 'confirmed':
        if (message.to !== this.self) return;
        if (memberKey(from) === this.self) this.timeOut(message.ticket);
        if (message.ticket === PROBE_TICKET && memberKey(from) === this.writer) this.watch.confirmed();
        this.answer(this.confirmations.confirmed(message.ticket, memberKey(from)));
        return;
      default:
        if (this.gathering.isUnderWay) this.held.push({ message, from });
        else this.change(message, from, now);
    }
  }

  private hear(contribution: Contribution, from: GroupMember, now: number): void {
    this.nodes.learn(contribution);
    const told = this.gathering.hear(contribution, from);
    if (!told) return;
    this.hasTakenPart = true;
    this.adopt(told, now);
    this.watch.restart(now);
    this.release(now);
    this.declareLost();
  }

  /** Replaces the local state with the merged contributions. */
  private adopt(told: readonly Contribution[], now: number): void {
    const { table, changes, writer, departed } = merge(told);
    this.delays.merge(told, this.table, table, now);
    this.table = table;
    this.quota.reset();
    // A merge counts as a change: the CIB may be another one now.
    this.changes = changes + 1;
    this.departed = new Set([...departed].filter((id) => !this.members.some(({ node }) => node === id)));
    this.appoint(this.members.find((member) => memberKey(member) === writer) ?? this.members[0], now);
    const kept = new Set([...departed].map((id) => this.nodes.nameOf(id)));
    this.stale = new Set(told.flatMap(({ stale }) => stale));
    for (const { isFresh, host, speaksFor } of told)
      if (isFresh || (speaksFor.length === 0 && !kept.has(host))) this.stale.add(host);
    // The last writer's whole partition may be gone, so the CIB's content is unknown.
    if (!told.some(({ knowsCib }) => knowsCib)) for (const { name } of this.nodes.clusterNodes) this.stale.add(name);
    this.knowsCib = this.isQuorate;
    // The CIB may have been replaced by another partition's.
    if (this.writer === this.self) this.writeAll(now);
  }

  private appoint(member: GroupMember | undefined, now: number): void {
    const key = member && memberKey(member);
    if (!member || key === this.writer) return;
    const was = `(was ${this.nameOf(this.writer) ?? 'unset'})`;
    this.writer = key;
    this.writes.clear();
    this.watch.restart(now);
    if (key === this.self) {
      this.log('notice', `Recorded local node as attribute writer ${was}`);
      this.writeAll(now);
    } else this.log('notice', `Recorded new attribute writer: ${this.nameOf(key)} ${was}`);
  }

  private written(error: string | undefined, now: number): void {
    const erased = this.writes.done(error, this.table, now);
    this.confirmProbes();
    if (erased.length > 0) this.send({ kind: 'erased', nodes: erased });
    // Another member has become the writer meanwhile, or is about to: this write may have undone one of its own.
    if (this.writer !== this.self || this.gathering.isUnderWay) this.send({ kind: 'refresh', keepsDelays: true });
    else if (
      this.writes.deadline === undefined &&
      !this.delays.hasDeletion(this.table) &&
      this.table.size > MAX_UNSET &&
      unsetNames(this.table).length > MAX_UNSET
    )
      this.send({ kind: 'erased', nodes: [], writtenUpTo: this.changes });
  }

  private forgetUnset(): void {
    for (const name of unsetNames(this.table)) this.table.delete(name);
    this.quota.reset();
  }

  private nameOf(key: MemberKey | undefined): string | undefined {
    return key === undefined ? undefined : this.nodes.nameOf(Number(key.split(':')[0]));
  }

  private writeAll(now: number): void {
    for (const node of this.stale) this.writes.erase(node);
    for (const attribute of this.table.values()) this.writes.add(attribute, now);
  }

  private endDelays(isOver: (delay: Delay) => boolean, now: number): void {
    for (const { name, node } of this.delays.end(isOver)) {
      const attribute = this.table.get(name);
      if (attribute && this.writer === this.self) this.writes.change(attribute, node, now);
      this.watch.expectWrite(now);
    }
  }

  /** Applies the changes that were held during a synchronisation. */
  private release(now: number): void {
    for (const { message, from } of this.held.splice(0)) this.change(message, from, now);
  }

  private change(message: ChangeMessage, from: GroupMember, now: number): void {
    this.changes++;
    if (message.kind === 'update' && message.ticket === PROBE_TICKET) {
      if (this.writer === this.self) this.probers.add(memberKey(from));
      else if (memberKey(from) === this.self) this.watch.probeDelivered(now);
      this.confirmProbes();
      return;
    }
    this.watch.expectWrite(now);
    switch (message.kind) {
      case 'update':
        for (const update of message.updates) {
          this.quota.charge(this.table, update);
          this.note(applyUpdate(this.table, update), from, now);
        }
        break;
      case 'clear-failures':
        for (const update of clearedFailures(this.table, message.filter))
          this.note(applyUpdate(this.table, update), from, now);
        break;
      case 'forget-node':
        this.forget(message.node, message.source);
        if (message.purge && !this.present.has(Number(this.idOf(message.node)))) this.nodes.purge(message.node);
        break;
      case 'lost':
        if (!this.departed.delete(message.node)) return;
        this.forget(this.nodes.nameOf(message.node) ?? '', 'loss');
        break;
      case 'refresh':
        if (message.replaces !== undefined && message.replaces === this.writer) {
          this.appoint(from, now);
          this.declareLost();
        }
        this.log('info', 'Updating all attributes');
        if (!message.keepsDelays) this.endDelays(() => true, now);
        this.writeAll(now);
        break;
      case 'erased':
        for (const node of message.nodes) this.stale.delete(node);
        if (message.writtenUpTo === this.changes - 1) this.forgetUnset();
    }
    if ('ticket' in message && message.ticket !== undefined) this.done(message.ticket, from, message.confirm, now);
  }

  private note(changes: readonly AttributeChange[], from: GroupMember, now: number): void {
    const source = this.nodes.nameOf(from.node) ?? `node ${from.node}`;
    const isOwn = memberKey(from) === this.self;
    for (const change of changes) {
      const event = isOwn ? changeEvent(change) : undefined;
      this.log(change.kind === 'value' ? 'notice' : 'info', changeText(change, source, this.idOf), event);
      const { attribute } = change;
      // A new writer starts by writing everything.
      const isWriter = this.writer === this.self;
      if (change.kind === 'dampening') {
        // As in Pacemaker, a change of the delay writes at once.
        this.endDelays(({ name }) => name === attribute.name, now);
        if (isWriter) this.writes.add(attribute, now);
      } else if (attribute.dampening > 0) this.delays.change(change, now);
      else if (isWriter) this.writes.change(attribute, change.node, now);
    }
  }

  private forget(node: string, source: string): void {
    this.log('notice', `Removing all ${node} attributes for node ${node} | ${source}`);
    // Unset, not deleted: if this writer exits before the write, the next one knows what to delete from the CIB.
    for (const attribute of this.table.values()) {
      const key = keyOf(attribute, node);
      const known = attribute.values.get(key);
      if (known) attribute.values.set(key, { ...known, value: undefined });
    }
    this.delays.end((delay) => isSameName(delay.node, node));
    this.stale.add(node);
    if (this.writer === this.self) this.writes.erase(node);
  }

  idOf = (name: string): string | undefined => this.nodes.resolve(name)?.id;

  /** A change has been applied on this node: notifies the waiting peer or client. */
  private done(ticket: number, from: GroupMember, confirm: boolean | undefined, now: number): void {
    const own = memberKey(from) === this.self;
    if (confirm && !own) this.send({ kind: 'confirmed', to: memberKey(from), ticket });
    if (!own) return;
    const peers = this.members.map(memberKey).filter((key) => key !== this.self);
    this.answer(this.confirmations.applied(ticket, peers, now));
  }

  private answer(clients: readonly WaitingClient[]): void {
    for (const { ticket, client, until } of clients) {
      this.log('notice', `Alerting client ${client} for reached ${until} sync point`);
      this.effects.push({ kind: 'reply', ticket });
    }
  }

  /**
   * A node loses its attributes once both it and its manager have left. The first member and the writer announce that.
   */
  private declareLost(): void {
    const [first] = this.members;
    if (this.gathering.isUnderWay || !first || (memberKey(first) !== this.self && this.writer !== this.self)) return;
    for (const node of this.departed) if (!this.present.has(node)) this.send({ kind: 'lost', node });
  }

  private send(message: Message): void {
    this.effects.push({ kind: 'send', message });
  }

  private log = (level: LogLevel, text: string, event?: ClusterEvent): void => {
    this.effects.push({ kind: 'log', level, text, event });
  };
}
