import assert from 'node:assert/strict';
import type { Request } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { Membership } from '../../daemon/clients/membership/membership.js';
import { Disk } from '../daemon/cib/disk.js';
import { EmbeddedCluster } from './embedded.js';
import { Host } from './host.js';
import { MembershipTwin } from './membership.js';
import { Network } from './network.js';
import { Random } from './random.js';
import { type SimulatedCib, startCib } from './replicated-cib.js';
import { Timeline } from './timeline.js';

const NODES = [1, 2, 3].map((id) => ({ id, name: `node${id}` }));
const START = `<cib crm_feature_set="3.20.5" validate-with="none" admin_epoch="0" epoch="1" num_updates="0">
  <configuration><crm_config/><nodes/><resources/><constraints/></configuration>
  <status/>
</cib>`;

const setting = (number: number): Request => ({
  operation: 'create',
  section: 'crm_config',
  input: parseXml(`<cluster_property_set id="set-${number}"/>`),
});

/** The engines below the daemons. */
interface Engines {
  start(id: number, host: Host): void;
  stop(id: number): void;
  connect(id: number, pid: number): Promise<Membership>;
  /** From now on this node reaches no other. */
  isolate(id: number): void;
  heal(): void;
  /** A partition that only this node sees, if the engine has those. */
  stray?(id: number): void;
}

/** In the place of a real Corosync: quick, and as free as the contract allows. */
function twin(timeline: Timeline, random: Random): Engines {
  const membership = new MembershipTwin(timeline, random, NODES);
  return {
    start: (id, host) => membership.start(id, host),
    stop: (id) => membership.stop(id),
    connect: async (id, pid) => membership.connect(id, pid),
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
    connect: (id, pid) => cluster.connect(id, pid),
    isolate: (id) => network.split([[id], NODES.map((node) => node.id).filter((other) => other !== id)]),
    heal: () => network.heal(),
  };
}

/** A machine that runs; its daemon takes a while to start. */
interface Running {
  readonly host: Host;
  cib?: SimulatedCib;
}

/** Three nodes whose CIB is changed while machines crash or hang, disks fill up, clocks jump and the network comes apart. */
export class CibStory {
  private readonly timeline = new Timeline();
  private readonly random: Random;
  private readonly engines: Engines;
  private readonly disks = new Map<number, Disk>();
  /** How many operations of a disk fail, of one. */
  private readonly full = new Map<number, number>();
  private readonly running = new Map<number, Running>();
  private readonly acknowledged: number[] = [];
  private readonly repeated: number[] = [];
  private readonly log: string[] = [];
  private pid = 100;
  private changes = 0;

  constructor(seed: number) {
    this.random = new Random(seed);
    this.engines = this.random.pick([twin, embedded])(this.timeline, this.random);
    for (const { id } of NODES) {
      const disk = new Disk();
      disk.put('/var/lib/pacemaker/cib/cib.xml', START);
      this.disks.set(id, disk);
    }
  }

  private start(id: number): void {
    const host = new Host(this.timeline);
    const running: Running = { host };
    this.running.set(id, running);
    this.engines.start(id, host);
    const pid = ++this.pid;
    const failure = () => (this.random.chance(this.full.get(id) ?? 0) ? 'ENOSPC' : undefined);
    const log = (text: string) => this.log.push(`${this.timeline.now.toFixed(0)} node${id} ${text}`);
    const disk = this.disks.get(id) as Disk;
    this.full.delete(id);
    const starting = this.engines
      .connect(id, pid)
      .then((membership) => startCib(host, this.random, disk, `boot-${pid}`, membership, pid, log, failure));
    starting.then(
      (cib) => {
        running.cib = cib;
      },
      // Its disk has become full meanwhile: somebody will start it again.
      () => this.crash(id),
    );
  }

  private crash(id: number): void {
    this.running.get(id)?.host.crash();
    this.running.delete(id);
    this.engines.stop(id);
    this.disks.set(
      id,
      (this.disks.get(id) as Disk).cut(() => this.random.next()),
    );
  }

  private change(id: number): void {
    const number = ++this.changes;
    void this.running
      .get(id)
      ?.cib?.ask(setting(number))
      .then((answer) => {
        if (!(answer instanceof Error)) this.acknowledged.push(number);
        else if (answer instanceof CibError && answer.code === 'EEXIST') this.repeated.push(number);
      });
  }

  private disturb(id: number): void {
    const host = this.running.get(id)?.host;
    const what = this.random.next();
    if (what < 0.56) this.change(id);
    else if (what < 0.6) this.engines.stray?.(id);
    else if (what < 0.68) host ? this.crash(id) : this.start(id);
    else if (what < 0.73) this.full.set(id, this.random.pick([0.1, 0.5, 1]));
    else if (what < 0.78) this.full.clear();
    else if (what < 0.85) this.engines.isolate(id);
    else if (what < 0.92) this.engines.heal();
    else if (what < 0.94) host?.shiftClock(this.random.between(-1e7, 1e7));
    else {
      host?.freeze();
      this.timeline.after(this.random.between(1, 4000), () => host?.thaw());
    }
  }

  async play(minutes: number): Promise<void> {
    for (const { id } of NODES) this.start(id);
    await this.timeline.play(3000);
    while (this.timeline.now < minutes * 60_000) {
      this.disturb(this.random.pick(NODES).id);
      await this.timeline.play(this.random.chance(0.6) ? this.random.between(0, 5) : this.random.between(0, 2000));
    }
    this.full.clear();
    this.engines.heal();
    for (const { host } of this.running.values()) host.thaw();
    for (const { id } of NODES) if (!this.running.has(id)) this.start(id);
    await this.timeline.play(10_000);
    const before = this.acknowledged.length;
    for (const { id } of NODES) this.change(id);
    await this.timeline.play(1000);
    assert.equal(this.acknowledged.length, before + NODES.length, 'changes can be made again');
  }

  async check(): Promise<void> {
    assert.equal(this.running.size, NODES.length, 'all run');
    const texts: string[] = [];
    for (const { cib } of this.running.values()) {
      void cib
        ?.ask({ operation: 'query' })
        .then((answer) => texts.push(answer instanceof Error ? answer.message : answer.text));
    }
    await this.timeline.play(100);
    assert.equal(texts.length, NODES.length, 'all answer');
    for (const text of texts) assert.equal(text, texts[0], 'all hold the same CIB');
    const lost = this.acknowledged.filter((number) => !texts[0]?.includes(`"set-${number}"`));
    assert.deepEqual(lost, [], 'no acknowledged change is lost');
    assert.deepEqual(this.repeated, [], 'no change is applied twice');
  }

  get told(): string {
    return this.log.join('\n');
  }
}
