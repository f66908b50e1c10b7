/**
 * The embedded engine of one node: process groups and quorum on top of a Totem ring.
 *
 * On a new ring, each member first sends its state. The new view is installed when the last state is delivered, which
 * is at the same place in the message order on all members.
 */
import type { GroupMember } from '../../lib/clients/membership/membership.js';
import type { TotemSettings } from '../../lib/corosync/totem-settings.js';
import type { Machine, Tick } from '../../lib/os/machine.js';
import { type GroupChange, Groups, type Process } from './groups.js';
import { decodeMessage, type EngineMessage, encodeMessage } from './message.js';
import {
  countDevice,
  countVotes,
  expectVotes,
  lowerExpectedVotes,
  noQuorum,
  type Quorum,
  type QuorumOptions,
  recordStateSent,
  type Voter,
} from './quorum.js';
import type { RingEffect, RingEvent } from './totem/events.js';
import type { NodeId, Packet, RingId } from './totem/packet.js';
import { Ring } from './totem/ring.js';
import { Timers } from './totem/timers.js';

export interface EngineSettings {
  readonly self: NodeId;
  readonly nodes: readonly NodeId[];
  /** The local node's votes. */
  readonly votes: number;
  readonly quorum: QuorumOptions;
  readonly totem: TotemSettings;
}

export type EngineEvent =
  | { readonly kind: 'packet'; readonly packet: Packet }
  | { readonly kind: 'join' | 'leave'; readonly group: string; readonly pid: number }
  | { readonly kind: 'send'; readonly group: string; readonly pid: number; readonly message: Buffer }
  | { readonly kind: 'expect'; readonly votes: number; readonly cancelsWait?: boolean }
  | { readonly kind: 'device'; readonly votes: boolean }
  | { readonly kind: 'reload' }
  | { readonly kind: 'kill'; readonly node: NodeId }
  | { readonly kind: 'configure'; readonly settings: EngineSettings }
  | { readonly kind: 'shutdown' };

export type EngineEffect =
  | { readonly kind: 'send'; readonly to: readonly NodeId[]; readonly packet: Packet }
  | { readonly kind: 'view'; readonly quorum: Quorum }
  | ({ readonly kind: 'change' } & GroupChange)
  | { readonly kind: 'message'; readonly group: string; readonly from: GroupMember; readonly message: Buffer }
  | { readonly kind: 'log'; readonly level: 'notice' | 'info'; readonly text: string }
  /** Reload the configuration. */
  | { readonly kind: 'reload' }
  /** The node has announced that it leaves. */
  | { readonly kind: 'stopped' };

/**
 * If a minority can be quorate, the nodes must learn of each membership change before the next. Fast failure detection
 * is then disabled, so that only the consensus timeout excludes a node.
 */
const ringSettings = ({ totem, quorum }: EngineSettings): TotemSettings =>
  quorum.lastManStanding || quorum.autoTieBreaker !== undefined
    ? { ...totem, silence: Number.POSITIVE_INFINITY }
    : totem;

type State = Extract<EngineMessage, { kind: 'state' }>;

/** A new ring whose members have not all sent their state yet. */
interface PendingView {
  readonly ring: RingId;
  readonly members: readonly NodeId[];
  readonly states: Map<NodeId, State>;
}

/** How long a stopping node waits for the delivery of its `leaving` message. */
const LEAVE_TIMEOUT_MS = 1000;

export class Engine implements Machine<EngineEvent, EngineEffect> {
  private readonly ring: Ring;
  private readonly groups = new Groups();
  quorum: Quorum;
  private pendingView: PendingView | undefined;
  /** Nodes that were members of every ring since the last view. */
  private together: ReadonlySet<NodeId>;
  /** Nodes that have announced a clean shutdown. */
  private leaving = new Set<NodeId>();
  /** Nodes whose quorum device votes for this configuration. */
  private devices = new Set<NodeId>();
  private readonly timers = new Timers<'window' | 'leave'>();
  /** Events for the ring; the first is being handled. */
  private readonly ringEvents: (RingEvent | Tick)[] = [];
  private now = 0;
  private effects: EngineEffect[] = [];

  /** @param incarnation differs for each start of the process */
  constructor(
    private settings: EngineSettings,
    incarnation: number,
    now: number,
  ) {
    const { self, nodes, quorum } = settings;
    this.ring = new Ring({ self, incarnation }, nodes, ringSettings(settings), now);
    this.quorum = noQuorum(quorum);
    this.together = new Set([self]);
  }

  get deadline(): number | undefined {
    const times = [this.ring.deadline, this.timers.deadline].filter((time) => time !== undefined);
    return times.length > 0 ? Math.min(...times) : undefined;
  }

  /** The group members on all nodes of the partition. */
  get processes(): readonly Process[] {
    return this.quorum.partition.members.flatMap((node) => this.groups.on(node));
  }

  /** Bytes of messages that wait to be sent. */
  get backlog(): number {
    return this.ring.backlog;
  }

  step(event: EngineEvent | Tick, now: number): readonly EngineEffect[] {
    this.now = now;
    this.effects = [];
    for (let timer = this.timers.due(now); timer; timer = this.timers.due(now)) {
      if (timer === 'leave') this.leave();
      else this.setQuorum(lowerExpectedVotes(this.settings.quorum, this.quorum));
    }
    this.handle(event);
    return this.effects;
  }

  private handle(event: EngineEvent | Tick): void {
    const { kind } = event;
    if (kind === 'packet' || kind === 'tick') this.stepRing(event);
    else if (kind === 'send')
      this.multicast({ kind: 'message', group: event.group, pid: event.pid, data: event.message });
    else if (kind === 'join' || kind === 'leave' || kind === 'expect' || kind === 'reload' || kind === 'kill')
      this.multicast(event);
    else if (kind === 'device') {
      this.multicast({ kind: 'device', sequence: this.quorum.partition.sequence, votes: event.votes });
    } else if (kind === 'configure') this.configure(event.settings);
    else {
      this.multicast({ kind: 'leaving' });
      this.timers.set('leave', this.now + LEAVE_TIMEOUT_MS);
    }
  }

  /** Events caused by a ring effect are queued until the remaining effects have been handled. */
  private stepRing(event: RingEvent | Tick): void {
    this.ringEvents.push(event);
    if (this.ringEvents.length > 1) return;
    for (let next: RingEvent | Tick | undefined = event; next; next = this.ringEvents[0]) {
      for (const effect of this.ring.step(next, this.now)) this.handleRingEffect(effect);
      this.ringEvents.shift();
    }
  }

  private multicast(message: EngineMessage): void {
    this.stepRing({ kind: 'send', early: message.kind === 'state', message: encodeMessage(message) });
  }

  private handleRingEffect(effect: RingEffect): void {
    if (effect.kind === 'send') this.effects.push(effect);
    else if (effect.kind === 'log') this.effects.push({ kind: 'log', level: 'info', text: effect.text });
    else if (effect.kind === 'deliver') this.handleMessage(effect.from, decodeMessage(effect.message));
    else {
      const { ring, members, together } = effect;
      this.together = new Set(together.filter((node) => this.together.has(node)));
      this.pendingView = { ring, members, states: new Map() };
      this.multicast({ kind: 'state', voter: this.voter, processes: this.groups.on(this.settings.self) });
      this.quorum = recordStateSent(this.quorum, { sequence: ring.sequence, members });
    }
  }

  private get voter(): Voter {
    const { self, votes } = this.settings;
    const { expectedVotes, quorate, memory } = this.quorum;
    return { node: self, votes, expectedVotes, quorate, memory };
  }

  private handleMessage(from: NodeId, message: EngineMessage): void {
    const { quorum: options } = this.settings;
    if (message.kind === 'state') this.receiveState(from, message);
    else if (message.kind === 'message') {
      const { group, pid, data } = message;
      this.effects.push({ kind: 'message', group, from: { node: from, pid }, message: data });
    } else if (message.kind === 'join') this.reportGroupChange(this.groups.join({ ...message, node: from }));
    else if (message.kind === 'leave') this.reportGroupChange(this.groups.leave({ ...message, node: from }));
    else if (message.kind === 'expect') {
      const waiting = this.quorum.waiting && !message.cancelsWait;
      this.setQuorum(expectVotes(options, { ...this.quorum, waiting }, message.votes));
    } else if (message.kind === 'device') this.countDevice(from, message);
    else if (message.kind === 'reload') this.effects.push({ kind: 'reload' });
    else if (message.kind === 'kill') this.kill(message.node, from);
    else {
      this.leaving.add(from);
      if (from === this.settings.self) this.leave();
    }
  }

  /** Record a member's state, and install the view after the last one. */
  private receiveState(from: NodeId, state: State): void {
    const { pendingView } = this;
    if (!pendingView) return;
    const { ring, members, states } = pendingView;
    states.set(from, state);
    if (states.size < members.length) return;
    this.pendingView = undefined;
    const all = members.map((node) => states.get(node) as State);
    this.install(ring.sequence, all);
    this.stepRing({ kind: 'ready', ring });
  }

  private install(sequence: number, states: readonly State[]): void {
    const { quorum: options } = this.settings;
    const before = this.quorum.partition.members;
    const voters = states.map(({ voter }) => voter);
    const hasLeft = before.some((node) => this.leaving.has(node));
    this.devices.clear();
    this.setQuorum(countVotes(options, sequence, voters, hasLeft));
    const isLost = before.some((node) => !voters.some((voter) => voter.node === node));
    if (options.lastManStanding && isLost) this.timers.set('window', this.now + options.lastManStandingWindow);
    const processes: Process[] = states.flatMap((state) => state.processes);
    for (const change of this.groups.install(processes, this.together)) this.reportGroupChange(change);
    this.together = new Set(voters.map(({ node }) => node));
    this.leaving.clear();
  }

  private setQuorum(quorum: Quorum): void {
    this.quorum = quorum;
    this.effects.push({ kind: 'view', quorum });
  }

  private countDevice(from: NodeId, { sequence, votes }: Extract<EngineMessage, { kind: 'device' }>): void {
    if (sequence !== this.quorum.partition.sequence) return;
    const before = this.devices.size > 0;
    if (votes) this.devices.add(from);
    else this.devices.delete(from);
    const after = this.devices.size > 0;
    if (before !== after) this.setQuorum(countDevice(this.settings.quorum, this.quorum, before, after));
  }

  private reportGroupChange(change: GroupChange | undefined): void {
    if (change) this.effects.push({ kind: 'change', ...change });
  }

  private configure(settings: EngineSettings): void {
    const hasChanged = settings.quorum.expectedVotes !== this.settings.quorum.expectedVotes;
    const hasNewVotes = settings.votes !== this.settings.votes;
    this.settings = settings;
    this.stepRing({ kind: 'configure', nodes: settings.nodes, settings: ringSettings(settings) });
    if (hasChanged) this.setQuorum(expectVotes(settings.quorum, this.quorum, settings.quorum.expectedVotes));
    // Members exchange their votes only when a ring forms.
    if (hasNewVotes) this.stepRing({ kind: 'reform', reason: 'the local votes have changed' });
  }

  private kill(node: NodeId, by: NodeId): void {
    if (node !== this.settings.self) return;
    this.effects.push({ kind: 'log', level: 'notice', text: `killed by node ${by}` });
    this.leave();
  }

  private leave(): void {
    this.timers.clear();
    this.stepRing({ kind: 'leave' });
    this.effects.push({ kind: 'stopped' });
  }
}
