import assert from 'node:assert/strict';
import type { Request } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import { Disk } from '../daemon/cib/disk.js';
import { DISK_FAULTS, DiskHealth } from './disk-health.js';
import { EmbeddedCluster } from './embedded.js';
import { Host } from './host.js';
import { FakeMembership } from './membership.js';
import { Network } from './network.js';
import { Random } from './random.js';
import { type SimulatedCib, startCib } from './replicated-cib.js';
import { Timeline } from './timeline.js';

const NODES = [1, 2, 3].map((id) => ({ id, name: `node${id}` }));
const START = `<cib crm_feature_set="3.20.5" validate-with="none" admin_epoch="0" epoch="1" num_updates="0">
  <configuration><crm_config/><nodes/><resources/><constraints/></configuration>
  <status/>
</cib>`;

/** The timeouts for a silent peer, for a peer that does not start and for the disks, one after the other. */
const ANSWER_TIMEOUT_MS = 60_000;
/** Longer than the timeout for a silent peer. */
const LONG_HANG_MS = 25_000;

const setting = (number: number): Request => ({
  operation: 'create',
  section: 'crm_config',
  input: parseXml(`<cluster_property_set id="set-${number}"/>`),
});

/** The engines below the daemons. */
interface Engines {
  start(id: number, host: Host): void;
  stop(id: number): void;
  connect(id: number, pid: number, process: Host): Promise<Membership>;
  /** From now on this node reaches no other. */
  isolate(id: number): void;
  heal(): void;
  /** A partition that only this node sees, if the engine has those. */
  stray?(id: number): void;
}

/** In the place of a real Corosync: quick, and as free as the contract allows. */
function fake(timeline: Timeline, random: Random): Engines {
  const membership = new FakeMembership(timeline, random, NODES);
  return {
    start: (id, host) => membership.start(id, host),
    stop: (id) => membership.stop(id),
    connect: async (id, pid, process) => membership.connect(id, pid, process),
    isolate: (id) =>
      membership.partition(
        [id],
        NODES.map((node) => node.id).filter((other) => other !== id),
      ),
    heal: () => membership.heal(),
    stray: (id) => membership.stray(id),
  };
}

/** The embedded engine itself, in a network that loses some datagrams. */
function embedded(timeline: Timeline, random: Random): Engines {
  const network = new Network(timeline, random);
  network.weather = { loss: 0.01, duplication: 0.01, delay: 0.2 };
  const cluster = new EmbeddedCluster(network, NODES);
  return {
    start: (id, host) => cluster.start(id, host),
    stop: (id) => cluster.stop(id),
    connect: (id, pid, process) => cluster.connect(id, pid, process),
    isolate: (id) => network.split([[id], NODES.map((node) => node.id).filter((other) => other !== id)]),
    heal: () => network.heal(),
  };
}

/** A machine that runs; its daemon takes a while to start. */
interface Running {
  /** The engine's process. */
  readonly host: Host;
  readonly daemon: Host;
  cib?: SimulatedCib;
}

/** Three nodes whose CIB is changed while machines crash or hang, disks fail, clocks jump and the network comes apart. */
export class CibStory {
  private readonly timeline = new Timeline();
  private readonly random: Random;
  private readonly engines: Engines;
  private readonly disks = new Map<number, Disk>();
  private readonly health = new Map(NODES.map(({ id }) => [id, new DiskHealth()]));
  private readonly running = new Map<number, Running>();
  private readonly acknowledged: number[] = [];
  private readonly repeated: number[] = [];
  private readonly failedStarts: string[] = [];
  private readonly log: string[] = [];
  private pid = 100;
  private changes = 0;

  constructor(seed: number) {
    this.random = new Random(seed);
    this.engines = this.random.pick([fake, embedded])(this.timeline, this.random);
    for (const { id } of NODES) {
      const disk = new Disk();
      disk.put('/var/lib/pacemaker/cib/cib.xml', START);
      this.disks.set(id, disk);
    }
  }

  private start(id: number): void {
    const host = new Host(this.timeline);
    const running: Running = { host, daemon: new Host(this.timeline) };
    this.running.set(id, running);
    this.engines.start(id, host);
    const pid = ++this.pid;
    const log = (text: string) => this.log.push(`${this.timeline.now.toFixed(0)} node${id} ${text}`);
    const disk = this.disks.get(id) as Disk;
    const { daemon } = running;
    this.engines
      .connect(id, pid, daemon)
      .then((membership) =>
        startCib(daemon, this.random, disk, `boot-${pid}`, membership, pid, log, this.health.get(id)),
      )
      .then(
        (cib) => {
          running.cib = cib;
        },
        (error: Error) => this.failedStarts.push(error.message),
      );
  }

  private crash(id: number): void {
    this.running.get(id)?.host.crash();
    this.running.get(id)?.daemon.crash();
    this.running.delete(id);
    this.engines.stop(id);
    this.disks.set(
      id,
      (this.disks.get(id) as Disk).cut(() => this.random.next()),
    );
  }

  /** @returns the number of the change, once it is answered */
  private async change(id: number): Promise<number> {
    const number = ++this.changes;
    const answer = await this.running.get(id)?.cib?.ask(setting(number));
    if (answer instanceof CibError && answer.code === 'EEXIST') this.repeated.push(number);
    else if (answer && !(answer instanceof Error)) this.acknowledged.push(number);
    return number;
  }

  private disturb(id: number): void {
    const running = this.running.get(id);
    const what = this.random.next();
    if (what < 0.56) void this.change(id);
    else if (what < 0.6) this.engines.stray?.(id);
    else if (what < 0.68) running ? this.crash(id) : this.start(id);
    else if (what < 0.73) this.health.get(id)?.set(this.random.pick(DISK_FAULTS));
    else if (what < 0.78) this.repairDisks();
    else if (what < 0.85) this.engines.isolate(id);
    else if (what < 0.92) this.engines.heal();
    else if (what < 0.94) running?.daemon.shiftClock(this.random.between(-1e7, 1e7));
    else if (running && what < 0.98) this.freeze([running.host, running.daemon], 4000);
    else if (running) this.freeze([running.daemon], LONG_HANG_MS);
  }

  private freeze(processes: readonly Host[], longest: number): void {
    for (const process of processes) process.freeze();
    this.timeline.after(this.random.between(1, longest), () => {
      for (const process of processes) process.thaw();
    });
  }

  private repairDisks(): void {
    for (const health of this.health.values()) health.set(undefined);
  }

  private async disturbFor(milliseconds: number): Promise<void> {
    for (const end = this.timeline.now + milliseconds; this.timeline.now < end; ) {
      this.disturb(this.random.pick(NODES).id);
      await this.timeline.play(this.random.chance(0.6) ? this.random.between(0, 5) : this.random.between(0, 2000));
    }
  }

  /** Everything but the disks. */
  private async repairNodes(): Promise<void> {
    this.engines.heal();
    for (const { id } of NODES) if (!this.running.has(id)) this.start(id);
    await this.timeline.play(LONG_HANG_MS);
  }

  /** Whatever the state of the disks, and although one daemon hangs, changes are answered and take effect. */
  private async checkAvailability(): Promise<void> {
    const [hung, restarted] = this.random.shuffle(NODES).map(({ id }) => id) as [number, number];
    const daemon = this.random.chance(0.5) ? this.running.get(hung)?.daemon : undefined;
    for (const health of this.health.values()) if (this.random.chance(0.3)) health.set(this.random.pick(DISK_FAULTS));
    daemon?.freeze();
    if (this.random.chance(0.7)) this.crash(restarted);
    if (!this.running.has(restarted) && this.random.chance(0.7)) this.start(restarted);
    // The others must have noticed the crash, or the change could be interrupted by it.
    await this.timeline.play(ANSWER_TIMEOUT_MS);
    const ids = [...this.running.keys()].filter((id) => !daemon || id !== hung);
    const answered: number[] = [];
    for (const id of ids) void this.change(id).then((number) => answered.push(number));
    await this.timeline.play(ANSWER_TIMEOUT_MS, () => answered.length === ids.length);
    assert.equal(answered.length, ids.length, 'every change is answered');
    await this.timeline.play(1000);
    for (const text of await this.query(ids))
      for (const number of answered) assert.ok(text.includes(`"set-${number}"`), 'every change takes effect');
    daemon?.thaw();
  }

  private async query(ids: readonly number[]): Promise<string[]> {
    const texts: string[] = [];
    for (const id of ids) {
      void this.running
        .get(id)
        ?.cib?.ask({ operation: 'query' })
        .then((answer) => texts.push(answer instanceof Error ? answer.message : answer.text));
    }
    await this.timeline.play(100);
    assert.equal(texts.length, ids.length, 'all answer');
    return texts;
  }

  async play(minutes: number): Promise<void> {
    for (const { id } of NODES) this.start(id);
    await this.timeline.play(3000);
    await this.disturbFor(minutes * 60_000);
    await this.repairNodes();
    await this.checkAvailability();
    // Changes that were made meanwhile must not displace acknowledged ones, whichever nodes meet next.
    await this.disturbFor(minutes * 30_000);
    this.repairDisks();
    await this.repairNodes();
    const before = this.acknowledged.length;
    for (const { id } of NODES) void this.change(id);
    await this.timeline.play(1000);
    assert.equal(this.acknowledged.length, before + NODES.length, 'changes can be made again');
  }

  async check(): Promise<void> {
    assert.equal(this.running.size, NODES.length, 'all run');
    assert.deepEqual(this.failedStarts, [], 'a daemon starts on any disk');
    const texts = await this.query(NODES.map(({ id }) => id));
    for (const text of texts) assert.equal(text, texts[0], 'all hold the same CIB');
    const lost = this.acknowledged.filter((number) => !texts[0]?.includes(`"set-${number}"`));
    assert.deepEqual(lost, [], 'no acknowledged change is lost');
    assert.deepEqual(this.repeated, [], 'no change is applied twice');
  }

  get told(): string {
    return this.log.join('\n');
  }
}
