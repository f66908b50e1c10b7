import assert from 'node:assert/strict';
import type { Request } from '../../cib/operations/request.js';
import { parseXml } from '../../cib/xml/parse.js';
import { Disk } from '../daemon/cib/disk.js';
import { Host } from './host.js';
import { FakeMembership } from './membership.js';
import { Random } from './random.js';
import { type Answer, type SimulatedCib, startCib } from './replicated-cib.js';
import { Timeline } from './timeline.js';

const START = `<cib crm_feature_set="3.20.5" validate-with="none" admin_epoch="0" epoch="1" num_updates="0">
  <configuration><crm_config/><nodes/><resources/><constraints/></configuration>
  <status/>
</cib>`;
const CONTROLLER = { user: 'root', client: 'pacemaker-controld' };

export const setting = (name: string | number): Request => ({
  operation: 'create',
  section: 'crm_config',
  input: parseXml(`<cluster_property_set id="set-${name}"/>`),
});

/**
 * `always`: every partition has quorum, as with `two_node`, or after an operator's override.
 * `device`: a quorum device gives it to the partition of one running node, as its last man standing does.
 * `majority`: most nodes have it, including those whose daemons are stopped.
 * `overridden`: the configuration asks for a majority, but an operator lowers the expected votes of every partition.
 */
export type Quorum = 'always' | 'device' | 'majority' | 'overridden';

interface Machine {
  readonly engine: Host;
  daemon: Host;
  cib?: SimulatedCib | undefined;
  close?: (() => void) | undefined;
}

/** CIB managers whose partitions can have quorum without a majority of the disks. */
export class Minorities {
  readonly timeline = new Timeline();
  readonly ids: number[];
  readonly running = new Map<number, Machine>();
  readonly membership: FakeMembership;
  private readonly disks = new Map<number, Disk>();
  private readonly log: string[] = [];
  private pid = 100;

  constructor(
    protected readonly random: Random,
    size: number,
    quorum: Quorum = 'always',
  ) {
    this.ids = Array.from({ length: size }, (_, index) => index + 1);
    const nodes = this.ids.map((id) => ({ id, name: `node${id}` }));
    const favourite = () => Math.min(...this.running.keys());
    this.membership = new FakeMembership(this.timeline, random, nodes, {
      isQuorate: (members) =>
        quorum === 'majority'
          ? 2 * members.length > size
          : quorum !== 'device' || members.some(({ id }) => id === favourite()),
      hasDevice: quorum === 'always' || quorum === 'device',
    });
    for (const id of this.ids) {
      this.disks.set(id, new Disk());
      this.disks.get(id)?.put('/var/lib/pacemaker/cib/cib.xml', START);
    }
  }

  tell(text: string): void {
    this.log.push(`${this.timeline.now.toFixed(0)} ${text}`);
  }

  get told(): string {
    return this.log.join('\n');
  }

  start(id: number): void {
    this.tell(`start node${id}`);
    const machine = this.running.get(id) ?? { engine: new Host(this.timeline), daemon: new Host(this.timeline) };
    const isBoot = !this.running.has(id);
    this.running.set(id, machine);
    if (isBoot) this.membership.start(id, machine.engine);
    else machine.daemon = new Host(this.timeline);
    const pid = ++this.pid;
    const connection = this.membership.connect(id, pid, machine.daemon);
    machine.close = () => connection.close();
    const log = (text: string) => this.tell(`node${id} ${text}`);
    void startCib(machine.daemon, this.random, this.disks.get(id) as Disk, `boot-${pid}`, connection, pid, log).then(
      (cib) => {
        machine.cib = cib;
      },
    );
  }

  powerOff(id: number): void {
    const machine = this.running.get(id);
    if (!machine) return;
    this.tell(`power off node${id}`);
    machine.engine.crash();
    machine.daemon.crash();
    this.running.delete(id);
    this.membership.stop(id);
    this.disks.set(
      id,
      (this.disks.get(id) as Disk).cut(() => this.random.next()),
    );
  }

  /** Stops the daemon cleanly. Its engine keeps running, and so keeps its vote. */
  async stop(id: number): Promise<void> {
    const machine = this.running.get(id);
    const cib = machine?.cib;
    if (!cib) return;
    this.tell(`stop node${id}`);
    machine.cib = undefined;
    await cib.driver.stop();
    machine.close?.();
    machine.daemon.crash();
    machine.close = undefined;
  }

  /** What the DC on node `by` writes. */
  record(by: number, id: number, expected: 'member' | 'down'): void {
    const input = parseXml(`<status><node_state id="${id}" expected="${expected}"/></status>`);
    void this.ask(by, { operation: 'modify', section: 'status', input, origin: CONTROLLER });
  }

  fence(by: number, id: number): void {
    this.tell(`node${by} fences node${id}`);
    this.powerOff(id);
    this.record(by, id, 'down');
  }

  ask(id: number, request: Request): Promise<Answer> {
    return this.running.get(id)?.cib?.ask(request) ?? new Promise(() => {});
  }

  /** @returns undefined if there is no answer in that time */
  async answer(id: number, request: Request, within = 1000): Promise<Answer | undefined> {
    let answer: Answer | undefined;
    void this.ask(id, request).then((given) => {
      answer = given;
    });
    await this.timeline.play(within, () => answer !== undefined);
    return answer;
  }

  /** Starts all nodes, and lets them join. */
  async gather(): Promise<void> {
    this.tell('heal');
    this.membership.heal();
    await this.timeline.play(3000);
    for (const id of this.ids) if (!this.running.get(id)?.close) this.start(id);
    await this.timeline.play(3000);
    for (const id of this.ids) this.record(id, id, 'member');
    await this.timeline.play(2000);
  }

  async texts(): Promise<string[]> {
    const texts: string[] = [];
    for (const id of this.ids) texts.push(((await this.answer(id, { operation: 'query' })) as { text: string }).text);
    return texts;
  }
}

/** Two to five nodes split, fence each other, stop and return, while users write on all of them. */
export class CustodyStory extends Minorities {
  private readonly acknowledged: number[] = [];
  private changes = 0;
  private sides: number[][];

  constructor(seed: number) {
    const random = new Random(seed);
    super(random, random.pick([2, 2, 2, 3, 4, 5]), random.pick(['always', 'device', 'majority', 'overridden']));
    this.sides = [this.ids];
  }

  private change(id: number): void {
    const number = ++this.changes;
    void this.ask(id, setting(number)).then((answer) => {
      this.tell(`change ${number} on node${id}: ${answer instanceof Error ? answer.message : 'acknowledged'}`);
      if (!(answer instanceof Error)) this.acknowledged.push(number);
    });
  }

  private split(): void {
    const shuffled = this.random.shuffle(this.ids);
    const at = this.random.pick(this.ids);
    this.sides = [shuffled.slice(0, at), shuffled.slice(at)];
    this.tell(`split ${this.sides.join(' | ')}`);
    this.membership.partition(...this.sides);
  }

  private disturb(id: number): void {
    const machine = this.running.get(id);
    const side = this.sides.find((each) => each.includes(id)) ?? [];
    const lost = this.ids.filter((other) => !side.includes(other) || !this.running.has(other));
    const what = this.random.next();
    if (!machine?.close) {
      if (what < 0.4) this.start(id);
    } else if (what < 0.5) this.change(id);
    else if (what < 0.62) this.split();
    else if (what < 0.76 && machine.cib) for (const other of lost) this.fence(id, other);
    else if (what < 0.9) this.record(id, id, 'member');
    else if (what < 0.95) this.powerOff(id);
    else for (const each of this.random.chance(0.3) ? side : [id]) void this.stop(each);
  }

  async play(steps = 80): Promise<void> {
    await this.gather();
    for (let step = 0; step < steps; step++) {
      this.disturb(this.random.pick(this.ids));
      await this.timeline.play(this.random.between(0, this.random.pick([5, 500, 3000, 3000, 25_000])));
    }
    await this.gather();
    const before = this.acknowledged.length;
    for (const id of this.ids) this.change(id);
    await this.timeline.play(1000);
    assert.ok(this.acknowledged.length >= before + this.ids.length, 'changes can be made again');
    const texts = await this.texts();
    for (const text of texts) assert.equal(text, texts[0], 'all hold the same CIB');
    const lost = this.acknowledged.filter((number) => !texts[0]?.includes(`"set-${number}"`));
    assert.deepEqual(lost, [], 'no acknowledged change is lost');
  }
}
