import t from 'tap';
import type { FencingAction } from '../../lib/clients/fencer/fencer.js';
import { FakeFencer, FakePower } from './fencer.js';
import { Host } from './host.js';
import { FakeMembership } from './membership.js';
import { Random } from './random.js';
import { FIRST_SEED, simulationSeeds } from './seeds.js';
import { Timeline } from './timeline.js';

const NODES = [1, 2, 3, 4].map((id) => ({ id, name: `node${id}` }));
const NAMES = NODES.map(({ name }) => name);
const SEEDS = simulationSeeds(40);
const EVENTS = 25;
const DEVICES = ['left', 'right', 'other'].map((id) => ({
  id,
  agent: 'fence_simulated',
  parameters: { pcmk_host_list: NAMES.join(' '), ...(id === 'other' && { pcmk_delay_max: '5' }) },
}));

/** Fencers of a cluster in which nodes are fenced, crash and lose each other. */
class Story {
  readonly timeline = new Timeline();
  readonly random: Random;
  readonly power: FakePower;
  readonly running = new Map<string, { readonly fake: FakeFencer; readonly host: Host }>();
  /** What was asked for and has not been answered, by the node that was asked. */
  readonly open = new Map<object, string>();
  readonly wrong: string[] = [];
  private readonly membership: FakeMembership;
  private readonly hasLevels: boolean;
  private pid = 100;

  constructor(seed: number) {
    this.random = new Random(seed);
    this.membership = new FakeMembership(this.timeline, this.random, NODES);
    this.power = new FakePower(this.random, { failing: 0.2, late: 0.1 }, (target) => this.crash(target));
    this.hasLevels = this.random.chance(0.5);
  }

  async boot(name: string): Promise<void> {
    const node = NODES.find((one) => one.name === name);
    if (!node || this.running.has(name)) return;
    const host = new Host(this.timeline);
    this.membership.start(node.id, host);
    const fake = await FakeFencer.start(host, this.membership.connect(node.id, ++this.pid), this.random, this.power);
    this.running.set(name, { fake, host });
    const targets = this.hasLevels ? NAMES : [];
    const levels = targets.flatMap((target) => [
      { target: { kind: 'name', name: target } as const, index: 1, devices: ['left', 'right'] },
      { target: { kind: 'name', name: target } as const, index: 2, devices: ['other'] },
    ]);
    fake.configure(DEVICES, levels);
    fake.client('watcher').onEvent((event) => {
      if (event.kind === 'fenced') this.check(event.action);
    });
  }

  /** Nobody may take a node for fenced that was not switched off. */
  private check({ state, action, target, delegate, completedAt = 0 }: FencingAction): void {
    if (state !== 'success' || action === 'on' || delegate === 'a human') return;
    const at = completedAt - Date.UTC(2026, 0, 1);
    const isSo = this.power.switched.some((one) => one.target === target && one.at <= at && one.at > at - 600_000);
    if (!isSo) this.wrong.push(`${target} was said to be fenced at ${at}`);
  }

  crash(name: string): void {
    const node = this.running.get(name);
    if (!node) return;
    this.running.delete(name);
    node.fake.stop();
    node.host.crash();
    for (const [request, asked] of this.open) if (asked === name) this.open.delete(request);
    this.membership.stop(NODES.find((one) => one.name === name)?.id ?? 0);
  }

  async happen(): Promise<void> {
    const { random } = this;
    const name = random.pick(NAMES);
    const dice = random.next();
    if (dice < 0.45) this.fence(name, random.pick(NAMES));
    else if (dice < 0.55) this.crash(name);
    else if (dice < 0.85) await this.boot(name);
    else if (dice < 0.93) this.membership.partition(random.shuffle(NODES.map(({ id }) => id)).slice(0, 2));
    else this.membership.heal();
  }

  private fence(node: string, target: string): void {
    const request = {};
    const client = this.running.get(node)?.fake.client(`client${this.random.below(3)}`);
    if (!client) return;
    this.open.set(request, node);
    const action = this.random.pick(['off', 'reboot'] as const);
    void client.fence({ target, action, timeout: 20_000 }).then(() => this.open.delete(request));
  }
}

t.test(`a node counts as fenced only if it was, and all histories agree (${SEEDS} seeds)`, async (t) => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
    const story = new Story(seed);
    for (const name of NAMES) await story.boot(name);
    for (let event = 0; event < EVENTS; event++) {
      await story.happen();
      await story.timeline.play(story.random.pick([0, 100, 3000, 20_000]));
    }
    // All that is under way ends in bounded time.
    await story.timeline.play(400_000);
    for (const name of NAMES) await story.boot(name);
    story['membership'].heal();
    await story.timeline.play(400_000);
    if (!t.same(story.wrong, [], `SEED=${seed}: fenced is fenced`)) return;
    if (!t.equal(story.open.size, 0, `SEED=${seed}: every request is answered`)) return;
    const histories = await Promise.all([...story.running.values()].map(({ fake }) => fake.client('').history()));
    const [one = [], ...others] = histories.map((actions) => actions.map(({ id, state }) => `${id} ${state}`).sort());
    for (const other of others) if (!t.same(other, one, `SEED=${seed}: the same history`)) return;
    if (
      !t.notOk(
        one.some((line) => line.endsWith('pending')),
        `SEED=${seed}: nothing is under way`,
      )
    )
      return;
  }
});
