import { type GroupMember, type MemberKey, memberKey } from '../../clients/membership/membership.js';
import { invariant } from '../../host/invariant.js';
import { STORE_TIMEOUT_TICKS } from '../acknowledgements.js';
import { Attendance } from './attendance.js';
import { Audit } from './audit.js';
import { chooseDocument } from './choose.js';
import type { ReplicationEffect, ReplicationEvent } from './events.js';
import { Merges } from './merges.js';
import type { Presence, ReplicaDocument, ReplicaMessage, ReplicaState } from './message.js';
import { Silence } from './silence.js';

/** With what held at its place in the order, whenever it is performed. */
interface Delivered<Update> {
  readonly update: Update;
  readonly from: GroupMember;
  readonly quorate: boolean;
  readonly established: boolean;
  readonly isProvisional: boolean;
}

/**
 * Keeps the documents of all members of a group the same. The group delivers messages to all in one
 * order, with virtual synchrony, and a change does the same to equal documents: so members that
 * agree once go on agreeing. For that, what decides about a change must come from the order alone,
 * never from what one node happens to know already.
 *
 * When somebody joins, they agree anew. Everybody says what it holds; changes that come meanwhile are
 * sent again later. When all have spoken, which is at the same place in the order for all, everybody
 * chooses the same document; one of those who hold it sends it to the others. Who holds it goes on at
 * once, the others when they have it.
 *
 * Nothing that a majority has acknowledged is lost, because
 * - each change of the members begins a term, with a number above all that its members have seen;
 * - the configuration is changed only in a term that is established: with quorum, and on the disks of
 *   a majority. Two majorities have a node in common, so no two such terms have the same number;
 * - it is acknowledged when a majority has it on disk. Some node of every later majority has it, and the
 *   document of the latest term wins (`choose.ts`), which is this one or one that was made from it.
 * Changes without quorum do not count in that choice. Where fewer daemons than a majority have quorum (two nodes, or
 * daemons stopped cleanly), their disks must do, and a merge can drop their changes: see `../dropped.ts`.
 *
 * No wait is unbounded. A member that does not respond is excluded (`silence.ts`), and in a term that the disks do not
 * store, the configuration is changed as without quorum. See docs/design/replication.md.
 *
 * A message may be delivered after members have changed, to who takes it for a new one. So each says
 * what it is about: a number or a term, which are never used again.
 */
export class Replication<Update> {
  /** All processes of the group, in an order that is the same for all, whoever joined when. */
  private group: readonly GroupMember[] = [];
  /** Those that are not excluded. */
  private members: readonly GroupMember[] = [];
  private readonly silence = new Silence();
  private readonly merges = new Merges();
  private capable: ReadonlySet<MemberKey> = new Set();
  /** Who is known to hold the cluster's document, the same for all; empty while that is being found out. */
  private readonly synchronised = new Set<string>();
  /** This node holds it. */
  private holds = false;
  /** What members hold, while they agree anew. */
  private round: Map<string, ReplicaState> | undefined;
  /**
   * What this node holds is on its way to the others. It does not change before it is there: if members
   * come and go meanwhile, it is as good for the new round, and nothing older can be taken for it.
   */
  private describing = false;
  /** Changes that have their place in the order, but whose time has not come. */
  private held: Delivered<Update>[] = [];
  /** Changes of this node's clients that wait until it holds the cluster's document. */
  private submitted: Update[] = [];
  /** Earlier ones that came back during a round. They go first: a node's changes keep their order. */
  private returned: Update[] = [];
  /** The document with this number is on its way. */
  private expected: number | undefined;
  private readonly stored = new Map<string, number>();
  /** Who has said that it stops. */
  private readonly leaving = new Set<string>();
  private committed = 0;
  /** How many held the same document when somebody joined last. */
  private companions = 0;
  private establishedTerm = 0;
  /** Until the size of the cluster is known, a change needs the disks of all who are there. */
  private configured = Number.POSITIVE_INFINITY;
  private readonly attendance = new Attendance();
  /** What this node's engine says, for the others if this node leads. */
  private presence: Presence = { quorate: false, nodes: [] };
  /** What the one that leads has said in this term, if it has; and how often. */
  private quorate: boolean | undefined;
  private words = 0;
  private established = false;
  /** For how long only the disks have kept the term from being established, and whether all have given up on them. */
  private unstoredTicks = 0;
  private isUnstored = false;
  /** The word for which this node has seen the term established. */
  private announced = 0;
  /** Number from which on the last round counts. */
  private base = 0;
  /** Number of the present term's beginning. */
  private begun = 0;
  private readonly audit = new Audit();
  /** For each unanswered `describe`, the sequence of its audit; undefined if it is for a round. */
  private readonly descriptions: (number | undefined)[] = [];
  private effects: ReplicationEffect<Update>[] = [];

  /** @param sequence of the last change in this node's journal */
  constructor(
    private readonly self: GroupMember,
    private sequence: number,
    /** The last one that this node has seen. */
    private term: number,
  ) {}

  step(event: ReplicationEvent<Update>): readonly ReplicationEffect<Update>[] {
    this.effects = [];
    switch (event.kind) {
      case 'submit':
        this.submitted.push(event.update);
        this.submit();
        break;
      case 'changed':
        this.changed(event.members, event.joined);
        break;
      case 'presence':
        this.presence = { quorate: event.quorate, nodes: event.nodes };
        this.tellPresence();
        break;
      case 'capable':
        this.capable = new Set(event.members.map(memberKey));
        break;
      case 'tick':
        this.tick();
        break;
      case 'leave':
        this.send({ kind: 'leaving' });
        break;
      case 'received':
        this.received(event.message, event.from);
        break;
      case 'described': {
        const { companions, term, establishedTerm } = this;
        const sequence = this.descriptions.shift();
        if (sequence !== undefined) this.send({ kind: 'digest', sequence, digest: event.state.digest });
        else this.send({ kind: 'state', state: { ...event.state, companions, term, establishedTerm } });
        break;
      }
      case 'captured':
        this.send({ kind: 'document', sequence: event.sequence, document: event.document });
        break;
      case 'stored':
        this.send({ kind: 'stored', sequence: event.sequence });
        break;
      case 'configured':
        this.configured = event.nodes;
        this.commit();
    }
    invariant(!(this.holds && this.round), 'no replica counts as synchronised during a round');
    invariant(!this.holds || this.expected === undefined, 'a synchronised replica expects no CIB');
    invariant(!this.holds || this.held.length === 0, 'a synchronised replica holds back no change');
    invariant(!(this.holds && this.silence.excludes(this.self)), 'an excluded replica is not synchronised');
    return this.effects;
  }

  /** Does this node hold the cluster's document? */
  get isSynchronised(): boolean {
    return this.holds;
  }

  /** Does this node act where one must act for all? */
  get leads(): boolean {
    const [first] = this.members;
    return first !== undefined && this.isSelf(first);
  }

  get excludedMembers(): readonly MemberKey[] {
    return this.silence.excludedMembers;
  }

  /** The disks do not store the term, and a daemon of an older release prevents provisional changes. */
  get refusesChanges(): boolean {
    return this.unstoredTicks >= STORE_TIMEOUT_TICKS && !this.areAllCapable;
  }

  private get areAllCapable(): boolean {
    return this.group.every((member) => this.capable.has(memberKey(member)));
  }

  private get groupKey(): string {
    return this.group.map(memberKey).join(' ');
  }

  private isSelf(member: GroupMember): boolean {
    return memberKey(member) === memberKey(this.self);
  }

  private send(message: ReplicaMessage<Update>): void {
    this.effects.push({ kind: 'send', message });
  }

  private tick(): void {
    this.attendance.tick();
    if (this.audit.tick(this.sequence) && this.leads && this.synchronised.size > 1) this.send({ kind: 'audit' });
    this.commit();
    this.timeOutPeers();
    this.timeOutDisks();
  }

  private timeOutPeers(): void {
    const members = this.awaitedMembers().filter((key) => key !== memberKey(this.self));
    if (members.length === 0 && this.synchronised.size === this.group.length) this.silence.resetTimeout();
    if (!this.silence.tick(members)) return;
    const canExclude = this.areAllCapable;
    this.effects.push({ kind: 'timed-out', members, canExclude });
    if (canExclude) this.send({ kind: 'silent', members, group: this.groupKey });
  }

  /** Those that owe their state, the CIB, or the word on quorum. */
  private awaitedMembers(): MemberKey[] {
    const { round } = this;
    // Until this member's own state has come back, the delay may be the cluster layer's.
    if (round && (this.describing || this.silence.excludes(this.self))) return [];
    if (round) return this.members.map(memberKey).filter((key) => !round.has(key));
    if (this.expected !== undefined) return [...this.synchronised].slice(0, 1);
    return this.quorate === this.presence.quorate ? [] : this.members.slice(0, 1).map(memberKey);
  }

  private timeOutDisks(): void {
    // `Attendance` has its own timeout for daemons that are missing.
    const isWaiting = this.quorate === true && !this.established && !this.awaitsDaemons;
    this.unstoredTicks = isWaiting && !this.isUnstored ? this.unstoredTicks + 1 : 0;
    if (this.unstoredTicks >= STORE_TIMEOUT_TICKS && this.areAllCapable)
      this.send({ kind: 'unstored', term: this.term, word: this.words });
  }

  private changed(members: readonly GroupMember[], joined: readonly GroupMember[]): void {
    const isInDoubt = this.merges.change(this.group, joined);
    if (this.round && isInDoubt)
      for (const update of this.returned.splice(0)) this.effects.push({ kind: 'uncertain', update });
    this.group = [...members].sort((a, b) => a.node - b.node || a.pid - b.pid);
    // An excluded member's disk is still required, so an exclusion weakens no acknowledgement.
    this.attendance.meet(members.map(({ node }) => node));
    this.silence.regroup(members, joined);
    this.regroup(joined.length);
  }

  private exclude(silent: readonly MemberKey[]): void {
    this.silence.exclude(silent);
    if (silent.includes(memberKey(this.self))) {
      this.desynchronise();
      this.companions = 0;
      this.send({ kind: 'responsive' });
    }
    this.regroup(0);
  }

  private readmit(): void {
    const returning = this.silence.excludedMembers.length;
    if (returning === 0) return;
    this.silence.readmit();
    this.regroup(returning);
  }

  private regroup(joined: number): void {
    const members = this.group.filter((member) => !this.silence.excludes(member));
    this.members = members;
    if (this.silence.excludes(this.self)) return;
    const present = new Set(members.map(memberKey));
    for (const key of this.synchronised) {
      if (present.has(key)) continue;
      this.synchronised.delete(key);
      if (this.leaving.has(key)) this.attendance.excuse(Number.parseInt(key, 10));
    }
    for (const key of this.leaving) if (!present.has(key)) this.leaving.delete(key);
    for (const key of this.stored.keys()) if (!present.has(key)) this.stored.delete(key);
    // A node that stood still hears at once that the others have gone, and that they are back.
    this.companions = Math.min(this.companions, members.length - joined);
    if (joined > 0) this.beginRound();
    else if (this.round) {
      for (const key of this.round.keys()) if (!present.has(key)) this.round.delete(key);
      this.settleIfComplete();
    } else if (this.synchronised.size < members.length) {
      // Who was to send the document may be gone.
      this.beginRound();
    } else {
      this.companions = members.length;
      this.beginTerm(this.term + 1);
      this.number(this.sequence + 1);
    }
  }

  private beginRound(): void {
    this.desynchronise();
    if (this.describing) return;
    this.describing = true;
    this.describe(undefined);
  }

  /** What is held back now is in the document of those who went on, which may be chosen or not. */
  private desynchronise(): void {
    for (const { update, from } of this.held) if (this.isSelf(from)) this.effects.push({ kind: 'uncertain', update });
    this.held = [];
    this.round = new Map();
    this.expected = undefined;
    this.synchronised.clear();
    this.holds = false;
    this.forgetPresence();
    this.audit.reset();
  }

  private describe(auditedSequence: number | undefined): void {
    this.descriptions.push(auditedSequence);
    this.effects.push({ kind: 'describe' });
  }

  private received(message: ReplicaMessage<Update>, from: GroupMember): void {
    if (message.kind === 'state' && this.isSelf(from)) this.describing = false;
    if (message.kind === 'update' && this.round && this.isSelf(from)) this.returned.push(message.update);
    if (message.kind === 'responsive') this.readmit();
    else if (!this.silence.excludes(from)) this.handle(message, from);
  }

  private handle(message: ReplicaMessage<Update>, from: GroupMember): void {
    switch (message.kind) {
      case 'update':
        if (!this.round) this.deliver(message.update, from);
        return;
      case 'state':
        this.round?.set(memberKey(from), message.state);
        this.settleIfComplete();
        return;
      case 'silent':
        if (message.group === this.groupKey) this.exclude(message.members);
        return;
      case 'presence':
        if (!this.round && message.term === this.term) this.notePresence(message);
        return;
      case 'established':
      case 'unstored':
        if (this.round || message.term !== this.term || message.word !== this.words) return;
        if (message.kind === 'established') this.established = true;
        else this.isUnstored = true;
        if (this.holds) this.establishedTerm = this.term;
        return;
      case 'document':
        if (message.sequence === this.expected) this.install(message.document, message.sequence);
        return;
      case 'installed':
        if (this.round || message.sequence !== this.base) return;
        this.synchronised.add(memberKey(from));
        if (this.holds) this.companions = this.synchronised.size;
        return;
      case 'audit':
        if (this.holds) this.describe(this.sequence);
        return;
      case 'digest':
        if (this.round || message.sequence < this.base || !this.audit.diverges(message.sequence, message.digest))
          return;
        this.effects.push({ kind: 'diverged', sequence: message.sequence });
        this.beginRound();
        return;
      case 'leaving':
        this.leaving.add(memberKey(from));
        return;
      case 'stored':
        // Numbers from before the round are of a document that this one may never have held.
        if (this.round || message.sequence < this.base) return;
        this.stored.set(memberKey(from), message.sequence);
        this.commit();
    }
  }

  private deliver(update: Update, from: GroupMember): void {
    // Before it is known whether there is quorum, it is too early, and no reason to refuse.
    const { quorate = true, established } = this;
    this.held.push({ update, from, quorate, established, isProvisional: this.isUnstored && !established });
    if (this.holds) this.proceed();
  }

  private settleIfComplete(): void {
    const { round } = this;
    if (!round || this.silence.excludes(this.self)) return;
    if (!this.members.every((member) => round.has(memberKey(member)))) return;
    this.round = undefined;
    this.merges.settle();
    const states = new Map(this.members.map((member) => [memberKey(member), round.get(memberKey(member))!]));
    const chosen = states.get(chooseDocument(states))!;
    for (const [key, state] of states) if (isSame(state, chosen)) this.synchronised.add(key);
    this.holds = this.synchronised.has(memberKey(this.self));
    if (this.holds) this.companions = this.synchronised.size;
    this.stored.clear();
    // The number before it is that of the new term, in the journal of who takes over the document.
    this.base = Math.max(...[...states.values()].map(({ sequence }) => sequence)) + 2;
    this.beginTerm(Math.max(...[...states.values()].map(({ term }) => term)) + 1);
    if (!this.holds) {
      this.doubt();
      this.begun = this.base;
      this.expected = this.base;
      return;
    }
    this.number(this.base);
    const [donor] = this.synchronised;
    if (donor === memberKey(this.self) && this.synchronised.size < this.members.length)
      this.effects.push({ kind: 'capture', sequence: this.base });
    this.proceed();
  }

  private beginTerm(term: number): void {
    this.term = term;
    this.forgetPresence();
    this.tellPresence();
  }

  private number(sequence: number): void {
    this.sequence = sequence;
    this.begun = sequence;
    this.effects.push({ kind: 'begin', sequence, term: this.term });
  }

  private forgetPresence(): void {
    this.quorate = undefined;
    this.words = 0;
    this.announced = 0;
    this.disestablish();
  }

  private disestablish(): void {
    this.established = false;
    this.isUnstored = false;
    this.unstoredTicks = 0;
  }

  /** All must hear of it at the same place in the order: one speaks for all. */
  private tellPresence(): void {
    if (this.leads && !this.round) this.send({ kind: 'presence', term: this.term, ...this.presence });
  }

  private notePresence({ quorate, nodes }: Presence): void {
    // What was done with quorum, and too few have stored, may not last.
    if (!quorate && this.quorate !== false) this.doubt();
    this.quorate = quorate;
    this.words++;
    // Who has come may know of a later term.
    this.disestablish();
    this.attendance.see(nodes);
    this.commit();
  }

  /** Whoever waits for what is not committed is told that others may undo it. */
  private doubt(): void {
    if (this.committed >= this.sequence) return;
    this.committed = this.sequence;
    this.effects.push({ kind: 'doubtful', sequence: this.sequence });
  }

  private install(document: ReplicaDocument, sequence: number): void {
    this.expected = undefined;
    this.sequence = sequence;
    this.holds = true;
    if (this.established || this.isUnstored) this.establishedTerm = this.term;
    this.effects.push({ kind: 'install', document, sequence, term: this.term });
    this.send({ kind: 'installed', sequence });
    this.proceed();
  }

  /** Perform what has been held back. */
  private proceed(): void {
    for (const delivered of this.held) this.effects.push({ kind: 'perform', ...delivered, sequence: ++this.sequence });
    this.held = [];
    this.submit();
  }

  private submit(): void {
    if (!this.holds) return;
    for (const update of [...this.returned, ...this.submitted]) this.send({ kind: 'update', update });
    this.returned = [];
    this.submitted = [];
  }

  /** How many disks a change must be on: a majority of the cluster's, or all that there are. */
  private get disksNeeded(): number {
    return Math.min(this.attendance.size, Math.floor(this.configured / 2) + 1);
  }

  /**
   * After a restart of all daemons a majority is not enough: the one that stopped last may have acknowledged changes
   * alone. A daemon that has been in an established term already has those.
   */
  private get awaitsDaemons(): boolean {
    return this.group.length < (this.establishedTerm === 0 ? this.attendance.size : this.disksNeeded);
  }

  private commit(): void {
    if (!this.holds || this.quorate === undefined) return;
    const sequences = this.members.map((member) => this.stored.get(memberKey(member)) ?? 0).sort((a, b) => b - a);
    const committed = sequences[this.disksNeeded - 1] ?? 0;
    if (committed > this.committed) {
      this.committed = committed;
      this.effects.push({ kind: 'committed', sequence: committed });
    }
    if (!this.quorate || this.announced === this.words || committed < this.begun || this.awaitsDaemons) return;
    this.announced = this.words;
    // All must know it from the same place in the order on: who says so first says it for all.
    this.send({ kind: 'established', term: this.term, word: this.words });
  }
}

/** Who holds the same, but as of another term, takes it over, too: the term decides who wins the next time. */
const isSame = (a: ReplicaState, b: ReplicaState): boolean =>
  a.digest === b.digest &&
  a.configurationTerm === b.configurationTerm &&
  a.version.adminEpoch === b.version.adminEpoch &&
  a.version.epoch === b.version.epoch &&
  a.version.numUpdates === b.version.numUpdates;
