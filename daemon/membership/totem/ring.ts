/**
 * One processor of the Totem single ring protocol (Amir, Moser, Melliar-Smith, Agarwal, Ciarfella: The Totem
 * Single-Ring Ordering and Membership Protocol, 1995).
 *
 * It takes packets, outgoing messages and the time, and yields packets, totally ordered messages and configurations.
 * Members that move together from one configuration to the next have delivered the same messages.
 */

import type { TotemSettings } from '../../../lib/corosync/totem-settings.js';
import type { Machine, Tick } from '../../../lib/os/machine.js';
import { Consensus } from './consensus.js';
import type { Processor, RingEffect, RingEvent } from './events.js';
import { Ordering } from './ordering.js';
import {
  type CommitEntry,
  type CommitToken,
  firstToken,
  type Join,
  type Leave,
  type Multicast,
  type NodeId,
  type Packet,
  type RingId,
  sameMembers,
  sameRing,
  type Token,
} from './packet.js';
import { Recovery } from './recovery.js';
import { Sender } from './sender.js';
import { isStale, type State } from './state.js';
import { Stream } from './stream.js';
import { Timers } from './timers.js';

type Timer = 'join' | 'consensus' | 'token' | 'retransmit' | 'silence' | 'hold' | 'pause' | 'merge';

/**
 * A rotation of the token costs each member as much as a message does. So the representative of a large ring pauses
 * the token for this long per member, and messages share a rotation.
 */
const PAUSE_PER_MEMBER_MS = 2;
const MEMBERS_WITHOUT_PAUSE = 4;

export class Ring implements Machine<RingEvent, RingEffect> {
  private state: State = { name: 'gather', joins: 0 };
  private consensus: Consensus;
  /** The ordering of the last installed configuration, which initially has only this processor. */
  private ordering: Ordering;
  /** The known incarnations of that configuration's members. */
  private incarnations: ReadonlyMap<NodeId, number> = new Map();
  private previous: RingId | undefined;
  private readonly stream: Stream;
  /** The highest ring sequence seen. */
  private ringSequence = 0;
  private unansweredProbes = 0;
  /** The token, while this processor keeps it because the ring is idle. */
  private held: Token | undefined;
  /** The token, while this processor pauses it. Unlike a hold, nothing ends that early. */
  private paused: Token | undefined;
  private readonly timers = new Timers<Timer>();
  private now = 0;
  private readonly sender: Sender;

  constructor(
    private readonly me: Processor,
    private nodes: readonly NodeId[],
    private settings: TotemSettings,
    now: number,
  ) {
    const { self, incarnation } = me;
    this.stream = new Stream(settings.payload);
    this.sender = new Sender(self);
    this.ordering = new Ordering({ representative: self, sequence: 0, incarnation }, [self], self, settings);
    this.consensus = new Consensus(self, []);
    this.timers.set('join', now);
  }

  get deadline(): number | undefined {
    return this.timers.deadline;
  }

  /** Bytes that wait to be sent. */
  get backlog(): number {
    return this.stream.bytes;
  }

  step(event: RingEvent | Tick, now: number): readonly RingEffect[] {
    this.now = now;
    this.sender.effects = [];
    // Expire overdue timers first, so that packets queued during a pause are handled in the new state.
    for (let timer = this.timers.due(now); timer; timer = this.timers.due(now)) {
      this.expire(timer);
      this.receiveOwn();
    }
    this.handle(event);
    this.receiveOwn();
    return this.sender.effects;
  }

  private handle(event: RingEvent | Tick): void {
    if (this.state.name === 'left') return;
    switch (event.kind) {
      case 'packet':
        this.receive(event.packet);
        return;
      case 'send':
        this.stream.add(event.message, event.early);
        this.wake();
        return;
      case 'ready':
        // Ignore a late event for an earlier ring.
        if (!sameRing(event.ring, this.ordering.ring)) return;
        this.stream.open();
        this.wake();
        return;
      case 'reform':
        if (this.state.name === 'operational') this.gather(this.consensus.with([]), event.reason);
        return;
      case 'leave':
        this.sender.send(this.nodes, { kind: 'leave', from: this.me.self, incarnation: this.me.incarnation });
        this.state = { name: 'left' };
        this.timers.clear();
        return;
      case 'configure':
        this.configure(event.nodes, event.settings);
    }
  }

  private receiveOwn(): void {
    for (let packet = this.sender.takeOwn(); packet; packet = this.sender.takeOwn()) this.receive(packet);
  }

  private receive(packet: Packet): void {
    if ('from' in packet && packet.from === this.sender.next) this.timers.cancel('silence');
    if (packet.kind === 'token') this.receiveToken(packet);
    else if (packet.kind === 'multicast') this.receiveMulticast(packet);
    else if (packet.kind === 'join') this.receiveJoin(packet);
    else if (packet.kind === 'leave') this.receiveLeave(packet);
    else if (packet.kind === 'commit') this.receiveCommitToken(packet);
    else if (packet.kind === 'merge') this.detectForeignRing(packet.from, packet.ring);
    else if (sameRing(packet.ring, this.ordering.ring)) {
      // The token may be in transit, and must not be held when it arrives.
      this.ordering.idleVisits = 0;
      this.release();
    }
  }

  private expire(timer: Timer): void {
    if (timer === 'join') {
      this.commitIfAgreed();
      if (this.state.name === 'gather') this.join();
    } else if (timer === 'consensus') {
      this.gather(this.consensus.with([], this.consensus.missing), 'consensus timeout');
    } else if (timer === 'token') {
      this.gather(this.consensus.with([]), `the token was lost in state ${this.state.name}`);
    } else if (timer === 'retransmit') {
      this.sender.repeat();
      this.timers.set('retransmit', this.now + this.settings.tokenRetransmit);
      if (this.state.name !== 'operational' || this.timers.has('silence')) return;
      this.unansweredProbes = 0;
      this.timers.set('silence', this.now + this.settings.join);
    } else if (timer === 'silence') this.probeSuccessor();
    else if (timer === 'hold') this.release();
    else if (timer === 'pause') this.forward(this.ordering.members, this.paused as Token);
    else this.announce();
  }

  // Gather: agree on the membership.

  private gather(consensus: Consensus, reason: string): void {
    this.sender.effects.push({ kind: 'log', text: `gathering: ${reason}` });
    this.consensus = consensus;
    this.state = { name: 'gather', joins: 0 };
    this.held = undefined;
    // The silence timer keeps running, so an unresponsive successor remains suspected.
    this.timers.cancel('token', 'retransmit', 'hold', 'pause', 'merge');
    this.timers.set('consensus', this.now + this.settings.consensus);
    this.join();
  }

  private join(): void {
    const { processors, failed } = this.consensus;
    const { self, incarnation } = this.me;
    if (this.state.name === 'gather') this.state.joins++;
    this.sender.send(this.nodes, {
      kind: 'join',
      from: self,
      incarnation,
      ringSequence: this.ringSequence,
      processors: [...processors],
      failed: [...failed],
    });
    this.timers.set('join', this.now + this.settings.join);
  }

  private receiveJoin(join: Join): void {
    if (this.state.name === 'left' || isStale(join, this.state, this.ordering, this.incarnations)) return;
    // A sender that considers this processor failed forms its own ring first; the rings merge later.
    if (join.failed.includes(this.me.self)) return;
    this.ringSequence = Math.max(this.ringSequence, join.ringSequence);
    const wider = this.consensus.consider(join);
    if (wider) this.gather(wider, `node ${join.from} proposed a different membership`);
    else if (this.state.name !== 'gather') this.gather(this.consensus.with([join.from]), `node ${join.from} joins`);
    // If the merged proposal equals the sender's, count its agreement at once.
    if (wider) this.consensus.consider(join);
    this.commitIfAgreed();
  }

  private receiveLeave({ from }: Leave): void {
    const { processors, failed } = this.consensus;
    if (this.state.name !== 'left' && processors.has(from) && !failed.has(from))
      this.gather(this.consensus.with([], [from]), `node ${from} leaves`);
  }

  /** Handle a packet from another ring. */
  private detectForeignRing(from: NodeId, ring: RingId): void {
    if (this.state.name === 'operational') {
      const { members, ring: own } = this.ordering;
      // Old packets may still be on their way, from this ring and from the one before it.
      const isOld = members.includes(from)
        ? ring.sequence <= own.sequence
        : this.previous && sameRing(ring, this.previous);
      if (isOld) return;
    } else if (this.state.name !== 'gather' || this.consensus.processors.has(from)) return;
    this.gather(this.consensus.with([from]), `foreign ring message from node ${from}`);
  }

  /** The representative announces its ring to the nodes outside it. */
  private announce(): void {
    const { ring, members } = this.ordering;
    const outside = this.nodes.filter((node) => !members.includes(node));
    if (outside.length === 0) return;
    this.sender.send(outside, { kind: 'merge', from: this.me.self, ring });
    this.timers.set('merge', this.now + this.settings.merge);
  }

  // Commit: collect the members' states.

  /** Once consensus is reached, the representative creates the commit token. */
  private commitIfAgreed(): void {
    if (this.state.name !== 'gather' || !this.consensus.isReached) return;
    const { members, processors } = this.consensus;
    if (members[0] !== this.me.self) return;
    // Give the others one join interval to reply before forming a ring alone.
    if (processors.size === 1 && this.nodes.length > 1 && this.state.joins < 2) return;
    const { self, incarnation } = this.me;
    const ring = { representative: self, sequence: this.ringSequence + 1, incarnation };
    this.commit({ kind: 'commit', ring, members, entries: [] });
  }

  private commit(token: CommitToken): void {
    const { ring, members, entries } = token;
    const { aru, high, ring: old } = this.ordering;
    const entry: CommitEntry = { incarnation: this.me.incarnation, old, aru, high };
    this.state = { name: 'commit', ring, members };
    this.ringSequence = ring.sequence;
    this.timers.clear();
    this.timers.set('token', this.now + this.settings.token);
    this.forward(members, { ...token, entries: [...entries, entry] });
  }

  private receiveCommitToken(token: CommitToken): void {
    const { ring, members, entries } = token;
    const { state } = this;
    const isCollected = entries.length === members.length;
    if (state.name === 'gather') {
      const isMine = members[entries.length] === this.me.self && ring.sequence > this.ringSequence;
      if (isMine && sameMembers(members, this.consensus.members)) this.commit(token);
    } else if (state.name === 'commit' && isCollected && sameRing(ring, state.ring)) {
      this.recover(token);
    } else if (state.name === 'recovery' && !state.started && sameRing(ring, state.recovery.next.ring)) {
      // After the second rotation all members are in recovery, and the regular token starts.
      if (ring.representative !== this.me.self || !isCollected) return;
      state.started = true;
      this.receive(firstToken(ring));
    }
  }

  // Recovery: exchange the old ring's packets.

  private recover(token: CommitToken): void {
    const recovery = new Recovery(token, this.ordering, this.me.self, this.settings);
    this.state = { name: 'recovery', recovery, started: false };
    this.incarnations = new Map(token.members.map((node, index) => [node, token.entries[index]?.incarnation ?? 0]));
    this.timers.set('token', this.now + this.settings.token);
    this.forward(token.members, token);
  }

  private install({ next, together }: Recovery): void {
    this.deliver(this.ordering.takeRest(together));
    this.stream.restart();
    this.previous = this.ordering.ring;
    this.ordering = next;
    this.consensus = new Consensus(this.me.self, next.members);
    this.state = { name: 'operational' };
    const { ring, members } = next;
    this.sender.effects.push({ kind: 'configuration', ring, members, together: [...together] });
    if (ring.representative === this.me.self) this.timers.set('merge', this.now + this.settings.merge);
  }

  // Operational: the token holder sends.

  private receiveToken(token: Token): void {
    const { state } = this;
    const ordering = state.name === 'recovery' ? state.recovery.next : this.ordering;
    if (state.name !== 'recovery' && state.name !== 'operational') return;
    if (!sameRing(token.ring, ordering.ring)) return;
    if (!ordering.isNew(token)) {
      this.sender.answer(ordering);
      return;
    }
    this.timers.cancel('retransmit', 'silence', 'hold');
    this.timers.set('token', this.now + this.settings.token);
    const visit = state.name === 'recovery' ? state.recovery.visit(token) : ordering.visit(token, this.stream);
    for (const packet of visit.packets) this.sender.send(ordering.members, packet);
    const stuck = ordering.stuck(visit.token);
    if (stuck !== undefined && stuck !== this.me.self) {
      this.gather(this.consensus.with([], [stuck]), `node ${stuck} failed to receive`);
      return;
    }
    if (state.name === 'recovery' && state.recovery.isComplete(visit.token)) this.install(state.recovery);
    this.forwardOrHold(visit.token, ordering);
    if (this.state.name === 'operational') this.deliver(this.ordering.take());
  }

  /** Forward the token, hold it if the ring is idle, or pause it if the ring has no backlog. */
  private forwardOrHold(token: Token, ordering: Ordering): void {
    const { members, ring, idleVisits } = ordering;
    const isAlone = members.length === 1;
    const mayHold = this.state.name === 'operational' && ring.representative === this.me.self;
    const pause = Math.min((members.length - MEMBERS_WITHOUT_PAUSE) * PAUSE_PER_MEMBER_MS, this.settings.hold);
    if (!mayHold || token.rtr.length > 0 || !this.stream.isEmpty) this.forward(members, token);
    else if (isAlone || idleVisits > this.settings.seqnoUnchanged) {
      this.held = token;
      if (isAlone) this.timers.cancel('token');
      else this.timers.set('hold', this.now + this.settings.hold);
    } else if (pause > 0 && token.backlog === 0) {
      this.paused = token;
      this.timers.set('pause', this.now + pause);
    } else this.forward(members, token);
  }

  /** End a token hold, because messages are queued. */
  private wake(): void {
    if (this.state.name !== 'operational' || this.stream.isEmpty) return;
    const { ring, idleVisits } = this.ordering;
    if (this.held) {
      const token = this.held;
      this.held = undefined;
      this.receiveToken(token);
    } else if (ring.representative !== this.me.self && idleVisits >= this.settings.seqnoUnchanged) {
      this.sender.send([ring.representative], { kind: 'cancel', ring });
    }
  }

  /** Forward a held token. */
  private release(): void {
    const token = this.held;
    this.held = undefined;
    this.timers.cancel('hold');
    if (token) this.forward(this.ordering.members, token);
  }

  private receiveMulticast(packet: Multicast): void {
    const { state, ordering } = this;
    if (state.name === 'recovery' && sameRing(packet.ring, state.recovery.next.ring)) state.recovery.receive(packet);
    else if (!sameRing(packet.ring, ordering.ring)) this.detectForeignRing(packet.from, packet.ring);
    else if (state.name === 'operational' || state.name === 'gather') {
      // After the commit token has recorded the receive state, only recovery may add packets.
      ordering.receive(packet);
      this.deliver(ordering.take());
    }
  }

  private deliver(packets: readonly Multicast[]): void {
    for (const packet of packets) {
      // Recovered packets were delivered with their old ring.
      if (packet.old) continue;
      for (const message of this.stream.assemble(packet))
        this.sender.effects.push({ kind: 'deliver', from: packet.from, message });
    }
  }

  private configure(nodes: readonly NodeId[], settings: TotemSettings): void {
    this.nodes = nodes;
    this.settings = settings;
    if (this.state.name !== 'operational') return;
    const { members, ring } = this.ordering;
    const removed = members.filter((node) => !nodes.includes(node));
    if (removed.length > 0) this.gather(this.consensus.with([], removed), `removed from the configuration: ${removed}`);
    else if (ring.representative === this.me.self) this.timers.set('merge', this.now);
  }

  /** Send a token to the successor, and start the retransmit timer. */
  private forward(members: readonly NodeId[], packet: Token | CommitToken): void {
    this.sender.forward(members, packet);
    this.timers.set('retransmit', this.now + this.settings.tokenRetransmit);
  }

  /**
   * Probe an unresponsive successor. Failure detection counts probes instead of elapsed time, so that a pause of this
   * processor does not shorten the successor's time to reply.
   */
  private probeSuccessor(): void {
    const { silence, tokenRetransmit, join } = this.settings;
    const next = this.sender.next as NodeId;
    if (++this.unansweredProbes * join >= silence - tokenRetransmit) {
      this.gather(this.consensus.with([], [next]), `node ${next} did not acknowledge the token`);
      return;
    }
    // In Gather, join messages serve as probes: an old token must not be resent
    if (this.state.name === 'operational') this.sender.repeat();
    this.timers.set('silence', this.now + join);
  }
}
