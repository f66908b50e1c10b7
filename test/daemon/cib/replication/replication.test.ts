import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import t from 'tap';
import type { Version } from '../../../../cib/operations/request.js';
import type { ReplicationEffect, ReplicationEvent } from '../../../../daemon/cib/replication/events.js';
import type { ReplicaMessage } from '../../../../daemon/cib/replication/message.js';
import { Replication } from '../../../../daemon/cib/replication/replication.js';
import type { Group, Member, Membership, MembershipView } from '../../../../lib/clients/membership/membership.js';
import { Host } from '../../../simulator/host.js';
import { FakeMembership } from '../../../simulator/membership.js';
import { Random } from '../../../simulator/random.js';
import { FIRST_SEED } from '../../../simulator/seeds.js';
import { Timeline } from '../../../simulator/timeline.js';
import { PLAIN_REPORT } from './report.js';

const SEEDS = Number(process.env['SEEDS'] ?? 200);
const FIRST = FIRST_SEED;
const STEPS = Number(process.env['STEPS'] ?? 60);

/** A document that is the list of its changes. */
interface Document {
  readonly version: Version;
  readonly changes: readonly string[];
  /** As the status of a cluster: changed without quorum, too, and nobody waits until it is on disk. */
  readonly status: readonly string[];
  /** In which term the configuration was last changed. */
  readonly term: number;
}

/** What is on a node's disk, and outlives its daemon. */
interface Disk {
  document: Document;
  sequence: number;
  term: number;
  isFull: boolean;
}

const EMPTY: Disk = {
  document: { version: { adminEpoch: 0, epoch: 0, numUpdates: 0 }, changes: [], status: [], term: 0 },
  sequence: 0,
  term: 0,
  isFull: false,
};

/** Milliseconds after which nobody hangs any more, and all have found each other. */
const QUIET = 5000;
/** Most milliseconds that a daemon comes after its node's engine. */
const LATE = 8000;

/** Changes whose names begin with it are of the status. */
const STATUS = 's';

type Performance = Extract<ReplicationEffect<string>, { kind: 'perform' }>;

/** A daemon that keeps such a document, and tells when a change of its own is safe. */
class Replica {
  readonly core: Replication<string>;
  document: Document;
  readonly acknowledged: string[] = [];
  private group: Group | undefined;
  private readonly waiting: { readonly sequence: number; readonly update: string }[] = [];
  private sequence: number;
  private term: number;
  private flushing = false;
  private isKilled = false;

  constructor(
    readonly host: Host,
    private readonly disk: Disk,
    readonly membership: Membership,
    private readonly random: Random,
    private readonly pid: number,
    nodes: number,
  ) {
    this.document = disk.document;
    this.sequence = disk.sequence;
    this.term = disk.term;
    this.core = new Replication({ node: membership.self.id, pid }, disk.sequence, disk.term);
    this.step({ kind: 'configured', nodes: Array.from({ length: nodes }, (_, index) => index + 1) });
    const look = ({ quorate, members }: MembershipView) =>
      this.step({ kind: 'presence', quorate, nodes: members.map(({ id }) => id) });
    membership.onView(look);
    look(membership.view);
    const tick = () => {
      this.step({ kind: 'tick' });
      host.after(1000, tick);
    };
    host.after(1000, tick);
    void membership
      .join('cib', {
        changed: (members, joined) => this.step({ kind: 'changed', members, joined }),
        received: (message, from) =>
          this.step({ kind: 'received', message: JSON.parse(message.toString()) as ReplicaMessage<string>, from }),
      })
      .then((group) => {
        this.group = group;
      });
  }

  submit(update: string): void {
    this.step({ kind: 'submit', update });
  }

  /** The process ends, not the machine. */
  kill(): void {
    this.isKilled = true;
    this.membership.close();
  }

  private step(event: ReplicationEvent<string>): void {
    if (this.isKilled) return;
    for (const effect of this.core.step(event)) this.execute(effect);
  }

  private execute(effect: ReplicationEffect<string>): void {
    switch (effect.kind) {
      case 'send':
        this.group?.send(Buffer.from(JSON.stringify(effect.message)));
        return;
      case 'perform':
        this.perform(effect);
        return;
      case 'describe': {
        const { version, changes, status, term: configurationTerm } = this.document;
        const digest = createHash('md5')
          .update(JSON.stringify([changes, status]))
          .digest('hex');
        const state = {
          ...PLAIN_REPORT,
          version,
          digest,
          sequence: this.sequence,
          configurationTerm,
          quorateEpoch: version.epoch,
        };
        this.host.after(0, () => this.step({ kind: 'described', state }));
        return;
      }
      case 'capture': {
        const document = { text: JSON.stringify(this.document), configurationTerm: this.document.term };
        this.host.after(1, () => this.step({ kind: 'captured', sequence: effect.sequence, document }));
        return;
      }
      case 'install':
        this.term = effect.term;
        this.document = JSON.parse(effect.document.text) as Document;
        this.keep(effect.sequence);
        return;
      case 'begin':
        this.term = effect.term;
        this.keep(effect.sequence);
        return;
      case 'doubtful':
        while (this.waiting[0] && this.waiting[0].sequence <= effect.sequence) this.waiting.shift();
        return;
      case 'committed':
        while (this.waiting[0] && this.waiting[0].sequence <= effect.sequence)
          this.acknowledged.push(this.waiting.shift()!.update);
    }
  }

  private perform({ update, from, sequence, quorate, established }: Performance): void {
    const { version, changes, status } = this.document;
    const isOwn = from.node === this.membership.self.id && from.pid === this.pid;
    if (update.startsWith(STATUS)) {
      const numUpdates = version.numUpdates + 1;
      this.document = { ...this.document, version: { ...version, numUpdates }, status: [...status, update] };
    } else if (quorate && established) {
      const next = { ...version, epoch: version.epoch + 1, numUpdates: 0 };
      this.document = { version: next, changes: [...changes, update], status, term: this.term };
      if (isOwn) this.waiting.push({ sequence, update });
    } else if (quorate && isOwn) this.host.after(100, () => this.submit(update));
    this.keep(sequence);
  }

  /** Changes reach the disk later, several at once. */
  private keep(sequence: number): void {
    this.sequence = sequence;
    if (this.flushing) return;
    this.flushing = true;
    this.host.after(this.random.between(1, 20), () => {
      this.flushing = false;
      if (this.isKilled) return;
      if (this.disk.isFull) return this.keep(this.sequence);
      const { document, term } = this;
      Object.assign(this.disk, { document, term, sequence: this.sequence });
      this.step({ kind: 'stored', sequence: this.sequence });
    });
  }
}

/** A cluster to which all sorts of things happen, and what must hold whatever they are. */
class Story {
  private readonly timeline = new Timeline();
  private readonly random: Random;
  private readonly nodes: readonly Member[];
  private readonly fake: FakeMembership;
  private readonly disks: ReadonlyMap<number, Disk>;
  private readonly hosts = new Map<number, Host>();
  private readonly replicas = new Map<number, Replica>();
  /** When daemons start that do not run. */
  private readonly expected = new Map<number, number>();
  private readonly acknowledged: string[] = [];
  private pid = 100;
  private changes = 0;

  constructor(seed: number) {
    this.random = new Random(seed);
    this.nodes = [1, 2, 3, 4, 5].slice(0, 3 + this.random.below(3)).map((id) => ({ id, name: `node${id}` }));
    this.disks = new Map(this.nodes.map(({ id }) => [id, { ...EMPTY }]));
    // Where messages take longer than changes of who is there, many are delivered to others than they were meant for.
    const detection = this.random.pick([20, 500]);
    const latency = this.random.pick([2, 200]);
    this.fake = new FakeMembership(this.timeline, this.random, this.nodes, { detection, latency });
  }

  private start(id: number): void {
    const host = new Host(this.timeline);
    this.hosts.set(id, host);
    this.fake.start(id, host);
    this.expect(id);
  }

  /** A daemon comes soon, as otherwise the others go on without what only its disk has. */
  private expect(id: number): void {
    this.expected.set(id, this.timeline.now + this.random.pick([0, this.random.between(0, LATE)]));
  }

  private launchExpected(now = this.timeline.now): void {
    for (const [id, time] of this.expected) {
      if (time > now) continue;
      this.expected.delete(id);
      const disk = this.disks.get(id)!;
      disk.isFull = false;
      const membership = this.fake.connect(id, ++this.pid);
      this.replicas.set(
        id,
        new Replica(this.hosts.get(id)!, disk, membership, this.random, this.pid, this.nodes.length),
      );
    }
  }

  private crash(id: number): void {
    this.kill(id);
    this.expected.delete(id);
    this.hosts.get(id)?.crash();
    this.fake.stop(id);
    this.hosts.delete(id);
  }

  private kill(id: number): void {
    const replica = this.replicas.get(id);
    this.acknowledged.push(...(replica?.acknowledged ?? []));
    replica?.kill();
    this.replicas.delete(id);
  }

  /** Joining is all that waits for a promise. */
  private async run(milliseconds: number): Promise<void> {
    this.launchExpected();
    await Promise.resolve();
    this.timeline.run(milliseconds);
    await Promise.resolve();
  }

  async play(): Promise<void> {
    for (const { id } of this.nodes) this.start(id);
    await this.run(5000);
    for (let step = 0; step < STEPS; step++) {
      this.disturb(this.random.pick(this.nodes).id);
      if (this.random.chance(0.05)) {
        await this.run(QUIET);
        this.checkSides();
      }
      await this.run(this.random.chance(0.5) ? this.random.between(0, 5) : this.random.between(0, 1500));
    }
    this.fake.heal();
    for (const host of this.hosts.values()) host.thaw();
    for (const disk of this.disks.values()) disk.isFull = false;
    for (const { id } of this.nodes) if (!this.hosts.has(id)) this.start(id);
    this.launchExpected(Number.POSITIVE_INFINITY);
    await this.run(10_000);
  }

  private disturb(id: number): void {
    const what = this.random.next();
    const host = this.hosts.get(id);
    if (what < 0.5) this.replicas.get(id)?.submit(`c${++this.changes}`);
    else if (what < 0.6) this.replicas.get(id)?.submit(`${STATUS}${++this.changes}`);
    else if (what < 0.7) host ? this.crash(id) : this.start(id);
    else if (what < 0.75 && host) {
      this.kill(id);
      this.expect(id);
    } else if (what < 0.8) this.disks.get(id)!.isFull = this.random.chance(0.5);
    else if (what < 0.85) {
      host?.freeze();
      this.timeline.after(this.random.between(1, 2000), () => host?.thaw());
    } else if (what < 0.93) this.fake.partition(...this.split());
    else this.fake.heal();
  }

  private split(): number[][] {
    const ids = this.random.shuffle(this.nodes.map(({ id }) => id));
    const at = 1 + this.random.below(ids.length - 1);
    return [ids.slice(0, at), ids.slice(at)];
  }

  /** Once it has been quiet for a while, those who are together hold the same. */
  private checkSides(): void {
    const sides = new Map<number, Document>();
    for (const { membership, document, core } of this.replicas.values()) {
      assert.ok(core.isSynchronised, 'all are synchronised');
      const { sequence } = membership.view;
      const other = sides.get(sequence) ?? document;
      assert.deepEqual(document, other, 'those who are together hold the same document');
      sides.set(sequence, other);
    }
  }

  check(): void {
    const documents = [...this.replicas.values()].map(({ document }) => document);
    assert.equal(documents.length, this.nodes.length, 'all run');
    for (const document of documents) assert.deepEqual(document, documents[0], 'all hold the same document');
    for (const replica of this.replicas.values()) {
      assert.ok(replica.core.isSynchronised, 'all are synchronised');
      this.acknowledged.push(...replica.acknowledged);
    }
    const present = new Set(documents[0]?.changes);
    assert.deepEqual(
      this.acknowledged.filter((change) => !present.has(change)),
      [],
      'no acknowledged change is lost',
    );
  }
}

t.test('replicas converge when the faults end', async (t) => {
  for (let seed = FIRST; seed < FIRST + SEEDS; seed++) {
    const story = new Story(seed);
    try {
      await story.play();
      story.check();
    } catch (error) {
      t.fail(`SEED=${seed} SEEDS=1 tells this story: ${(error as Error).message}`);
      return;
    }
  }
  t.pass(`seeds ${FIRST} to ${FIRST + SEEDS - 1}`);
});
