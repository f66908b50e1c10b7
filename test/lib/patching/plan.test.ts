import t from 'tap';
import { planOrder, planText } from '../../../lib/patching/plan.js';
import { meta, primitive } from '../../harness/cib.js';
import { DATABASE, location, sticky, World } from './world.js';

const THREE = { a: {}, b: {}, c: {} };
const SCORED = { a: { 'master-db': 1001 }, b: { 'master-db': 1000 }, c: { 'master-db': 990 } };
const plan = ({ cluster }: World, driver?: string) =>
  planOrder(
    cluster,
    cluster.nodes.map(({ name }) => name),
    driver,
  );

t.test('the primary comes last, and changes once', async (t) => {
  const world = new World({
    nodes: SCORED,
    resources: DATABASE + primitive('vip'),
    constraints: '<rsc_colocation id="with" rsc="vip" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>',
  });
  t.same(planText(plan(world)), [
    '1. b: no interruption',
    '2. c: no interruption',
    '3. a',
    '   db is promoted on b instead of a',
    '   vip moves from a to b',
  ]);
  t.equal(plan(world, 'b').at(-1)?.node, 'a', 'the driving node does not come last at the cost of a switchover');
});

t.test('the driving node comes last if that costs nothing', async (t) => {
  const world = new World({ nodes: THREE, resources: `<clone id="all">${primitive('cache')}</clone>` });
  t.same(planText(plan(world, 'a')), ['1. b: no interruption', '2. c: no interruption', '3. a: no interruption']);
});

t.test('a resource does not move to a node that is still to be patched, if an order avoids it', async (t) => {
  // `one` can only go to c, and the others only to b. Taking the less busy a before c would move `one` twice.
  const world = new World({
    nodes: THREE,
    resources: ['one', 'two', 'three'].map(sticky).join(''),
    constraints: [
      location('one', 'a', 10) + location('one', 'b', '-INFINITY'),
      ...['two', 'three'].map((id) => location(id, 'c', 10) + location(id, 'a', '-INFINITY')),
    ].join(''),
  });
  const turns = plan(world);
  t.same(
    turns.map(({ node }) => node),
    ['b', 'c', 'a'],
  );
  t.equal(turns.flatMap(({ interruptions }) => interruptions).length, 3);
});

t.test('failback is predicted, and a live migration is no interruption', async (t) => {
  const world = new World({
    nodes: { a: {}, b: {} },
    resources: primitive('web') + primitive('vm', meta('vm', { 'allow-migrate': 'true' })),
    constraints: location('web', 'a', 100) + location('vm', 'a', 100),
  });
  t.same(planText(plan(world)), [
    '1. b: no interruption',
    '2. a',
    '   web moves from a to b',
    '   web moves from b to a, when a returns',
  ]);
});

t.test('resources that cannot leave a node are obstacles', async (t) => {
  const obstacles = (world: World) =>
    plan(world).flatMap(({ node, obstacle }) => (obstacle ? `${node}: ${obstacle}` : []));
  const nodes = { a: {}, b: {} };
  const onA = location('web', 'b', '-INFINITY');
  t.same(obstacles(new World({ nodes, resources: primitive('web'), constraints: onA })), [
    'a: no other node can take over web',
  ]);
  t.same(
    obstacles(new World({ nodes: { a: { 'master-db': 1001 }, b: { 'master-db': -1000 } }, resources: DATABASE })),
    ['a: no other node can take over db'],
  );
  const fence = '<primitive id="web" class="stonith" type="fence_dummy"/>';
  t.same(obstacles(new World({ nodes, resources: fence, constraints: onA })), [], 'a fence device need not run');
  const unmanaged = new World({ nodes, resources: primitive('web', meta('web', { 'is-managed': 'true' })) });
  [...unmanaged.cib.walk()].find(({ id }) => id === 'web-meta-is-managed')?.set('value', 'false');
  t.match(obstacles(unmanaged), [/^a: .*unmanaged or blocked.*: web$/]);
});
