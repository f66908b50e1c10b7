import t from 'tap';
import { standingOf } from '../../../daemon/postgresql/core/standing.js';
import { Random } from '../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';
import { type ModelNode, startsWith, World } from './model.js';
import { promote, recover, restart, runRound, runWithFaults } from './scenario.js';

const EPISODES = 25;

const describe = ({ nodes }: World): string =>
  nodes.map((node) => JSON.stringify([node.name, node.standing(), node.ledger, node.files?.wal.length])).join('\n');

t.test('no acknowledged write is lost, and all nodes replicate once the faults end', async (t) => {
  const taken = new Set<string>();
  const failures: string[] = [];
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(100); seed++) {
    const random = new Random(seed);
    const world = new World(random.pick([2, 3, 3, 3, 4, 5]), random.chance(0.5));
    world.raisesLimits = seed % 3 === 0;
    try {
      if (random.chance(0.7)) recover(world);
      runWithFaults(world, random, EPISODES);
      world.isolated.clear();
      world.policy = { ...world.policy, excluded: [] };
      for (const node of world.nodes) Object.assign(node, { isStarted: true, isListening: true });
      // A query may hold up a standby for as long as its primary lives.
      if (world.nodes.some(({ server }) => server?.isPrimary))
        for (const { server } of world.nodes) if (server) server.isHeld = false;
      if (!recover(world)) throw new Error(`no recovery:\n${describe(world)}`);
    } catch (error) {
      failures.push(`SEED=${seed}: ${(error as Error).message}`);
    }
    for (const kind of world.taken) taken.add(kind);
  }
  t.same(failures.slice(0, 3), [], `${failures.length} seeds fail`);
  if (process.env['SEED'] === undefined)
    t.same([...taken].sort(), [
      'claim',
      'copy',
      'fetch',
      'halt',
      'launch',
      'promote',
      'restart-senders',
      'resume',
      'retract',
      'rewind',
      'store',
    ]);
});

function threeNodes(): { world: World; first: ModelNode; second: ModelNode; third: ModelNode } {
  const world = new World(3, true);
  const [first, second, third] = world.nodes as [ModelNode, ModelNode, ModelNode];
  if (recover(world) !== first) throw new Error(`the initial primary is not promoted:\n${describe(world)}`);
  return { world, first, second, third };
}

/** Only the first and the third node have the last writes, and all are off. */
function afterBlackout(): ReturnType<typeof threeNodes> {
  const cluster = threeNodes();
  cluster.second.crash();
  recover(cluster.world);
  for (const node of cluster.world.nodes) node.crash();
  return cluster;
}

t.test('an old primary recovers in place, but not alone', async (t) => {
  const { world, first, second } = afterBlackout();
  restart(first);
  t.equal(recover(world), undefined);
  t.notOk(first.server?.isPrimary);
  restart(second);
  t.equal(recover(world), first);
});

t.test('a standby that is alone names the command that accepts a loss, which works once', async (t) => {
  const { world, second } = afterBlackout();
  restart(second);
  recover(world);
  t.notOk(second.server?.isPrimary);
  second.acceptedLoss = /n0 or n2 may have .* To lose nothing, start n0 or n2. .* n1 set db-accept-loss (\S+)$/.exec(
    second.standing().reason ?? '',
  )?.[1];
  t.notOk(startsWith(second.files?.wal ?? [], world.acknowledged));
  world.acknowledged = [];
  recover(world);
  t.ok(second.server?.isPrimary);
  world.taken.clear();
  for (const node of world.nodes) node.isStarted = true;
  t.equal(recover(world), second);
  t.notOk(world.taken.has('rewind'), 'the lost writes are set aside with their database');
  for (const node of world.nodes) node.crash();
  restart(second);
  recover(world);
  t.notOk(second.server?.isPrimary);
});

t.test("a failover ends although the standbys' limits are lower than the lost primary's", async (t) => {
  const { world, first, second, third } = threeNodes();
  world.raisesLimits = true;
  restart(first);
  while (!first.server) first.turn();
  world.raisesLimits = false;
  promote(world, first);
  const isPaused = ({ server, files }: ModelNode): boolean => !!server && server.limit < (files?.limit ?? 0);
  for (let round = 0; round < 50 && !isPaused(second); round++) runRound(world);
  t.same([second, third].map(isPaused), [true, true]);
  first.crash();
  t.ok(recover(world), describe(world));
});

t.test('a cleanly stopped primary starts as a primary, unless another node has begun an election', async (t) => {
  const { world, first, second, third } = threeNodes();
  for (const node of world.nodes) node.stop();
  for (const node of world.nodes) node.isStarted = true;
  world.taken.clear();
  t.equal(recover(world), first);
  t.same([world.taken.has('resume'), world.taken.has('promote')], [true, false]);
  first.stop();
  recover(world);
  for (const node of [second, third]) node.crash();
  for (const node of world.nodes) node.isStarted = true;
  world.taken.clear();
  t.ok(recover(world));
  t.notOk(world.taken.has('resume'));
});

for (const database of [undefined, 'upgraded'])
  t.test(
    `${database ?? 'restored'} data waits until the operator names it, and then replaces the others`,
    async (t) => {
      const { world, second } = threeNodes();
      world.asksForCopies = false;
      restart(second);
      const wal = [0, -1];
      const files = { database: database ?? second.files?.database ?? '', wal, consistentAt: 0 };
      second.files = { ...files, isStamped: false, isReplaced: true };
      recover(world);
      t.same([second.files.wal, second.server], [[0, -1], undefined]);
      second.acceptedLoss = /accept-loss (\S+)$/.exec(second.standing().reason ?? '')?.[1];
      world.nodes.forEach(restart);
      world.acknowledged = [];
      t.equal(recover(world), second, describe(world));
      t.ok(world.nodes.every((node) => startsWith(node.files?.wal ?? [], [0, -1])));
    },
  );

t.test('a base backup beside a working primary is told only to copy again', async (t) => {
  const view = threeNodes().second.view();
  const data = view.data && { ...view.data, isStamped: false, isReplaced: true, isUnfinished: true };
  const { reason } = standingOf(
    { ...view, data, server: { kind: 'stopped' } },
    { resource: 'db', isLowOnSpace: false, isStalled: false, error: undefined, repair: undefined },
  );
  t.match(reason, /crm node status-attr n1 set db-copy-again 1$/);
});

t.test('a standby whose replay is blocked offers no position until its restart', async (t) => {
  const { world, first, second } = threeNodes();
  second.hold();
  first.crash();
  second.receive(first);
  second.turn();
  t.equal(second.published?.position, undefined);
  t.ok(recover(world), describe(world));
});

t.test('initial_primary has no effect once any node has had a ledger', async (t) => {
  const { world, third } = threeNodes();
  for (const node of world.nodes) {
    restart(node);
    node.reinstall();
  }
  third.wasFounded = true;
  t.equal(recover(world), undefined);
  for (const node of world.nodes) t.match(node.standing().reason, /initial_primary has no effect.*accept-loss/);
});

t.test('a leftover initial_primary does not promote a reinstalled node', async (t) => {
  const { world, first, second, third } = afterBlackout();
  first.reinstall();
  for (const node of [first, second]) {
    restart(node);
    recover(world);
    t.notOk(world.nodes.some(({ server }) => server?.isPrimary));
  }
  restart(third);
  t.equal(recover(world), third);
});

t.test('standbys of the same database join without a copy, and the initial primary must not be behind', async (t) => {
  for (const [lengths, isPromoted] of [
    [[3, 3, 2], true],
    [[2, 3, 2], false],
  ] as const) {
    const world = new World(3, true);
    for (const [index, node] of world.nodes.entries())
      node.files = { database: 'db', wal: [-3, -2, -1].slice(0, lengths[index]), isStamped: false, consistentAt: 0 };
    t.equal(recover(world) !== undefined, isPromoted);
    t.notOk(world.taken.has('copy'));
  }
});

t.test('cloned machines are copied, whether their own WAL is shorter or longer', async (t) => {
  const world = new World(3, true);
  const wals = [
    [0, -1, -2],
    [0, -3],
    [0, -4, -5, -6],
  ];
  for (const node of world.nodes)
    node.files = { database: 'db', wal: wals.shift() ?? [], isStamped: false, wasPrimary: true, consistentAt: 0 };
  t.equal(recover(world), world.nodes[0]);
});

t.test('members are dropped only when those that stay have their writes', async (t) => {
  const world = new World(5, true);
  recover(world);
  const [primary, ...standbys] = world.nodes as [ModelNode, ...ModelNode[]];
  const leaving = standbys.splice(0, 2);
  for (const node of standbys) node.bandwidth = 0;
  recover(world);
  world.policy = { ...world.policy, excluded: leaving.map(({ name }) => name) };
  for (let round = 0; round < 50; round++) runRound(world);
  t.same(primary.ledger?.commitList, ['n0', 'n3', 'n4']);
  for (const node of [primary, ...leaving]) node.crash();
  t.equal(recover(world), undefined);
  for (const node of standbys) node.bandwidth = Number.POSITIVE_INFINITY;
  restart(primary);
  t.equal(recover(world), primary);
  t.same(primary.ledger?.membership.lists, [['n0', 'n3', 'n4']]);
});
