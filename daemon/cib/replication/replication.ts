import { type GroupMember, type MemberKey, memberKey } from '../../../lib/clients/membership/membership.js';
import { invariant } from '../../../lib/os/invariant.js';
import type { Acceptance, Custodians } from '../../../lib/store/custodians.js';
import { Audit, type Digest } from './audit.js';
import { Custody, type CustodyReport, type Objection } from './custody.js';
import { RequiredDisks } from './disks.js';
import type { Change, Description, ReplicationEffect, ReplicationEvent } from './events.js';
import { Handover } from './handover.js';
import { Members } from './members.js';
import { Merges } from './merges.js';
import type { Presence, ReplicaDocument, ReplicaMessage } from './message.js';
import { Round, type Winner } from './round.js';
import { Term } from './term.js';

type Delivery<Update> = Extract<ReplicationEvent<Update>, { kind: 'received' }>;

/**
 * One replica's side of the protocol in docs/design/replication.md. It passes events to the round, which decides
 * which CIB the members hold, and to the term, which decides what a change may do, and it returns their effects.
 *
 * The process group delivers messages to all members in one order, so replicas that agree once stay equal. Whatever
 * decides about a change must therefore come from that order, never from what one node knows. A message can be
 * delivered after the members have changed, so it names its term or sequence number, which are never reused.
 */
export class Replication<Update> {
  private readonly round: Round<Update>;
  private term: Term;
  private readonly members = new Members();
  private readonly disks = new RequiredDisks();
  private readonly merges = new Merges();
  private readonly audit = new Audit();
  private readonly custody: Custody;
  /** What the last round's members knew. It applies once this replica holds their CIB. */
  private reports: CustodyReport[] = [];
  private isGivenUp = false;
  private readonly handover = new Handover();
  /** The custodians of the present term, if it is a handover. */
  private heirs: readonly number[] | undefined;
  /** This replica's notice of its stop is in flight, and may begin a handover. */
  private isLeaving = false;
  private storedCustodians: string | undefined;
  private wasEstablished = false;
  /** Quorum and membership as the local cluster layer reports them. The leader broadcasts its view. */
  private presence: Presence = { quorate: false, nodes: [] };
  /** The last term that allowed changes while this replica was synchronised; 0 if none has since it started. */
  private establishedTerm = 0;
  /** The number of members in that term; 0 once this replica has lost quorum, or is left with fewer members. */
  private quorateMembers = 0;
  /** The changes up to this sequence number have been reported as committed or doubtful. */
  private answered = 0;
  /** Local changes that wait until this replica is synchronised. */
  private readonly submitted: Update[] = [];
  /** Local changes that were delivered during a round. They are sent again first, to keep their order. */
  private readonly returned: Update[] = [];
  /** This replica's report is in flight. The CIB cannot change meanwhile, so a new round can reuse the report. */
  private isReporting = false;
  /** For each unanswered `describe`, the sequence number of its audit, or `round`. */
  private readonly descriptions: (number | 'round')[] = [];
  private effects: ReplicationEffect<Update>[] = [];

  /**
   * @param sequence the sequence number of the last change in this node's journal
   * @param term the latest term that this node has seen
   */
  constructor(
    private readonly self: GroupMember,
    private sequence: number,
    term: number,
    custodians?: Custodians,
    private readonly acceptanceOf: (update: Update) => Acceptance | undefined = () => undefined,
  ) {
    this.custody = new Custody(self.node, custodians);
    this.storedCustodians = JSON.stringify(custodians);
    this.round = new Round(memberKey(self));
    this.term = new Term(term, sequence);
  }

  step(event: ReplicationEvent<Update>): readonly ReplicationEffect<Update>[] {
    this.effects = [];
    this.handleEvent(event);
    if (this.isSynchronised && this.term.allowsChanges) {
      this.establishedTerm = this.term.number;
      this.quorateMembers = this.members.active.length;
    }
    this.noteEstablishment();
    invariant(!this.isExcluded || this.round.state.name === 'comparing', 'an excluded replica waits for a round');
    invariant(this.round.winner || this.term.state.name === 'unannounced', 'no term is in force during a round');
    return this.effects;
  }

  /** Whether this replica holds the cluster's CIB. */
  get isSynchronised(): boolean {
    return this.round.state.name === 'synchronised';
  }

  get hasObjection(): boolean {
    return this.isSynchronised && this.custody.objection(this.members.activeNodes) !== undefined;
  }

  /** Why users' changes are provisional in spite of quorum. Under an acceptance, the next one is final. */
  get contest(): Objection | undefined {
    const { custody } = this;
    if (this.term.state.name !== 'unstored' || custody.acceptance) return undefined;
    return custody.objection(this.members.activeNodes);
  }

  get isEstablished(): boolean {
    return this.isSynchronised && this.term.conditions.established;
  }

  /** Changes of the configuration are postponed for the CIB managers of other members. */
  get postponesChanges(): boolean {
    return this.term.state.name === 'storing' && this.awaitsDaemons;
  }

  get acceptance(): Acceptance | undefined {
    return this.custody.acceptance;
  }

  get activeNodes(): readonly number[] {
    return this.members.activeNodes;
  }

  /** Whether a daemon that stops is still needed, to establish a handover. */
  get isHandingOver(): boolean {
    const { name } = this.term.state;
    return this.isLeaving || (this.heirs !== undefined && (name === 'unannounced' || name === 'storing'));
  }

  get hasQuorum(): boolean {
    return this.term.hasQuorum === true;
  }

  get leads(): boolean {
    return this.members.active[0] === memberKey(this.self);
  }

  get excludedMembers(): readonly MemberKey[] {
    return this.members.silence.excludedMembers;
  }

  /** A timeout for a peer, or for the disks, may be running. */
  get isWaiting(): boolean {
    return (
      !this.isSynchronised ||
      this.answered < this.sequence ||
      this.term.state.name === 'storing' ||
      this.members.all.length < this.disks.attendance.size ||
      this.awaitedMembers().length > 0
    );
  }

  private get isExcluded(): boolean {
    return this.members.silence.excludes(this.self);
  }

  private noteEstablishment(): void {
    const { wasEstablished } = this;
    this.wasEstablished = this.isEstablished;
    if (wasEstablished || !this.isEstablished) return;
    this.custody.established(this.term.number, this.members.activeNodes, this.heirs);
    this.storeCustodians();
    this.effects.push({ kind: 'established' });
  }

  private storeCustodians(): void {
    const custodians = this.custody.stored;
    const text = JSON.stringify(custodians);
    if (custodians && text !== this.storedCustodians) this.effects.push({ kind: 'custodians', custodians });
    this.storedCustodians = text;
  }

  private noteAttempt(): void {
    if (this.isSynchronised) this.custody.adopt(this.reports.splice(0), this.isGivenUp);
    this.custody.attempt(this.members.activeNodes, this.heirs);
    this.storeCustodians();
  }

  private send(message: ReplicaMessage<Update>): void {
    this.effects.push({ kind: 'send', message });
  }

  private handleEvent(event: ReplicationEvent<Update>): void {
    switch (event.kind) {
      case 'submit':
        this.submitted.push(event.update);
        this.submit();
        return;
      case 'changed':
        this.changeMembers(event.members, event.joined);
        return;
      case 'presence':
        this.presence = { quorate: event.quorate, nodes: event.nodes };
        this.announceQuorum();
        return;
      case 'tick':
        this.tick();
        return;
      case 'leave':
        this.leave(event.voters);
        return;
      case 'fencing':
        this.custody.noteFencing(event.state);
        this.commit();
        return;
      case 'received':
        this.receive(event);
        return;
      case 'described':
        this.sendDescription(event.state);
        return;
      case 'captured':
        this.send({ kind: 'document', sequence: event.sequence, document: event.document });
        return;
      case 'stored':
        this.send({ kind: 'stored', sequence: event.sequence });
        return;
      case 'configured':
        this.disks.configuredNodes = event.nodes.length;
        this.custody.configured = event.nodes;
        this.commit();
    }
  }

  private receive(delivery: Delivery<Update>): void {
    const { message, from } = delivery;
    const { winner } = this.round;
    if (!winner && memberKey(from) === memberKey(this.self)) {
      if (message.kind === 'state') this.isReporting = false;
      if (message.kind === 'update') this.returned.push(message.update);
    }
    if (message.kind !== 'responsive' && this.members.silence.excludes(from)) return;
    switch (message.kind) {
      case 'state':
        this.round.report(memberKey(from), message.state);
        this.finishRound();
        return;
      case 'silent':
        if (message.group === this.members.groupKey) this.exclude(message.members);
        return;
      case 'responsive':
        this.readmit();
        return;
      case 'leaving':
        this.noteLeaving(memberKey(from), message.voters);
        return;
      default:
        if (winner) this.receiveInTerm(delivery, winner);
    }
  }

  private leave(voters: readonly number[] | undefined): void {
    const hasPeers = this.members.all.length > 1;
    this.custody.leave(hasPeers);
    this.storeCustodians();
    // During a round, the protocol version of a joining member may be unknown.
    this.isLeaving = voters !== undefined && hasPeers && this.isSynchronised;
    this.send(this.isLeaving ? { kind: 'leaving', voters } : { kind: 'leaving' });
  }

  private noteLeaving(member: MemberKey, voters: readonly number[] | undefined): void {
    const { active } = this.members;
    const { winner } = this.round;
    this.disks.noteLeaving(member);
    if (member === memberKey(this.self)) this.isLeaving = false;
    if (!winner) return;
    this.handover.noteLeaving(member, voters);
    if (!this.heirs && winner.holders.size === active.length && this.handover.heirsOf(active))
      this.beginTerm(this.term.number + 1, this.sequence + 1);
  }

  /** @returns the time of the update's acceptance, if that is in force */
  private noteAcceptance(update: Update): number | undefined {
    const acceptance = this.acceptanceOf(update);
    if (!acceptance || !this.term.conditions.quorate) return undefined;
    if (!this.custody.accept(acceptance, this.members.activeNodes)) return undefined;
    this.storeCustodians();
    return acceptance.time;
  }

  private receiveInTerm({ message, from }: Delivery<Update>, winner: Winner): void {
    switch (message.kind) {
      case 'update':
        this.perform({
          update: message.update,
          from,
          ...this.term.conditions,
          acceptedAt: this.noteAcceptance(message.update),
        });
        return;
      case 'presence':
        if (message.term === this.term.number) this.handleAnnouncement(message);
        return;
      case 'established':
      case 'unstored':
        this.term.receive(message);
        return;
      case 'document':
        this.receiveDocument(message.document, message.sequence, from);
        return;
      case 'installed':
        this.round.installed(memberKey(from), message.sequence);
        return;
      case 'audit':
        if (this.isSynchronised) this.describe(this.sequence);
        return;
      case 'digest':
        if (message.sequence >= winner.sequence) this.compareDigest(message);
        return;
      case 'stored':
        if (message.sequence < winner.sequence) return;
        this.disks.noteStored(memberKey(from), message.sequence);
        this.commit();
    }
  }

  private compareDigest(report: Digest): void {
    if (!this.audit.diverges(report)) return;
    this.effects.push({ kind: 'diverged', sequence: report.sequence });
    this.beginRound();
  }

  private tick(): void {
    const { term, members } = this;
    const holders = this.round.winner?.holders.size ?? 0;
    this.disks.attendance.tick();
    if (this.audit.tick(this.sequence) && this.leads && holders > 1) this.send({ kind: 'audit' });
    this.commit();
    const awaited = this.awaitedMembers().filter((key) => key !== memberKey(this.self));
    if (awaited.length === 0 && holders === members.all.length) members.silence.resetTimeout();
    if (members.silence.tick(awaited)) {
      this.effects.push({ kind: 'timed-out', members: awaited });
      this.send({ kind: 'silent', members: awaited, group: members.groupKey });
    }
    term.tick(this.awaitsDaemons);
    if (term.haveDisksTimedOut) this.send(term.report('unstored'));
  }

  /** The members from which a state report, the CIB or a quorum announcement is outstanding. */
  private awaitedMembers(): readonly MemberKey[] {
    const { state } = this.round;
    const { active } = this.members;
    switch (state.name) {
      case 'starting':
        return [];
      case 'comparing':
        // Until this replica's own report is delivered, the cluster layer may be the cause of the delay.
        return this.isReporting || this.isExcluded ? [] : active.filter((key) => !state.reports.has(key));
      case 'receiving':
        return this.round.awaitedSenders;
      case 'synchronised':
        return this.term.hasQuorum === this.presence.quorate ? [] : active.slice(0, 1);
    }
  }

  private changeMembers(members: readonly GroupMember[], joined: readonly GroupMember[]): void {
    const isInDoubt = this.merges.change(this.members.all, joined);
    if (isInDoubt && this.round.state.name === 'comparing') this.reportUncertain(this.returned.splice(0));
    // A node that was paused sees the others leave and return in one change.
    if (members.length - joined.length < this.quorateMembers) this.quorateMembers = 0;
    this.members.change(members, joined);
    // An excluded member's disk is still required, so that acknowledged changes remain just as durable.
    this.disks.attendance.setDaemons(members.map(({ node }) => node));
    this.regroup(joined.length);
  }

  private exclude(silent: readonly MemberKey[]): void {
    this.members.exclude(silent);
    if (silent.includes(memberKey(this.self))) {
      this.endTerm();
      this.quorateMembers = 0;
      this.round.exclude();
      this.send({ kind: 'responsive' });
    }
    this.regroup(0);
  }

  private readmit(): void {
    const returning = this.members.readmit();
    if (returning > 0) this.regroup(returning);
  }

  /** The active members have changed. A new term begins at once if they all hold the CIB, and otherwise after a round. */
  private regroup(joined: number): void {
    const { round } = this;
    const { active } = this.members;
    if (this.isExcluded) return;
    const stopped = this.disks.regroup(active, round.regroup(active, joined));
    if (this.isSynchronised) for (const node of stopped) this.custody.peerLeft(node);
    if (joined > 0) this.beginRound();
    else if (round.state.name === 'comparing') this.finishRound();
    else if (round.winner?.holders.size === active.length) this.beginTerm(this.term.number + 1, this.sequence + 1);
    // The holder that was to send the CIB may have left.
    else this.beginRound();
  }

  private beginRound(): void {
    this.endTerm();
    if (this.isReporting) return;
    this.isReporting = true;
    this.describe('round');
  }

  private describe(purpose: number | 'round'): void {
    this.descriptions.push(purpose);
    this.effects.push({ kind: 'describe' });
  }

  private sendDescription(description: Description): void {
    const purpose = this.descriptions.shift();
    const { round, term, establishedTerm } = this;
    const hadQuorum = this.quorateMembers > 0;
    const { companions } = round;
    const { custodians, isWitness } = this.custody;
    const state = { ...description, companions, term: term.number, establishedTerm, hadQuorum, custodians, isWitness };
    if (typeof purpose === 'number') this.send({ kind: 'digest', sequence: purpose, digest: description.digest });
    else this.send({ kind: 'state', state });
  }

  /** All members get the last report at the same place in the message order, and choose the same winner. */
  private finishRound(): void {
    const { active } = this.members;
    const result = this.isExcluded ? undefined : this.round.choose(active);
    if (!result) return;
    const { sequence, holders, sender, statusSender } = result.winner;
    const self = memberKey(this.self);
    this.merges.finishRound();
    this.disks.reset();
    this.reports = [...result.reports];
    this.isGivenUp = result.isGivenUp;
    if (result.withoutSecrets) this.effects.push({ kind: 'discard-secrets', files: result.withoutSecrets });
    this.beginTerm(result.lastTerm + 1, sequence);
    if (!this.isSynchronised) this.reportDoubtful();
    if (result.isConfirmed && (this.isSynchronised || sender === self)) this.effects.push({ kind: 'confirmed' });
    if ((sender === self || statusSender === self) && holders.size < active.length)
      this.effects.push({ kind: 'capture', sequence });
    this.submit();
  }

  private receiveDocument(document: ReplicaDocument, sequence: number, from: GroupMember): void {
    const received = this.round.receive(memberKey(from), sequence, document);
    if (!received) return;
    const backlog = this.round.install();
    this.sequence = sequence;
    this.effects.push({ kind: 'install', ...received, sequence, term: this.term.number });
    this.noteAttempt();
    this.send({ kind: 'installed', sequence });
    for (const change of backlog) this.perform(change);
    this.submit();
  }

  private beginTerm(number: number, sequence: number): void {
    this.term = new Term(number, sequence);
    this.heirs = this.handover.heirsOf(this.members.active);
    this.announceQuorum();
    this.noteAttempt();
    // An unsynchronised replica writes the term to its journal later, when it installs the CIB.
    if (!this.isSynchronised) return;
    this.sequence = sequence;
    this.effects.push({ kind: 'begin', sequence, term: number });
  }

  /** Until a round has finished, only the term's number is kept. */
  private endTerm(): void {
    this.reportUncertain(this.round.begin());
    this.term = new Term(this.term.number, this.term.firstSequence);
    this.audit.reset();
    this.handover.reset();
    this.heirs = undefined;
  }

  private announceQuorum(): void {
    if (this.leads && this.round.winner) this.send({ kind: 'presence', term: this.term.number, ...this.presence });
  }

  private handleAnnouncement({ quorate, nodes }: Presence): void {
    if (!quorate && this.term.state.name !== 'inquorate') this.reportDoubtful();
    if (!quorate) this.quorateMembers = 0;
    this.term.announce(quorate);
    this.disks.attendance.setNodes(nodes);
    this.commit();
  }

  private submit(): void {
    if (!this.isSynchronised) return;
    for (const update of [...this.returned.splice(0), ...this.submitted.splice(0)])
      this.send({ kind: 'update', update });
  }

  private perform(change: Change<Update>): void {
    const { state } = this.round;
    if (state.name === 'receiving') {
      state.backlog.push(change);
      return;
    }
    this.effects.push({ kind: 'perform', ...change, sequence: ++this.sequence });
  }

  /**
   * After a restart of all daemons a majority is not enough: the daemon that stopped last may have acknowledged changes
   * alone. A daemon that has been in an established term already has those changes.
   */
  private get awaitsDaemons(): boolean {
    const { disks } = this;
    return this.members.all.length < (this.establishedTerm === 0 ? disks.attendance.size : disks.count);
  }

  /** Commit the changes that the required disks have stored. The term is established once its first entry is stored. */
  private commit(): void {
    if (!this.isSynchronised || this.term.state.name === 'unannounced') return;
    const isContested = this.object();
    const sequence = this.disks.storedBy(this.members.active);
    if (sequence > this.answered) {
      this.answered = sequence;
      this.effects.push({ kind: 'committed', sequence });
    }
    const report = this.awaitsDaemons || isContested ? undefined : this.term.stored(sequence);
    if (report) this.send(report);
  }

  /** Lets changes proceed as provisional ones while another partition could hold or acknowledge later ones. */
  private object(): boolean {
    const { term } = this;
    if (!term.hasQuorum || term.conditions.established || this.awaitsDaemons) return false;
    const objection = this.custody.objection(this.members.activeNodes);
    if (objection && term.object(objection)) {
      this.effects.push({ kind: 'contested', sequence: this.sequence, ...objection });
      this.send(term.report('unstored'));
    }
    return objection !== undefined;
  }

  /** The changes that are performed but not committed may be undone by another partition. */
  private reportDoubtful(): void {
    if (this.answered >= this.sequence) return;
    this.answered = this.sequence;
    this.effects.push({ kind: 'doubtful', sequence: this.sequence });
  }

  private reportUncertain(updates: readonly Update[]): void {
    for (const update of updates) this.effects.push({ kind: 'uncertain', update });
  }
}
