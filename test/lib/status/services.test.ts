/** The table of services, on histories that are written out by hand. */
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { serviceGraph } from '../../../shell/graph/services.js';
import { dependencyTree } from '../../../shell/graph/tree.js';
import { cibWith, meta, pairs, primitive } from '../../harness/cib.js';
import { bench } from '../../shell/harness.js';

const NOW = Date.UTC(2026, 0, 1);
const NODES = ['n1', 'n2', 'n3'];
const EXITS = { running: 0, stopped: 7 };

/** `node resource operation`, and optionally `pending`, `failed` or `old`. Everything else was probed as stopped. */
function statusOf(ids: string[], history: string[], scores: string[], lost?: string): string {
  const entry = (node: string, id: string): string => {
    const [, , task = 'monitor', how] =
      history.map((line) => line.split(' ')).find(([n, r]) => n === node && r === id) ?? [];
    const expected = task === 'monitor' ? EXITS.stopped : EXITS.running;
    const rc = how === 'pending' ? 193 : how === 'failed' ? 1 : expected;
    const status = how === 'pending' ? -1 : 0;
    const key = `1:1:${expected}:00000000-0000-0000-0000-000000000000`;
    return `<lrm_resource id="${id}" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="${id}_last_${how === 'failed' ? 'failure_' : ''}0" operation_key="${id}_${task}_0" operation="${task}" on_node="${node}" call-id="${how === 'pending' ? -1 : 5}"
        rc-code="${rc}" op-status="${status}" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" transition-key="${key}" transition-magic="${status}:${rc};${key}"
        last-rc-change="${NOW / 1000 - (how === 'old' ? 86400 : 2)}"/></lrm_resource>`;
  };
  return NODES.map((node) => {
    const member =
      node === lost ? 'in_ccm="false" crmd="offline" join="down"' : 'in_ccm="true" crmd="online" join="member"';
    const score = scores.includes(node) ? pairs('instance_attributes', `s-${node}`, { 'master-db': 10 }) : '';
    return `<node_state id="${node}" uname="${node}" ${member} expected="member">
      <transient_attributes id="${node}">${score}</transient_attributes>
      <lrm id="${node}"><lrm_resources>${ids.map((id) => entry(node, id)).join('')}</lrm_resources></lrm></node_state>`;
  }).join('');
}

interface Case {
  resources: string;
  constraints?: string;
  history?: string[];
  scores?: string[];
  lost?: string;
}

function clusterOf({ resources, constraints = '', history = [], scores = [], lost }: Case): string {
  const all = `${resources}<primitive id="power" class="stonith" type="fence_lab"/>`;
  const ids = [...resources.matchAll(/<primitive id="(\w+)"/g)].map(([, id]) => id as string);
  return cibWith({
    nodes: NODES.map((name) => `<node id="${name}" uname="${name}"/>`).join(''),
    resources: all,
    constraints,
    status: statusOf(ids, history, scores, lost),
  }).replace('<cib ', '<cib crm_feature_set="3.20.0" have-quorum="1" dc-uuid="n1" ');
}

const location = (id: string, resource: string, node: string, score = '-INFINITY', more = '') =>
  `<rsc_location id="${id}" rsc="${resource}" node="${node}" score="${score}" ${more}/>`;
const colocation = (dependent: string, primary: string, more = '') =>
  `<rsc_colocation id="c" rsc="${dependent}" with-rsc="${primary}" score="INFINITY" ${more}/>`;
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
  t.match(output(), /\na +moving .*\nc +running .* ban:n3\nb +running .* ban-promoted:3 nodes\n$/);
});

t.test('an optional order does not choose the root of the tree', async (t) => {
  const constraints = `${colocation('a', 'proxys')}<rsc_order id="o" first="a" then="proxys" kind="Optional"/>`;
  const cib = parseXml(clusterOf({ resources: A + clone('proxy'), constraints }));
  t.match(dependencyTree(await serviceGraph(cib, NOW)), /^proxys/);
});
