/** The table of services, on histories that are written out by hand. */
import t from 'tap';
import { delaysValue, WAIT_ATTRIBUTE } from '../../../cib/document/blocks.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serviceGraph } from '../../../shell/graph/services.js';
import { dependencyTree } from '../../../shell/graph/tree.js';
import { meta, primitive } from '../../harness/cib.js';
import { type Case, clusterOf, colocation, location, NODES, NOW } from '../../harness/histories.js';
import { bench } from '../../shell/harness.js';

const clone = (id: string, settings = {}) =>
  `<clone id="${id}s">${meta(`${id}s`, { interleave: 'true', ...settings })}${primitive(id)}</clone>`;
const everywhere = (id: string) => NODES.map((node) => `${node} ${id} start old`);

const A = primitive('a');
const TO_N2 = location('cli-prefer-a', 'a', 'n2', 'INFINITY');
const GALERA = clone('db', { promotable: 'true', 'promoted-max': 3 });
const ONE_PRIMARY = ['n1 db promote old', ...everywhere('db')];
const STACK = { resources: clone('fs') + clone('app'), history: ['n1 fs start old', 'n1 app start old'] };
const fsBans = (prefix: string) =>
  colocation('apps', 'fss') + ['n2', 'n3'].map((node) => location(`${prefix}-on-${node}`, 'fss', node)).join('');

/** The id, state, holds and activity of a service. */
const CASES: [string, Case, string][] = [
  [
    'the stop of a move',
    { resources: A, constraints: TO_N2, history: ['n1 a stop pending'] },
    'a changing move:n2 moving',
  ],
  ['between stop and start', { resources: A, constraints: TO_N2, history: ['n1 a stop'] }, 'a down move:n2 moving'],
  [
    'the start of a move',
    { resources: A, constraints: TO_N2, history: ['n1 a stop', 'n2 a start pending'] },
    'a changing move:n2 moving',
  ],
  [
    'a start after a long stop',
    { resources: A, constraints: TO_N2, history: ['n1 a stop old'] },
    'a down move:n2 starting',
  ],
  ['a lost node', { resources: A, history: ['n2 a start old'], lost: 'n2' }, 'a unreachable - recovering'],
  [
    'a lost node that nothing replaces',
    {
      resources: A,
      constraints: location('l1', 'a', 'n1') + location('l3', 'a', 'n3'),
      history: ['n2 a start old'],
      lost: 'n2',
    },
    'a unreachable ban:n3,ban:n1 -',
  ],
  [
    "a clone's lost instance",
    { resources: clone('c'), history: everywhere('c'), lost: 'n2' },
    'cs unreachable - recovering',
  ],
  ['a node that has just begun to join', { resources: A, joining: ['n3', 1] }, 'a down - starting'],
  ['a node that does not finish joining', { resources: A, joining: ['n3', 600] }, 'a down - -'],
  ['a failed start', { resources: A, history: ['n2 a start failed'] }, 'a failed - recovering'],
  [
    'a stop',
    { resources: primitive('a', meta('a', { 'target-role': 'Stopped' })), history: ['n1 a stop pending'] },
    'a changing stop stopping',
  ],
  [
    'no node left',
    {
      resources: A,
      constraints: NODES.map((node) => location(`l-${node}`, 'a', node)).join(''),
      history: ['n1 a stop'],
    },
    'a down ban:n3,ban:n2,ban:n1 -',
  ],
  [
    'an address without a primary',
    {
      resources: A + clone('db', { promotable: 'true' }),
      constraints: colocation('a', 'dbs', 'with-rsc-role="Promoted"'),
      history: everywhere('db'),
    },
    'a down needs:dbs -',
  ],
  [
    'a promotion that needs a stopped resource',
    {
      resources: primitive('a', meta('a', { 'target-role': 'Stopped' })) + clone('db', { promotable: 'true' }),
      constraints: colocation('dbs', 'a', 'rsc-role="Promoted"'),
      history: everywhere('db'),
    },
    'dbs degraded needs:a -',
  ],
  ['one of three primaries', { resources: GALERA, history: ONE_PRIMARY, scores: ['n1'] }, 'dbs degraded - -'],
  [
    'all primaries that are allowed',
    {
      resources: GALERA,
      constraints: ['n2', 'n3']
        .map((node) => location(`l-${node}`, 'dbs', node, '-INFINITY', 'role="Promoted"'))
        .join(''),
      history: ONE_PRIMARY,
      scores: NODES,
    },
    'dbs running ban-promoted:n3,ban-promoted:n2 -',
  ],
  [
    'a lost primary without a successor',
    { resources: clone('db', { promotable: 'true' }), history: ['n2 db promote old', ...everywhere('db')], lost: 'n2' },
    'dbs unreachable - -',
  ],
  [
    'a dependency of a dependency that has its own nodes',
    {
      resources: STACK.resources + clone('top'),
      history: [...STACK.history, 'n1 top start old'],
      constraints: fsBans('only') + colocation('tops', 'apps').replace('"c"', '"c2"'),
    },
    'tops running needs:apps -',
  ],
  ['a dependency that was banned', { ...STACK, constraints: fsBans('cli-ban-fss') }, 'apps degraded needs:fss -'],
  ['a dependency that has its own nodes', { ...STACK, constraints: fsBans('only') }, 'apps running needs:fss -'],
];

for (const [name, each, expected] of CASES)
  t.test(name, async (t) => {
    const { run, output } = bench(t.testdir(), { cib: clusterOf(each), now: NOW });
    await run(`get services ${expected.split(' ')[0]}`);
    const [id, state, , , , holds, activity] = output().trim().split('\t');
    t.equal([id, state, holds, activity].join(' '), expected);
  });

t.test('a terminal shows the activity as the state, and summarises routine bans, which rank last', async (t) => {
  const bans = NODES.map((node) => location(`l-${node}`, 'b', node, '-INFINITY', 'role="Promoted"')).join('');
  const cib = clusterOf({
    resources: ['b', 'c', 'a'].map((id) => primitive(id)).join(''),
    constraints: TO_N2 + bans + location('cli-ban-c-on-n3', 'c', 'n3'),
    history: ['n1 a stop', 'n1 b start old', 'n1 c start old'],
  });
  const { run, output } = bench(t.testdir(), { cib, now: NOW, rows: 40, answers: [] });
  await run('get services a b c');
  t.match(
    output(),
    /\na +moving .*\nc +running .* ban:n3 +c +\S+ \S+\nb +running .* ban-promoted:3 nodes +b +\S+ \S+\n$/,
  );
});

t.test('an optional order does not choose the root of the tree', async (t) => {
  const constraints = `${colocation('a', 'proxys')}<rsc_order id="o" first="a" then="proxys" kind="Optional"/>`;
  const cib = parseXml(clusterOf({ resources: A + clone('proxy'), constraints }));
  t.match(dependencyTree(await serviceGraph(cib, NOW)), /^proxys/);
});

t.test(
  'a dependant of a resource that is being restarted is not left down, unless the restart was killed',
  async (t) => {
    const held =
      '<meta_attributes id="m"><nvpair id="r.held-for-restart-4-was-unset" name="target-role" value="STOPPED"/></meta_attributes>';
    for (const [history, activity] of [
      [['n1 b stop pending', 'n1 a stop'], 'starting'],
      [['n1 b stop', 'n1 a stop'], 'starting'],
      [['n1 b demote pending', 'n1 a stop old'], 'starting'],
      [['n1 b stop old', 'n1 a stop old'], '-'],
    ] as const) {
      const constraints = colocation('a', 'b') + location('home', 'b', 'n1', '100');
      const { run, output } = bench(t.testdir(), {
        cib: clusterOf({ resources: A + primitive('b', held), constraints, history: [...history] }),
        now: NOW,
      });
      await run('get services a');
      t.equal(output().trim().split('\t')[6], activity, `${history}`);
    }
  },
);

t.test('a terminal does not call a group with a disabled member running', async (t) => {
  const resources = `<group id="g">${A}${primitive('b', meta('b', { 'target-role': 'Stopped' }))}</group>`;
  const { run, output } = bench(t.testdir(), {
    cib: clusterOf({ resources, history: ['n1 a start old'] }),
    now: NOW,
    rows: 40,
    answers: [],
  });
  await run('get services g');
  t.match(output(), /g +partly stopped +n1/);
});

t.test('nothing is recovering while fencing fails', async (t) => {
  const lost = clusterOf({ resources: A, history: ['n2 a start old'], lost: 'n2' });
  const notice = delaysValue([{ kind: 'fencing', since: NOW / 1000, failures: 1, maxFailures: 10, nodes: ['n2'] }]);
  const { run, output } = bench(t.testdir(), {
    cib: lost.replace('<node_state id="n1"', `$& ${WAIT_ATTRIBUTE}="${notice}"`),
    now: NOW,
  });
  await run('get services a');
  t.match(output(), /^a\tunreachable\t.*\t-\ta\ta\t-\n$/);
});

t.test('a recovery in place lasts until the last member has started', async (t) => {
  const failure = `<lrm_rsc_op id="a_last_failure_0" operation_key="a_monitor_10000" operation="monitor" on_node="n1" call-id="3"
    rc-code="7" op-status="0" interval="10000" transition-key="1:1:0:u" transition-magic="0:7;1:1:0:u" last-rc-change="${NOW / 1000 - 5}"/>`;
  const cib = clusterOf({
    resources: `<group id="g">${A}${primitive('b')}</group>`,
    history: ['n1 a start', 'n1 b start pending'],
  });
  const { run, output } = bench(t.testdir(), {
    cib: cib.replace('<lrm_rsc_op id="a_last_0"', `${failure}$&`),
    now: NOW,
  });
  await run('get services g');
  t.match(output(), /^g\tchanging\t.*\trecovering\ta,b\tb\t-\n$/);
});

t.test('a clone with two primaries is not moved, since either could be meant', async (t) => {
  const cib = clusterOf({
    resources: clone('db', { promotable: 'true', 'promoted-max': 2 }),
    history: ['n1 db promote old', 'n2 db promote old', ...everywhere('db')],
    scores: NODES,
  });
  const { run, output } = bench(t.testdir(), { cib, now: NOW });
  await run('resource move dbs n3');
  t.match(output(), 'multiple nodes');
});

t.test('the last column says since when a service has run, or been promoted, on its node', async (t) => {
  const resources = `<group id="g">${A}${primitive('b')}</group>${primitive('c')}${clone('db', { promotable: 'true' })}`;
  const history = ['n1 a start old', 'n1 b start', 'n1 db promote old', 'n2 db start'];
  const { run, output } = bench(t.testdir(), { cib: clusterOf({ resources, history }), now: NOW });
  await run('get services g c dbs');
  t.same(
    output()
      .trimEnd()
      .split('\n')
      .map((line) => line.replace(/\t.*\t/, ' '))
      .sort(),
    ['c -', 'dbs 2025-12-31T00:00:00Z', 'g 2025-12-31T23:59:58Z'],
  );
});

t.test('a clone without a primary has the same word in every view, and its JSON state', async (t) => {
  const cib = clusterOf({ resources: clone('db', { promotable: 'true' }), history: everywhere('db') });
  for (const [line, word] of [
    ['get services dbs', /^dbs +down /m],
    ['describe dbs', /^State: +down\b/m],
    ['resource why dbs', /^dbs is down\b/],
    ['resource why dbs --full', /^dbs is down\b/],
  ] as const) {
    const text = bench(t.testdir(), { cib, now: NOW, rows: 40, answers: [] });
    await text.run(line);
    t.match(text.output(), word, line);
    const json = bench(t.testdir(), { cib, now: NOW, options: { format: 'json' } });
    await json.run(line);
    t.equal([JSON.parse(json.stdout()).result].flat()[0].state, 'degraded', line);
  }
});
