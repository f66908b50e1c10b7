/** What the primary publishes about each loss, against what the model then does. */
import t from 'tap';
import { outcomesOf } from '../../../daemon/postgresql/core/survival.js';
import { Rating } from '../../../daemon/postgresql/keeper/rating.js';
import { Random } from '../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';
import { type ModelNode, startsWith, World } from './model.js';
import { promote, recover, runRound } from './scenario.js';

const ROUNDS = 40;

function running(count = 3): [World, ModelNode, ModelNode, ModelNode] {
  const world = new World(count, true);
  recover(world);
  return [world, ...(world.nodes as [ModelNode, ModelNode, ModelNode])];
}

function run(world: World, afterEach = (): unknown => 0): void {
  for (let round = 0; round < ROUNDS; round++) {
    runRound(world);
    afterEach();
  }
}

const primaryIn = ({ nodes }: World): ModelNode | undefined => nodes.find(({ server }) => server?.isPrimary);

function commits(world: World): boolean {
  run(world);
  const before = world.acknowledged.length;
  runRound(world);
  return world.acknowledged.length > before && startsWith(primaryIn(world)?.files?.wal ?? [], world.acknowledged);
}

function loseAfterLastCommit(primary: ModelNode, ...receivers: readonly ModelNode[]): void {
  primary.write();
  for (const node of receivers) node.stream(Number.POSITIVE_INFINITY, true);
  primary.crash();
}

const PUBLISHED: Record<string, [count: number, change: (world: World, last: ModelNode) => unknown, text: string]> = {
  'three nodes': [3, () => {}, 'writable writable writable'],
  'two nodes': [2, () => {}, 'waiting waiting'],
  'two nodes that do not wait': [2, (w) => (w.policy = { ...w.policy, waitsForStandby: false }), 'writable writable'],
  'a stopped standby': [3, (_, last) => last.stop(), 'no-primary waiting writable'],
  'an excluded standby': [3, (w) => (w.policy = { ...w.policy, excluded: ['n2'] }), 'waiting waiting writable'],
  'an unreachable standby': [3, (_, last) => (last.isListening = false), 'waiting writable writable'],
  'five nodes, one stopped': [5, (_, last) => last.stop(), 'writable writable writable writable writable'],
};

for (const [name, [count, change, text]] of Object.entries(PUBLISHED))
  t.test(`the outcomes with ${name}`, async (t) => {
    const [world, primary] = running(count);
    change(world, world.nodes.at(-1) as ModelNode);
    run(world);
    t.equal([...(outcomesOf(primary.view())?.values() ?? [])].join(' '), text);
  });

t.test('commits resume after each loss that the primary has called writable', async (t) => {
  const broken: string[] = [];
  const taken = new Set<string>();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(25); seed++) {
    const random = new Random(seed);
    const [world, primary] = running(random.pick([3, 3, 3, 4, 5]));
    const standbys = world.nodes.slice(1);
    for (const node of standbys) {
      if (random.chance(0.1)) node.stop();
      if (random.chance(0.1)) world.policy = { ...world.policy, excluded: [...world.policy.excluded, node.name] };
      node.isListening = random.chance(0.9);
      node.isBanned = random.chance(0.3);
      node.isOld = node.isListening && !node.isBanned && random.chance(0.2);
    }
    run(world);
    const victim = random.chance(0.8) ? primary : random.pick(standbys);
    // The scheduler's part of the promise.
    const hasTarget = standbys.some((node) => node.isStarted && !node.isBanned && node.standing().score > 0);
    if (!hasTarget || outcomesOf(primary.view())?.get(victim.name) !== 'writable') continue;
    if (victim === primary) loseAfterLastCommit(primary, ...standbys.filter(() => random.chance(0.5)));
    else victim.crash();
    if (!commits(world)) broken.push(`SEED=${seed}`);
    for (const kind of world.taken) taken.add(kind);
  }
  t.same(broken, []);
  if (process.env['SEED'] === undefined) t.ok(taken.has('fetch'));
});

for (const isBanned of [true, false])
  t.test(`a standby ${isBanned ? 'fetches from one that is banned' : 'leaves it to one that is ahead'}`, async (t) => {
    const [world, first, second, third] = running();
    third.isBanned = isBanned;
    loseAfterLastCommit(first, third);
    t.ok(commits(world));
    t.same([primaryIn(world)?.name, world.taken.has('fetch')], [(isBanned ? second : third).name, isBanned]);
  });

t.test('a standby that nobody reaches has no score, and says why', async (t) => {
  const [world, , second] = running();
  second.isListening = false;
  run(world);
  t.match(second.standing(), { state: 'streaming', score: -Infinity, reason: /^n0, n2 cannot connect/ });
  for (const node of world.nodes) node.isOld = node !== second;
  run(world);
  t.equal(second.standing().score, 1000, 'the previous release gives no verdict');
});

for (const [name, isOtherListening, waitsForStandby, yields] of [
  ['makes way', true, true, true],
  ['stays if no standby is reached either', false, true, false],
  ['stays if it commits alone', true, false, false],
] as const)
  t.test(`a primary that nobody reaches ${name}`, async (t) => {
    const [world, first, second, third] = running();
    world.policy = { ...world.policy, waitsForStandby };
    first.isListening = false;
    for (const node of [second, third]) node.isListening = isOtherListening;
    t.equal(commits(world), yields);
    t.equal(primaryIn(world) !== first, yields);
  });

t.test('the advice names a stopped witness before the loss', async (t) => {
  const [world, first, second, third] = running();
  third.stop();
  third.published = { node: third.name, database: third.ledger?.database, promised: third.ledger?.promised };
  first.crash();
  run(world);
  t.match(second.standing().reason, /To lose nothing, let db run on n2: end the standby mode or ban. .*accept-loss/);
});

t.test(
  'a standby keeps its readers through a failover, and loses them beside a primary that it does not follow',
  async (t) => {
    const [world, first, second, third] = running();
    const rating = new Rating();
    let now = 1;
    const seen = new Set<string | undefined>();
    const look = (): unknown => seen.add(rating.show(third.view(), third.standing(), (now += 1000)).readable);
    look();
    first.crash();
    for (const node of world.nodes) node.isBanned = true;
    run(world, look);
    promote(world, second);
    run(world, look);
    t.same([primaryIn(world)?.name, ...seen], [second.name, 'standby']);
    second.isListening = false;
    run(world, look);
    t.same([...seen], ['standby', undefined]);
  },
);
