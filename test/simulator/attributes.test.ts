import t from 'tap';
import type { Member } from '../../lib/clients/membership/membership.js';
import { FakeAttributes, FakeStatus } from './attributes.js';
import { Host } from './host.js';
import { FakeMembership } from './membership.js';
import { Random } from './random.js';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { Timeline } from './timeline.js';

const NODES = [1, 2, 3, 4].map((id) => ({ id, name: `node${id}` }));
const NAMES = ['score', 'state', 'count', 'slow'];
const SEEDS = simulationSeeds(150);
const FAULTS = 25;
/** The write of a former writer lands during a merge, after the new writer's. */
const LATE_WRITE_SEED = 463_827_690;

/** A cluster of attribute managers, to which things happen. */
class Story {
  readonly timeline = new Timeline();
  readonly random: Random;
  readonly status = new FakeStatus(new Map(NODES.map(({ id, name }) => [String(id), name])));
  readonly managers = new Map<
    number,
    { readonly fake: FakeAttributes; readonly host: Host; readonly close: () => void }
  >();
  private readonly membership: FakeMembership;
  private readonly hosts = new Map<number, Host>();
  /** Nodes whose CIB manager hangs. */
  readonly withHungCib = new Set<number>();
  private pid = 100;

  constructor(seed: number) {
    this.random = new Random(seed);
    this.membership = new FakeMembership(this.timeline, this.random, NODES, {
      // Partitions have one pair and others alone: only one side ever changes the CIB that remains.
      isQuorate: (members) => members.length >= 2,
    });
  }

  async boot(id: number): Promise<void> {
    if (this.hosts.has(id)) return;
    this.bootHost(id);
    await this.startManager(id, false);
  }

  /** Only the machine and its engine. */
  bootHost(id: number): void {
    const host = new Host(this.timeline);
    this.hosts.set(id, host);
    this.membership.start(id, host);
  }

  async startManager(id: number, isRespawned: boolean): Promise<void> {
    if (!this.hosts.has(id) || this.managers.has(id)) return;
    const host = new Host(this.timeline);
    const pid = ++this.pid;
    const membership = this.membership.connect(id, pid, host);
    const write = async (change: Parameters<FakeStatus['write']>[0]) => {
      await new Promise<void>((resolve) => this.timeline.after(this.random.between(0, 20), resolve));
      if (this.withHungCib.has(id)) await new Promise(() => {});
      if (!membership.view.quorate || this.random.chance(0.1)) throw new Error('no quorum');
      this.status.write(change);
    };
    const fake = await FakeAttributes.start(host, membership, pid, isRespawned, write);
    this.managers.set(id, { fake, host, close: () => membership.close() });
  }

  endManager(id: number): void {
    const manager = this.managers.get(id);
    manager?.fake.stop();
    manager?.close();
    this.managers.delete(id);
  }

  crash(id: number): void {
    this.managers.get(id)?.fake.stop();
    this.managers.get(id)?.host.crash();
    this.managers.delete(id);
    this.hosts.get(id)?.crash();
    if (this.hosts.delete(id)) this.membership.stop(id);
  }

  async happen(): Promise<void> {
    const { random } = this;
    const { id } = random.pick(NODES);
    const dice = random.next();
    if (dice < 0.5) this.change(id);
    else if (dice < 0.6) this.crash(id);
    else if (dice < 0.75) await this.boot(id);
    else if (dice < 0.8) this.endManager(id);
    else if (dice < 0.88) await this.startManager(id, true);
    else if (dice < 0.95) this.membership.partition(random.shuffle(NODES.map((node) => node.id)).slice(0, 2));
    else this.membership.heal();
  }

  private change(id: number): void {
    const { random } = this;
    const name = random.pick(NAMES);
    const value = random.pick(['1', '2', 'value++', 'value+=5', undefined]);
    const node = random.chance(0.2) ? random.pick([...NODES.map((one) => one.name), 'remote1']) : undefined;
    this.managers.get(id)?.fake.set(name, value, node, name === 'slow' ? 3000 : 0);
  }

  async settle(): Promise<void> {
    this.membership.heal();
    for (const { id } of NODES) {
      await this.boot(id);
      await this.startManager(id, true);
    }
    await this.timeline.play(20_000);
  }
}

t.test(`once faults end, all managers and the CIB hold the same values (${SEEDS} seeds)`, async (t) => {
  for (const seed of [LATE_WRITE_SEED, ...Array.from({ length: SEEDS }, (_, at) => FIRST_SEED + at)]) {
    const story = new Story(seed);
    for (const { id } of NODES) await story.boot(id);
    for (let fault = 0; fault < FAULTS; fault++) {
      await story.happen();
      await story.timeline.play(story.random.pick([0, 5, 200, 2000]));
    }
    await story.settle();
    const [one, ...others] = [...story.managers.values()].map(({ fake }) => fake.values(NAMES));
    for (const values of others) if (!t.same(values, one, `SEED=${seed}: the same everywhere`)) return;
    // A remote node that nobody has called one has no place in the CIB.
    const written = (one ?? []).filter((line) => !line.includes('[remote1]'));
    if (!t.same(story.status.lines, written, `SEED=${seed}: the CIB holds them`)) return;
  }
});

t.test(
  'what is set for a node before its manager has started stays, what was before the node left does not',
  async (t) => {
    const story = new Story(1);
    for (const id of [1, 2]) await story.boot(id);
    story.bootHost(3);
    await story.timeline.play(5000);
    const valuesOf = (id: number) => story.managers.get(id)?.fake.values(NAMES);
    story.managers.get(1)?.fake.set('state', 'leaving', 'node3');
    await story.timeline.play(1000);
    await story.startManager(3, false);
    await story.timeline.play(10_000);
    for (const id of [1, 2, 3]) t.same(valuesOf(id), ['state[node3]=leaving']);
    t.same(story.status.lines, ['state[node3]=leaving']);
    story.crash(3);
    await story.boot(3);
    await story.timeline.play(10_000);
    for (const id of [1, 2, 3]) t.same(valuesOf(id), []);
    t.same(story.status.lines, []);
  },
);

t.test('deleted attributes are forgotten, but only once they are out of the CIB', async (t) => {
  const story = new Story(1);
  for (const { id } of NODES) await story.boot(id);
  await story.timeline.play(5000);
  const fake = story.managers.get(2)?.fake;
  const names = Array.from({ length: 500 }, (_, index) => `a${index}`);
  fake?.set('state', 'kept');
  for (const name of names)
    for (const value of ['1', undefined]) {
      fake?.set(name, value);
      await story.timeline.play(story.random.pick([0, 1, 5, 200]));
    }
  await story.timeline.play(5000);
  t.same(story.status.lines, ['state[node2]=kept']);
  for (const { fake } of story.managers.values())
    t.ok(names.filter((name) => fake['driver']['manager'].query(name)).length <= 100);
});

for (const hung of ['attribute manager', 'CIB manager'])
  t.test(`values reach the CIB although the ${hung} of any one node hangs`, async (t) => {
    for (const { id } of NODES) {
      const story = new Story(id);
      await story.settle();
      const [other, lost] = NODES.filter((node) => node.id !== id) as [Member, Member];
      story.managers.get(lost.id)?.fake.set('state', 'stale');
      await story.timeline.play(20_000);
      if (hung === 'CIB manager') story.withHungCib.add(id);
      else story.managers.get(id)?.host.freeze();
      story.managers.get(other.id)?.fake.set('score', '5');
      story.crash(lost.id);
      await story.timeline.play(25_000);
      t.same(story.status.lines, [`score[${other.name}]=5`], `node${id}`);
    }
  });

t.test('a client that waits for the whole cluster is told which node does not confirm', async (t) => {
  const story = new Story(1);
  await story.settle();
  story.managers.get(3)?.host.freeze();
  const answer = story.managers
    .get(2)
    ?.fake.setEverywhere('score', '5')
    .catch((error: Error) => error);
  await story.timeline.play(16_000);
  t.match(await answer, { code: 'ETIME', message: 'Timed out waiting for confirmation from node3' });
});

const DAMPENING_MS = 120_000;

t.test('dampening outlasts the restart of any manager, and the reboot of any other node', async (t) => {
  for (const { id } of NODES) {
    const story = new Story(id);
    await story.settle();
    const set = (value: string) => story.managers.get(2)?.fake.set('slow', value, undefined, DAMPENING_MS);
    set('1000');
    await story.timeline.play(DAMPENING_MS + 20_000);
    set('0');
    await story.timeline.play(1000);
    story.endManager(id);
    await story.settle();
    if (id !== 2) story.crash(id);
    await story.settle();
    t.same(story.status.lines, ['slow[node2]=1000'], `node${id}`);
    await story.timeline.play(DAMPENING_MS - 30_000);
    t.same(story.status.lines, ['slow[node2]=0']);
  }
});

t.test('a value that keeps changing is written, but short outliers never are', async (t) => {
  const story = new Story(1);
  await story.settle();
  const seen = new Set<string>();
  for (let step = 0; step < 20; step++) {
    story.managers.get(1)?.fake.set('slow', String(step), undefined, DAMPENING_MS);
    story.managers.get(2)?.fake.set('slow', step % 4 === 3 ? undefined : 'outlier', undefined, DAMPENING_MS);
    await story.timeline.play(25_000);
    for (const line of story.status.lines) seen.add(line);
  }
  t.same([...seen], ['slow[node1]=14']);
});

t.test('a node that boots loses the values that were set for it while it was down', async (t) => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + 10; seed++) {
    const story = new Story(seed);
    const pass = () => story.timeline.play(5000);
    for (const { id } of NODES) await story.boot(id);
    await pass();
    for (const id of [3, 4]) story.crash(id);
    await pass();
    for (const node of ['node3', 'node4']) story.managers.get(2)?.fake.set('state', 'red', node, 0);
    await pass();
    await story.boot(3);
    await pass();
    const all = [story.status.lines, ...[...story.managers.values()].map(({ fake }) => fake.values(NAMES))];
    t.same(all, Array(4).fill(['state[node4]=red']), `SEED=${seed}`);
  }
});
