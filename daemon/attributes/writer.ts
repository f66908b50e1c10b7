import { type GroupMember, type MemberKey, memberKey } from '../../lib/clients/membership/membership.js';
import { isSameName } from '../../lib/clients/membership/registry.js';
import { earliest } from '../../lib/os/machine.js';
import type { AttributeChange } from './attribute.js';
import { type Delay, Delays } from './delays.js';
import type { ManagerHost } from './host.js';
import { PROBE_TICKET, WriterWatch } from './writer-watch.js';
import { Writes } from './writes.js';

/** Keeps the CIB up to date while this member is the writer. Otherwise it watches the writer, ready to take over. */
export class Writer {
  /** The member that is the writer. */
  key: MemberKey | undefined;
  /** Nodes for which the CIB may have outdated attributes. */
  stale = new Set<string>();
  readonly delays = new Delays();
  readonly watch = new WriterWatch();
  private readonly writes: Writes;
  /** Members whose probe waits for the write in flight. */
  private readonly probers = new Set<MemberKey>();

  constructor(
    private readonly host: ManagerHost,
    standAlone: boolean,
  ) {
    this.writes = new Writes(host.log, (name) => host.nodes.resolve(name)?.id, standAlone, this.delays);
  }

  get isLocal(): boolean {
    return this.key === this.host.self;
  }

  get name(): string | undefined {
    return this.key && this.host.nodes.nameOfMember(this.key);
  }

  get deadline(): number | undefined {
    return earliest((this.isLocal ? this.writes : this.watch).deadline, this.delays.deadline);
  }

  /** No write is queued, and no deletion is delayed. */
  get isFlushed(): boolean {
    return this.writes.deadline === undefined && !this.delays.hasDeletion(this.host.table);
  }

  appoint(member: GroupMember | undefined, now: number): void {
    if (!member || memberKey(member) === this.key) return;
    const was = `(was ${this.name ?? 'unset'})`;
    this.key = memberKey(member);
    this.writes.clear();
    this.watch.restart(now);
    if (this.isLocal) this.host.log('notice', `Recorded local node as attribute writer ${was}`);
    else this.host.log('notice', `Recorded new attribute writer: ${this.name} ${was}`);
    this.writeAll(now);
  }

  /** Queues or delays a change. Only the writer queues writes, since a new writer starts by writing everything. */
  changed(change: AttributeChange, now: number): void {
    const { attribute } = change;
    if (change.kind === 'dampening') {
      // As in Pacemaker, a change of the delay writes at once.
      this.endDelays(({ name }) => name === attribute.name, now);
      if (this.isLocal) this.writes.add(attribute, now);
    } else if (attribute.dampening > 0) this.delays.change(change, now);
    else if (this.isLocal) this.writes.change(attribute, change.node, now);
  }

  eraseNode(node: string): void {
    this.delays.end((delay) => isSameName(delay.node, node));
    this.stale.add(node);
    if (this.isLocal) this.writes.erase(node);
  }

  writeAll(now: number): void {
    if (!this.isLocal) return;
    for (const node of this.stale) this.writes.erase(node);
    for (const attribute of this.host.table.values()) this.writes.add(attribute, now);
  }

  endDelays(isOver: (delay: Delay) => boolean, now: number): void {
    for (const { name, node } of this.delays.end(isOver)) {
      const attribute = this.host.table.get(name);
      if (attribute && this.isLocal) this.writes.change(attribute, node, now);
      this.watch.expectWrite(now);
    }
  }

  /** Starts the next CIB write if one is due. Called after every event. */
  flushIfDue(now: number): void {
    const write = this.isLocal ? this.writes.next(this.host.table, now) : undefined;
    if (write) this.host.emit({ kind: 'write', write });
  }

  written(error: string | undefined, now: number): void {
    const erased = this.writes.done(error, this.host.table, now);
    this.confirmProbes();
    if (erased.length > 0) this.host.send({ kind: 'erased', nodes: erased });
  }

  /** @param isSynchronising suspends the watch, because probes are not answered during a synchronisation */
  tick(isSynchronising: boolean, now: number): void {
    if (this.isLocal) return;
    const due = this.watch.tick(now);
    if (isSynchronising || this.key === undefined) return;
    if (due === 'probe') this.host.send({ kind: 'update', updates: [], ticket: PROBE_TICKET, confirm: true });
    if (due !== 'replace') return;
    this.host.log('warning', `Attribute writer ${this.name} does not respond; taking over`);
    this.host.send({ kind: 'refresh', replaces: this.key, keepsDelays: true });
  }

  probed(from: MemberKey, now: number): void {
    if (this.isLocal) this.probers.add(from);
    else if (from === this.host.self) this.watch.probeDelivered(now);
    this.confirmProbes();
  }

  private confirmProbes(): void {
    if (this.writes.isUnderWay) return;
    for (const to of this.probers) this.host.send({ kind: 'confirmed', to, ticket: PROBE_TICKET });
    this.probers.clear();
  }
}
