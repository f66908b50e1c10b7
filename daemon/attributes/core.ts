import type { AttributeValue } from '../../lib/clients/attributes/attributes.js';
import { type GroupMember, type Member, type MemberKey, memberKey } from '../../lib/clients/membership/membership.js';
import { invariant } from '../../lib/os/invariant.js';
import type { Log } from '../../lib/os/logging/log.js';
import { earliest, type Machine, type Tick } from '../../lib/os/machine.js';
import {
  type AttributeChange,
  type AttributeTable,
  applyUpdate,
  clearedFailures,
  keyOf,
  namesSetOn,
  toSent,
  unsetNames,
} from './attribute.js';
import { ClientRequests } from './clients.js';
import type { AttributesEffect, AttributesEvent } from './effects.js';
import type { ManagerHost } from './host.js';
import { merge } from './merge.js';
import type { ChangeMessage, Contribution, Message } from './messages.js';
import { KnownNodes } from './nodes.js';
import { Quota } from './quota.js';
import { Synchronisation } from './sync.js';
import { changeEvent, changeText } from './texts.js';
import { Writer } from './writer.js';
import { PROBE_TICKET } from './writer-watch.js';

export interface AttributesSettings {
  readonly self: Member;
  readonly pid: number;
  /** Only this process has restarted, so the values that peers have for its node are still valid. */
  readonly isRespawned: boolean;
  /** Run without a cluster, and do not write to the CIB. */
  readonly standAlone: boolean;
  /** Corosync's nodelist. */
  readonly nodes: readonly Member[];
}

/** Maximum number of unset attributes to keep. Above it they are deleted, including their dampening and set id. */
const MAX_UNSET = 100;

/**
 * The attribute manager. All nodes hold the same values, because they apply the same changes in the process group's
 * order. One of them, the writer, keeps the CIB's status section up to date.
 */
export class AttributeManager implements Machine<AttributesEvent, AttributesEffect>, ManagerHost {
  table: AttributeTable = new Map();
  readonly nodes = new KnownNodes();
  readonly self: MemberKey;
  private changes = 0;
  /** Ids of the nodes whose manager has left, but may respawn. */
  private departed = new Set<number>();
  /** Ids of the nodes that had values when they became members, and whose manager has not joined since. */
  private readonly returned = new Set<number>();
  private members: readonly GroupMember[] = [];
  private present: ReadonlySet<number> = new Set();
  private isQuorate = false;
  /** This node has had quorum since the last synchronisation, so no other partition can have written the CIB. */
  private knowsCib = false;
  private readonly quota = new Quota();
  private readonly sync: Synchronisation;
  private readonly writer: Writer;
  private readonly clients = new ClientRequests(this, this.quota);
  private hasSynchronised = false;
  /** Changes that arrived during a synchronisation. */
  private held: { readonly message: ChangeMessage; readonly from: GroupMember }[] = [];
  private effects: AttributesEffect[] = [];

  constructor(private readonly settings: AttributesSettings) {
    const { self, pid, nodes, standAlone } = settings;
    this.self = memberKey({ node: self.id, pid });
    this.nodes.update('nodelist', nodes);
    this.nodes.update('membership', [self]);
    this.sync = new Synchronisation(this.self);
    this.writer = new Writer(this, standAlone);
  }

  step(event: AttributesEvent | Tick, now: number): readonly AttributesEffect[] {
    this.effects = [];
    this.writer.endDelays(({ until }) => until <= now, now);
    this.handle(event, now);
    invariant(this.sync.isUnderWay || this.held.length === 0, 'changes are held back only while peers synchronise');
    this.writer.flushIfDue(now);
    return this.effects;
  }

  get deadline(): number | undefined {
    return earliest(this.sync.deadline, this.writer.deadline, this.clients.deadline);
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

  /** Whether the node is currently a cluster node. A removed node's name may have been reused for a remote node. */
  isClusterNode(node: string): boolean {
    const id = Number(this.idOf(this.hostOf(node)));
    return this.present.has(id) || this.nodes.from('nodelist').some((listed) => listed.id === id);
  }

  private handle(event: AttributesEvent | Tick, now: number): void {
    switch (event.kind) {
      case 'tick':
        this.tick(now);
        return;
      case 'request':
        this.clients.submit(event);
        break;
      case 'group':
        this.groupChanged(event, now);
        break;
      case 'view':
        this.noteReturns(event.nodes);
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
        this.handleWriteResult(event.error, now);
        break;
      case 'overwritten':
        if (!this.writer.isLocal) return;
        this.log('notice', `Updating all attributes after a change of the CIB by ${event.by}`);
        this.writer.writeAll(now);
        break;
    }
  }

  private noteReturns(members: readonly number[]): void {
    for (const id of members.filter((each) => !this.present.has(each)))
      if (namesSetOn(this.table, this.nodes.nameOf(id) ?? '').length > 0) this.returned.add(id);
      else this.returned.delete(id);
  }

  private tick(now: number): void {
    if (this.sync.deadline !== undefined && this.sync.deadline <= now) {
      this.sync.clearTimeout();
      this.send({ kind: 'go-on', members: this.sync.key });
    }
    this.writer.tick(this.sync.isUnderWay, now);
    this.clients.tick(now);
  }

  hostOf(node = 'localhost'): string {
    return node === 'localhost' ? this.settings.self.name : (this.nodes.resolve(node)?.name ?? node);
  }

  private groupChanged({ members, joined, left }: AttributesEvent & { kind: 'group' }, now: number): void {
    // A joining member never received the held changes, so they must be part of this member's contribution.
    this.applyHeld(now);
    this.members = members;
    const { inSync } = this.sync;
    const isSender = this.sync.change(members, joined, now);
    // Values are kept for a respawn only if the departed manager was in sync with this one.
    for (const { node } of left) {
      const isGone = !members.some((member) => member.node === node);
      if (isGone && inSync.some((member) => member.node === node)) this.departed.add(node);
    }
    this.clients.groupChanged(left, now);
    if (left.some((member) => memberKey(member) === this.writer.key)) {
      this.log('notice', `Lost attribute writer ${this.writer.name}`);
      this.writer.appoint(this.sync.inSync[0], now);
    }
    // The writer of another partition may have reached the merged CIB, and no merge of the values follows.
    if (left.some((member) => !inSync.some((each) => memberKey(each) === memberKey(member)))) this.writer.writeAll(now);
    if (isSender) this.contribute(now);
    this.writer.watch.restart(now);
    this.declareLost();
  }

  private contribute(now: number): void {
    const { self, isRespawned } = this.settings;
    const { key, inSync } = this.sync;
    const isFirst = !this.hasSynchronised;
    // Values that were set while a node was down are as outdated as those from before it left.
    const returning = this.members.flatMap(({ node }) => (this.returned.has(node) ? node : []));
    this.send({
      kind: 'contribution',
      members: key,
      covers: inSync.map(memberKey),
      host: self.name,
      names: this.nodes.clusterNodes.map(({ id, name }) => [id, name]),
      speaksFor: isFirst && isRespawned ? [] : inSync.map(({ node }) => this.nodes.nameOf(node) ?? ''),
      isFresh: isFirst && !isRespawned,
      knowsCib: this.knowsCib,
      changes: this.changes,
      writer: this.writer.key,
      departed: [...new Set([...this.departed, ...returning])],
      stale: [...this.writer.stale],
      attributes: [...this.table.values()].map(toSent),
      ...(this.writer.delays.deadline !== undefined && { delays: this.writer.delays.toSent(this.table, now) }),
    });
  }

  private receive(message: Message, from: GroupMember, now: number): void {
    switch (message.kind) {
      case 'contribution':
        this.receiveContribution(message, from, now);
        break;
      case 'go-on':
        if (this.sync.dropSilent(message.members, now)) this.contribute(now);
        break;
      case 'confirmed':
        if (message.to !== this.self) return;
        if (message.ticket === PROBE_TICKET && memberKey(from) === this.writer.key) this.writer.watch.confirmed();
        this.clients.confirmed(message.ticket, memberKey(from));
        return;
      default:
        if (this.sync.isUnderWay) this.held.push({ message, from });
        else this.applyChange(message, from, now);
    }
  }

  private receiveContribution(contribution: Contribution, from: GroupMember, now: number): void {
    this.nodes.learn(contribution);
    const contributions = this.sync.receive(contribution, from);
    if (!contributions) return;
    this.hasSynchronised = true;
    this.applyMerge(contributions, now);
    this.writer.watch.restart(now);
    this.applyHeld(now);
    this.declareLost();
  }

  /** Replaces the local state with the merged contributions. */
  private applyMerge(contributions: readonly Contribution[], now: number): void {
    const { table, changes, writer, departed } = merge(contributions);
    this.writer.delays.merge(contributions, this.table, table, now);
    this.table = table;
    this.quota.reset();
    // A merge counts as a change, because the CIB may have been replaced.
    this.changes = changes + 1;
    for (const { node } of this.members) this.returned.delete(node);
    this.departed = new Set([...departed].filter((id) => !this.members.some(({ node }) => node === id)));
    this.writer.appoint(this.members.find((member) => memberKey(member) === writer) ?? this.members[0], now);
    const kept = new Set([...departed].map((id) => this.nodes.nameOf(id)));
    this.writer.stale = new Set(contributions.flatMap(({ stale }) => stale));
    for (const { isFresh, host, speaksFor } of contributions)
      if (isFresh || (speaksFor.length === 0 && !kept.has(host))) this.writer.stale.add(host);
    // The last writer's whole partition may be gone, so the CIB's content is unknown.
    if (!contributions.some(({ knowsCib }) => knowsCib))
      for (const { name } of this.nodes.clusterNodes) this.writer.stale.add(name);
    this.knowsCib = this.isQuorate;
    // The CIB may have been replaced by another partition's.
    this.writer.writeAll(now);
  }

  private handleWriteResult(error: string | undefined, now: number): void {
    this.writer.written(error, now);
    // If the writer has changed or may be changing, this write may have overwritten the new writer's values.
    if (!this.writer.isLocal || this.sync.isUnderWay) this.send({ kind: 'refresh', keepsDelays: true });
    else if (this.writer.isFlushed && this.table.size > MAX_UNSET && unsetNames(this.table).length > MAX_UNSET)
      this.send({ kind: 'erased', nodes: [], writtenUpTo: this.changes });
  }

  private pruneUnset(): void {
    for (const name of unsetNames(this.table)) this.table.delete(name);
    this.quota.reset();
  }

  /** Applies the changes that were held during a synchronisation. */
  private applyHeld(now: number): void {
    for (const { message, from } of this.held.splice(0)) this.applyChange(message, from, now);
  }

  private applyChange(message: ChangeMessage, from: GroupMember, now: number): void {
    this.changes++;
    if (message.kind === 'update' && message.ticket === PROBE_TICKET) {
      this.writer.probed(memberKey(from), now);
      return;
    }
    this.writer.watch.expectWrite(now);
    switch (message.kind) {
      case 'update':
        for (const update of message.updates) {
          this.quota.charge(this.table, update);
          this.recordChanges(applyUpdate(this.table, update), from, now);
        }
        break;
      case 'clear-failures':
        for (const update of clearedFailures(this.table, message.filter))
          this.recordChanges(applyUpdate(this.table, update), from, now);
        break;
      case 'forget-node':
        this.forgetNode(message, from, now);
        break;
      case 'lost':
        if (!this.departed.delete(message.node)) return;
        this.removeNodeValues(this.nodes.nameOf(message.node) ?? '', 'loss');
        break;
      case 'refresh':
        if (message.replaces !== undefined && message.replaces === this.writer.key) {
          this.writer.appoint(from, now);
          this.declareLost();
        }
        this.log('info', 'Updating all attributes');
        if (!message.keepsDelays) this.writer.endDelays(() => true, now);
        this.writer.writeAll(now);
        break;
      case 'erased':
        for (const node of message.nodes) this.writer.stale.delete(node);
        if (message.writtenUpTo === this.changes - 1) this.pruneUnset();
    }
    if (!('ticket' in message) || message.ticket === undefined) return;
    if (memberKey(from) === this.self) this.clients.applied(message.ticket, this.members, now);
    else if (message.confirm) this.send({ kind: 'confirmed', to: memberKey(from), ticket: message.ticket });
  }

  private recordChanges(changes: readonly AttributeChange[], from: GroupMember, now: number): void {
    const source = this.nodes.nameOf(from.node) ?? `node ${from.node}`;
    const isOwn = memberKey(from) === this.self;
    for (const change of changes) {
      // Agents exchange messages in private attributes, which may change every second, and are never written.
      if (change.kind === 'value' && change.attribute.isPrivate && change.before && change.after) {
        this.log('debug', changeText(change, source, this.idOf));
        continue;
      }
      const event = isOwn ? changeEvent(change) : undefined;
      this.log(change.kind === 'value' ? 'notice' : 'info', changeText(change, source, this.idOf), event);
      this.writer.changed(change, now);
    }
  }

  private forgetNode(message: Extract<ChangeMessage, { kind: 'forget-node' }>, from: GroupMember, now: number): void {
    const { node, source, purge, only } = message;
    if (only && namesSetOn(this.table, node).some((name) => !only.includes(name))) {
      for (const name of only) this.recordChanges(applyUpdate(this.table, { name, node }), from, now);
      return;
    }
    this.removeNodeValues(node, source);
    if (purge && !this.present.has(Number(this.idOf(node)))) this.nodes.purge(node);
  }

  private removeNodeValues(node: string, source: string): void {
    this.log('notice', `Removing all ${node} attributes for node ${node} | ${source}`);
    // Keep the entries as unset: if the writer exits before writing, its successor must know what to delete.
    for (const attribute of this.table.values()) {
      const key = keyOf(attribute, node);
      const known = attribute.values.get(key);
      if (known) attribute.values.set(key, { ...known, value: undefined });
    }
    this.writer.eraseNode(node);
  }

  idOf = (name: string): string | undefined => this.nodes.resolve(name)?.id;

  /**
   * A node loses its attributes once both it and its manager have left. The first member and the writer announce that.
   */
  private declareLost(): void {
    const [first] = this.members;
    if (this.sync.isUnderWay || !first || (memberKey(first) !== this.self && !this.writer.isLocal)) return;
    for (const node of this.departed) if (!this.present.has(node)) this.send({ kind: 'lost', node });
  }

  emit(effect: AttributesEffect): void {
    this.effects.push(effect);
  }

  send(message: Message): void {
    this.emit({ kind: 'send', message });
  }

  readonly log: Log = (level, text, event) => this.emit({ kind: 'log', level, text, event });
}
