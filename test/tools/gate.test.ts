/** One gate for every route: what refuses, and what accepts a refusal. */

import t, { type Test } from 'tap';
import { unsafelyForgotten } from '../../cib/cluster/forgetting.js';
import type { Node } from '../../cib/cluster/model/node.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { playedHarms } from '../../lib/editing/checks/harms/played.js';
import { meta, pairs, primitive } from '../harness/cib.js';
import { onlineCib, SteppedCluster } from '../harness/stepped-cluster.js';

/** `db` runs unmanaged on n2, whose cluster is then stopped, or lost. */
async function leftRunning(t: Test, { fencing = true, isLost = false, managed = false } = {}): Promise<SteppedCluster> {
  const cluster = new SteppedCluster(
    t.testdir(),
    onlineCib({
      crm_config: pairs('cluster_property_set', 'cib-bootstrap-options', {
        'fencing-enabled': String(fencing),
      }),
      resources: `<primitive id="power" class="stonith" type="fence_lab"/>${primitive('db', meta('db', { priority: 1 }))}`,
      constraints:
        '<rsc_location id="home" rsc="db" node="n2" score="10"/><rsc_location id="p" rsc="power" node="n1" score="10"/>',
    }),
  );
  if (!managed) await cluster.run('crm resource unmanage db');
  const state = cluster.root.child('status')?.child('node_state', 'n2');
  state?.set('in_ccm', 'false').set('crmd', 'offline').set('join', 'down');
  state?.set('expected', isLost ? 'member' : 'down');
  return cluster;
}

/** Each has all the force that it takes. */
const MANAGING = [
  'crm -F resource manage db',
  'crm -F configure set db.meta.is-managed true',
  'pcs resource manage db --force',
  'crm_resource --resource db --meta --delete-parameter is-managed --force',
  "cibadmin --delete-all --force --xpath //nvpair[@name='is-managed']",
];
const NO_FENCING = 'crm -F configure property fencing-enabled=false';
const ERASING = [
  'crm -F resource refresh db n2',
  'crm -F node delete n2',
  'pcs resource refresh db node=n2 --force',
  'crm_resource --refresh --force --resource db --node n2',
  "cibadmin --delete --force --xpath //node_state[@id='n2']",
  "cibadmin --delete --force --xpath //node[@id='n2']",
  'cibadmin --replace --force --scope status --xml-text <status/>',
];

for (const [lines, code, state] of [
  [MANAGING, 'fences-node', {}],
  [MANAGING, 'second-copy', { fencing: false }],
  [ERASING, 'second-copy', {}],
  [ERASING, 'second-copy', { fencing: false }],
  [ERASING, 'second-copy', { isLost: true }],
  [[NO_FENCING, 'crm -F resource meta db set requires quorum'], 'second-copy', { isLost: true, managed: true }],
  [[NO_FENCING], 'second-copy', { isLost: true }],
] as const)
  t.test(`only its override accepts ${code}: ${JSON.stringify(state)}`, async (t) => {
    for (const line of lines) {
      const cluster = await leftRunning(t, state);
      const epoch = cluster.root.get('epoch');
      const refusal = { status: 1, output: new RegExp(`stonith_admin --confirm n2.*--override ${code} accepts`, 's') };
      t.match(await cluster.run(line), refusal, line);
      t.match(await cluster.run(line, { env: { CIB_override: 'move-banned' } }), refusal, 'nor does another');
      t.equal(cluster.root.get('epoch'), epoch);
      t.ok(
        cluster.root
          .child('status')
          ?.child('node_state', 'n2')
          ?.some(({ id }) => id === 'db'),
      );
      t.notMatch((await cluster.run(`${line} --override ${code}`)).output, /accepts this/, `${line} --override`);
    }
  });

t.test('CIB_override does the same, and a mistyped code is an error', async (t) => {
  const cluster = await leftRunning(t, { fencing: false });
  for (const line of MANAGING)
    t.match(
      await cluster.run(`${line} --override second-cpy`),
      { status: /^(?:1|64)$/, output: /second-copy\?/ },
      line,
    );
  t.match(await cluster.run(MANAGING[4] ?? '', { env: { CIB_override: 'move-banned, second-copy' } }), { status: 0 });
  cluster.finish();
  t.ok(cluster.running.has('db@n1'));
});

t.test('a lost node is fenced, or without fencing counts as down', async (t) => {
  for (const fencing of [true, false]) {
    const cluster = await leftRunning(t, { fencing, isLost: true });
    t.match(await cluster.run('crm resource manage db'), { status: 0 });
  }
});

t.test('what changes nothing for the absent node passes', async (t) => {
  const cluster = await leftRunning(t);
  for (const line of [
    'crm_attribute --node n1 --name hana_roles --update 4:P',
    'crm_attribute --type crm_config --set-name SAPHanaSR --name hana_site_srHook --update SFAIL',
    'crm_standby --node n1 --on',
    'crm resource meta db set priority 2',
  ])
    t.match(await cluster.run(line), { status: 0, output: /^(?!.*warning)/is }, line);
  t.match(await cluster.run(MANAGING[4] ?? '', { env: { OCF_RESOURCE_INSTANCE: 'db' } }), { status: 0 }, 'an agent');
});

t.test('force does not rename a blocked resource, even if its successor would start on the same node', async (t) => {
  const resources = primitive('db', '<operations><op id="s" name="stop" interval="0" on-fail="block"/></operations>');
  const cluster = new SteppedCluster(t.testdir(), onlineCib({ resources }));
  cluster.failing.add('stop db');
  await cluster.run('crm -w resource stop db');
  await cluster.run('crm resource start db');
  t.match(await cluster.run('crm -F configure rename db db2'), { status: 1, output: /second copy of db/ });
});

t.test('a remote node counts as absent with the host of its connection', async (t) => {
  const resources = `<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>${primitive('db')}`;
  const constraints =
    '<rsc_location id="a" rsc="far" node="n2" score="10"/><rsc_location id="b" rsc="db" node="far" score="INFINITY"/>';
  const cluster = new SteppedCluster(t.testdir(), onlineCib({ resources, constraints }));
  t.ok(cluster.running.has('db@far'));
  cluster.root.child('status')?.child('node_state', 'far')?.set('remote_node', 'true').set('in_ccm', 'true');
  await cluster.run('crm resource unmanage db');
  t.match(await cluster.run('crm -F configure delete far'), { status: 1, output: /on far, which is online: manage/ });
  await cluster.run('crm resource manage db');
  await cluster.run('crm node maintenance n2');
  const state = cluster.root.child('status')?.child('node_state', 'n2');
  state?.set('in_ccm', 'false').set('crmd', 'offline').set('join', 'down').set('expected', 'down');
  t.match(await cluster.run('crm -F configure rename db db2'), {
    status: 1,
    output: /second copy of db.* on far.*--confirm n2/,
  });
});

t.test('a manual start or promotion needs the override', async (t) => {
  const cluster = await leftRunning(t);
  for (const line of ['pcs resource debug-start db --force', 'crm -F maintenance action db start'])
    t.match(await cluster.run(line), { status: 1, output: /second copy of db, which may still run on n2/ }, line);
});

t.test('an optional --force accepts the other findings, and a required one none', async (t) => {
  const cluster = new SteppedCluster(
    t.testdir(),
    onlineCib({
      resources: primitive('db'),
      constraints: '<rsc_location id="l" rsc="db" node="n2" score="-INFINITY"/>',
    }),
  );
  for (const [line, advice] of [
    ['crm_attribute --name maintenence-mode --update true', '--force'],
    ['crm_attribute --node n1 --name standby --update ture', '--force'],
    ['crm_standby --node n2 --update ture', '--override value-invalid'],
    ['crm_resource --resource db --meta -p is-manged -v false --force', '--override attribute-unknown'],
    ['crm_resource --resource db --move --node n2', '--override move-banned'],
  ] as const) {
    t.match(await cluster.run(line), { status: 1, output: /\(--override [a-z-]+ accepts this/ }, line);
    t.match(await cluster.run(`${line} ${advice}`), { status: 0 }, advice);
  }
});

t.test('a move that cannot arrive says why', async (t) => {
  const constraints = `<rsc_colocation id="c" rsc="db" with-rsc="fs" score="INFINITY"/>
    <rsc_location id="never" rsc="fs" node="n2" score="-INFINITY"/>
    <rsc_location id="home" rsc="web" node="n1" score="50"/>`;
  const resources = primitive('db') + primitive('fs') + primitive('web');
  const cluster = new SteppedCluster(t.testdir(), onlineCib({ resources, constraints }));
  const output = /db cannot move to n2, because it must run with fs, which is banned from that node by never/;
  t.match(await cluster.run('crm_resource --resource db --move --node n2'), { status: 1, output });
  await cluster.run('crm node standby n2');
  for (const line of [
    'crm resource move web n2',
    'crm resource clear web',
    'crm_resource --resource web --move --node n2',
  ])
    t.match(
      await cluster.run(line),
      { status: 0, ...(/move/.test(line) && { output: /in standby.*`crm node online n2`/ }) },
      line,
    );
});

t.test('a near miss of a node is an error, unless it may be a future node', async (t) => {
  const nodes = ['alpha', 'node1'].map((name) => `<node id="${name}" uname="${name}"/>`).join('');
  const cluster = new SteppedCluster(t.testdir(), onlineCib({ nodes, status: '', resources: primitive('db') }));
  let count = 0;
  for (const [name, status, output] of [
    ['alpah', 1, /did you mean alpha/],
    ['nod1', 1, /did you mean node1/],
    ['node12', 0, /WARNING.*node12/],
    ['NODE1', 0, /^(?!.*NODE1)/s],
  ] as const)
    for (const statement of [
      `location l${++count} db -inf: ${name}`,
      `location r${count} db rule -inf: #uname eq ${name}`,
      `primitive f${count} stonith:fence_none params pcmk_host_list=${name}`,
      `primitive m${count} stonith:fence_none params pcmk_host_map=${name}:1`,
      `primitive p${count} ocf:none:PostgreSQL params initial_primary=${name}`,
    ])
      t.match(await cluster.run(`crm configure ${statement}`), { status, output }, statement);
  t.match(await cluster.run('crm configure location soft db 10: nod1'), { status: 0 }, 'a preference');
});

t.test('a fraction, and a default that needs fencing', async (t) => {
  const cluster = new SteppedCluster(t.testdir(), onlineCib({ resources: primitive('db') }));
  for (const [line, status] of [
    ['resource meta db set priority 1.0', 0],
    ['configure op_defaults on-fail=fence', 1],
  ] as const)
    t.match(await cluster.run(`crm ${line}`), { status }, line);
});

t.test('a user who cannot see the fence device may not end the protection', async (t) => {
  const cluster = await leftRunning(t);
  const before = cluster.root.clone();
  before.child('configuration')?.child('resources')?.child('primitive', 'power')?.remove();
  before.set('have-quorum', '0');
  const after = before.clone();
  [...after.walk()].find((each) => each.get('name') === 'is-managed')?.remove();
  t.same(await playedHarms({ before, after }, 0, async () => false), [], 'the play shows nothing');
  t.match(await playedHarms({ before, after }, 0, async () => true), [{ text: /end the protection of db/ }]);
});

t.test('a refresh needs the override if no probe would find the running resource', async (t) => {
  const options = { 'fencing-enabled': 'false', 'enable-startup-probes': 'false' };
  const location = (discovery: string, node: string) =>
    `<rsc_location id="${node}" rsc="db" node="${node}" score="${node === 'n1' ? 10 : 0}" resource-discovery="${discovery}"/>`;
  for (const [sections, isRefused] of [
    [{ crm_config: pairs('cluster_property_set', 'options', options) }, true],
    [{ constraints: location('never', 'n1') }, true],
    [{ constraints: location('always', 'n1') + location('never', 'n2') }, false],
  ] as const)
    for (const line of ['crm resource refresh db', 'crm_resource --refresh --resource db']) {
      const cluster = new SteppedCluster(t.testdir(), onlineCib({ resources: primitive('db'), ...sections }));
      const { output } = await cluster.run(line);
      t.equal(/db may still run on n1, where no probe.*--override second-copy/s.test(output), isRefused, output);
    }
});

t.test('only an absent node can be confirmed as down', async (t) => {
  const isRefused = ({ root }: SteppedCluster): boolean => {
    const cluster = unpack(root, { now: 1e12 });
    const node = findNode(cluster, 'n2') as Node;
    return unsafelyForgotten(cluster, { kind: 'confirmation', node }).has(node);
  };
  const cluster = await leftRunning(t, { isLost: true, managed: true });
  t.notOk(isRefused(cluster));
  const state = cluster.root.child('status')?.child('node_state', 'n2');
  state?.set('in_ccm', 'true').set('crmd', 'online').set('join', 'member');
  t.ok(isRefused(cluster));
  for (const entry of state?.walk() ?? [])
    if (entry.id === 'db_last_0') entry.set('operation', 'stop').set('operation_key', 'db_stop_0').set('rc-code', '1');
  t.match(findNode(unpack(cluster.root, { now: 1e12 }), 'n2'), { online: true, unclean: true });
  t.ok(isRefused(cluster), 'even after a failed stop');
});
