import type { ProvisionalChanges } from '../../cib/document/provisional.js';
import { CibError } from '../../cib/result/error.js';
import { parseXml } from '../../cib/xml/parse.js';
import { RequestReader, writeRequest } from '../../lib/clients/cib/protocol.js';
import { aloneMembership } from '../../lib/clients/membership/alone.js';
import { DeliveryClock } from '../../lib/clients/membership/delivery-clock.js';
import {
  type GroupMember,
  type Member,
  type MemberKey,
  type Membership,
  type MembershipView,
  memberKey,
} from '../../lib/clients/membership/membership.js';
import { type Agreement, MessageGroup } from '../../lib/clients/membership/messages.js';
import type { Log } from '../../lib/os/logging/log.js';
import { CAPABILITY_MARKS, OWN_PROTOCOL } from '../../lib/os/previous-release.js';
import { STORE_TIMEOUT_TICKS } from './acknowledgements.js';
import {
  type DocumentState,
  type Entry,
  type Job,
  NO_CLIENT,
  type OpenOrdering,
  type Ordered,
  type Ordering,
  type Peers,
  type Replicas,
  TICK_MS,
} from './ordering.js';
import type { FencingState } from './replication/custody.js';
import type { ReplicationEffect, ReplicationEvent } from './replication/events.js';
import type { Presence, ReplicaDocument, ReplicaMessage } from './replication/message.js';
import { Replication } from './replication/replication.js';
import { majorityVoters } from './voters.js';
import { CIB_PROTOCOL, type Update } from './wire.js';

/**
 * Orders changes in a cluster: each is multicast to the process group, and performed when it is delivered.
 * @param pid of this process, as the group knows it
 * @param onJoinFailed is called if the group cannot be joined: no change would ever be performed
 */
export const clusterOrdering =
  (
    membership: Membership,
    pid: number,
    log: Log,
    onJoinFailed: () => void,
    agreed: (agreement: Agreement) => void = () => {},
  ): OpenOrdering =>
  (sequence, term, emit, custodians) => {
    const self = { node: membership.self.id, pid };
    const replication = new Replication<Update>(self, sequence, term, custodians, ({ acceptance }) => acceptance);
    return new ClusterOrdering(membership, self, log, onJoinFailed, agreed, replication, emit);
  };

/**
 * Orders changes for a daemon without a cluster layer. It stays in the term that it has stored: its directory may be a
 * stopped node's, whose changes would outrank the cluster's if they had a later term. For the same reason, it leaves the
 * custodians alone.
 */
export const aloneOrdering =
  (self: Member, pid: number, log: Log): OpenOrdering =>
  (sequence, term, emit) =>
    clusterOrdering(aloneMembership(self, pid), pid, log, () => {})(sequence, term - 1, (ordered) => {
      if (ordered.kind !== 'entry' || ordered.entry.kind !== 'custodians') emit(ordered);
    });

type PerformEffect = Extract<ReplicationEffect<Update>, { kind: 'perform' }>;

/** The driver of the `Replication` state machine. */
class ClusterOrdering implements Ordering {
  /** The updates that were sent while a member had the previous release. */
  private readonly ofPreviousRelease = new WeakSet<Update>();
  /** Changes from local clients that await delivery, by update number. */
  private readonly localJobs = new Map<number, Job>();
  private members: readonly GroupMember[] = [];
  private configured: readonly Member[] = [];
  private lastNumber = 0;
  private shouldRetryNodeCount = false;
  private ticks = 0;
  /** While the daemon stops: ends its wait once the condition holds. */
  private stopping: { readonly isOver: () => boolean; readonly end: () => void } | undefined;
  private readonly delivery = new DeliveryClock();
  private readonly group = new MessageGroup(CIB_PROTOCOL);

  constructor(
    private readonly membership: Membership,
    private readonly self: GroupMember,
    private readonly log: Log,
    private readonly onJoinFailed: () => void,
    private readonly agreed: (agreement: Agreement) => void,
    private readonly replication: Replication<Update>,
    private readonly emit: (ordered: Ordered) => void,
  ) {
    const onView = (view: MembershipView) => {
      this.step({ kind: 'presence', ...presenceOf(view) });
      void this.countNodes();
    };
    membership.onView(onView);
    onView(membership.view);
    this.join();
  }

  get node(): string {
    return this.membership.self.name;
  }

  hasReplica(node: string): boolean {
    const id = this.membership.view.members.find(({ name }) => name === node)?.id;
    return this.members.some((member) => member.node === id);
  }

  get leads(): boolean {
    return this.replication.leads;
  }

  get isStalled(): boolean {
    return this.delivery.isStalled;
  }

  get peers(): Peers | undefined {
    const { membership, replication } = this;
    if (!replication.isSynchronised) return undefined;
    const present = membership.view.members.map(({ name }) => name);
    const silent = this.namesOf(replication.excludedMembers).filter((name) => present.includes(name));
    return { self: membership.self.name, present, silent };
  }

  get replicas(): Replicas | undefined {
    const { replication, configured } = this;
    if (!replication.isSynchronised || configured.length === 0) return undefined;
    const active = this.members.filter((member) => !replication.excludedMembers.includes(memberKey(member)));
    const absent = configured.filter(({ id }) => !active.some(({ node }) => node === id));
    return { present: this.namesOf(active.map(memberKey)), absent: absent.map(({ name }) => name) };
  }

  private namesOf(members: readonly MemberKey[]): string[] {
    const nameOf = (node: number) => this.membership.view.members.find(({ id }) => id === node)?.name ?? `${node}`;
    return members.map((member) => nameOf(Number.parseInt(member, 10)));
  }

  tick(): void {
    if (this.shouldRetryNodeCount) void this.countNodes();
    this.delivery.advance(++this.ticks * TICK_MS);
    if (this.delivery.needsEcho(this.replication.isWaiting)) this.group.echo();
    if (!this.isStalled) this.step({ kind: 'tick' });
    this.checkStopping();
  }

  noteFencing(state: FencingState): void {
    this.step({ kind: 'fencing', state });
  }

  get hasObjection(): boolean {
    return this.replication.hasObjection;
  }

  get provisional(): ProvisionalChanges | undefined {
    const { absent = [], isFenceable = false } = this.replication.contest ?? {};
    return absent.length > 0 ? { absent: this.configuredNames(absent), isFenceable } : undefined;
  }

  private configuredNames(nodes: readonly number[]): string[] {
    return nodes.map((node) => this.configured.find(({ id }) => id === node)?.name ?? `${node}`);
  }

  get isEstablished(): boolean {
    return this.replication.isEstablished;
  }

  get postponesChanges(): boolean {
    return this.replication.postponesChanges;
  }

  get undelivered(): readonly Job[] {
    return [...this.localJobs.values()];
  }

  get hasQuorum(): boolean {
    return this.replication.hasQuorum;
  }

  get acceptedAt(): number | undefined {
    return this.replication.acceptance?.time;
  }

  async leave(): Promise<void> {
    const deadline = this.ticks + STORE_TIMEOUT_TICKS;
    const until = (isDone: () => boolean): Promise<undefined> =>
      new Promise((resolve) => {
        this.stopping = { isOver: () => isDone() || this.ticks >= deadline, end: () => resolve(undefined) };
        this.checkStopping();
      });
    const voters = await Promise.race([majorityVoters(this.membership).catch(() => undefined), until(() => false)]);
    this.step({ kind: 'leave', voters });
    await until(() => !this.replication.isHandingOver);
  }

  private checkStopping(): void {
    if (this.stopping?.isOver()) this.stopping.end();
  }

  submit(job: Job): void {
    const { request, now, accepts } = job;
    const number = ++this.lastNumber;
    this.localJobs.set(number, job);
    const { origin } = request;
    const update = { number, now, request: writeRequest(request), ...(origin && { origin }) };
    const acceptance = accepts === undefined ? undefined : { time: accepts, nodes: this.replication.activeNodes };
    this.step({ kind: 'submit', update: acceptance ? { ...update, acceptance } : update });
  }

  stored(sequence: number): void {
    this.step({ kind: 'stored', sequence });
  }

  described(state: DocumentState): void {
    this.step({ kind: 'described', state });
  }

  captured(sequence: number, document: ReplicaDocument): void {
    this.step({ kind: 'captured', sequence, document });
  }

  private join(): void {
    // The group may deliver events before the join's promise resolves.
    const joining: Promise<void> = this.group.join(this.membership, this.log, {
      changed: (members, joined) => {
        this.members = members;
        void joining.then(() => this.step({ kind: 'changed', members, joined }));
      },
      received: (message, from, version) => {
        if (message.kind === 'update' && version < OWN_PROTOCOL) this.ofPreviousRelease.add(message.update);
        void joining.then(() => this.step({ kind: 'received', message, from }));
      },
      agreed: this.agreed,
      echoed: () => this.delivery.echoed(),
    });
    joining.catch((error: Error) => {
      this.log('error', `Could not join the CIB process group: ${error.message}`);
      this.onJoinFailed();
    });
  }

  private async countNodes(): Promise<void> {
    this.shouldRetryNodeCount = false;
    const nodes = await this.membership.nodes().catch((error: Error) => {
      this.log('warning', `Could not read the node list (will retry): ${error.message}`);
      this.shouldRetryNodeCount = true;
    });
    if (!nodes) return;
    this.configured = nodes;
    this.step({ kind: 'configured', nodes: nodes.map(({ id }) => id) });
  }

  private step(event: ReplicationEvent<Update>): void {
    for (const effect of this.replication.step(event)) this.execute(effect);
    this.checkStopping();
  }

  /** Members can differ in whether they know an acceptance, so the sender decides for all. */
  private withAcceptance(message: ReplicaMessage<Update>): ReplicaMessage<Update> {
    if (message.kind !== 'update') return message;
    const { update } = message;
    const job = this.localJobs.get(update.number);
    const acceptance = job?.accepts === undefined ? this.replication.acceptance : update.acceptance;
    return { ...message, update: { ...update, acceptance, ...CAPABILITY_MARKS.update } };
  }

  private execute(effect: ReplicationEffect<Update>): void {
    switch (effect.kind) {
      case 'send':
        this.group.send(this.withAcceptance(effect.message));
        return;
      case 'diverged':
        this.log('error', `The CIB differs between nodes after change ${effect.sequence}; resynchronising`);
        return;
      case 'timed-out':
        for (const name of this.namesOf(effect.members))
          this.log('warning', `The CIB manager on ${name} does not respond; continuing without it`);
        return;
      case 'perform':
        this.emit({ kind: 'entry', entry: this.entryOf(effect) });
        return;
      case 'uncertain': {
        const job = this.removeLocalJob(effect.update);
        if (job) this.emit({ kind: 'uncertain', job });
        return;
      }
      case 'contested': {
        const absent = this.configuredNames(effect.absent);
        const until = effect.isFenceable ? 'is fenced' : 'returns';
        this.log('notice', `Changes of the configuration are provisional until ${absent.join(', ')} ${until}`);
        this.emit({ ...effect, absent });
        return;
      }
      case 'established':
      case 'committed':
      case 'doubtful':
        this.emit(effect);
        return;
      default:
        this.emit({ kind: 'entry', entry: effect });
    }
  }

  private entryOf({ kind: _, update, from, ...conditions }: PerformEffect): Entry {
    const isOwn = from.node === this.self.node && from.pid === this.self.pid;
    const job = (isOwn && this.removeLocalJob(update)) || readUpdate(update, this.log);
    return { kind: 'request', job, hasPreviousRelease: this.ofPreviousRelease.has(update), ...conditions };
  }

  private removeLocalJob({ number }: Update): Job | undefined {
    const job = this.localJobs.get(number);
    this.localJobs.delete(number);
    return job;
  }
}

const presenceOf = ({ quorate, members }: MembershipView): Presence => ({
  quorate,
  nodes: members.map(({ id }) => id),
});

/** Parse a change from another node. An invalid one becomes a no-op on every node. */
function readUpdate({ now, origin, request: text }: Update, log: Log): Job {
  const job = { client: NO_CLIENT, id: 0, now };
  try {
    const { origin: _, ...request } = new RequestReader(parseXml, origin ?? { user: 'root', client: '' }).read(text);
    return { ...job, request: origin ? { ...request, origin } : request };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    log('error', `Received an invalid CIB change from a peer: ${error.message}`);
    return { ...job, request: { operation: 'noop' } };
  }
}
