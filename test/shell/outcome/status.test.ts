/** The exit status and the warnings say what became of a request. */

import t from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { SteppedCluster } from '../../harness/stepped-cluster.js';
import { bench } from '../harness.js';
import { shop } from './cluster.js';

for (const option of ['-w', '--follow'])
  for (const [lines, status] of [
    [['configure location net other rule -inf: not_defined net'], 3],
    [['node standby n2', 'resource move other n2'], 3],
    [['resource stop other', '-F configure location net other rule -inf: defined #uname', 'resource start other'], 3],
    [['resource stop db'], 0],
    [['resource ban other n2', 'resource ban other n1'], 0],
    [['node standby n2', 'node standby n1'], 0],
  ] as const)
    t.test(`${option} ${lines.join('; ')} gives ${status}`, async (t) => {
      const cluster = shop(t);
      for (const line of lines.slice(0, -1)) t.match(await cluster.run(`crm -w ${line}`), { status: 0 });
      t.match(await cluster.run(`crm ${option} ${lines.at(-1)}`), { status });
    });

for (const [rule, status] of [
  ['#uname eq nod1 and date gt 2000-01-01', 3],
  ['#uname eq nod1 and date gt 2999-01-01', 3],
  ['date lt 2000-01-01', 3],
  ['date spec years=1999', 3],
  ['#uname eq n1 and date gt 2999-01-01', 0],
  ['date spec years=2020 months=2 monthdays=29', 0],
] as const)
  t.test(`in an opt-in cluster, the rule ${rule} gives ${status}`, async (t) => {
    const cluster = shop(t);
    for (const line of ['property symmetric-cluster=false', `location when other rule 100: ${rule}`])
      await cluster.run(`crm -F -w configure ${line}`);
    t.match(await cluster.run('crm -F --follow configure delete other-home'), { status });
  });

t.test('two bans that each end can leave no time', async (t) => {
  const cluster = shop(t);
  const ban = (id: string, hours: string) =>
    cluster.run(`crm --follow configure location ${id} other rule -inf: date spec hours=${hours}`);
  t.match(await ban('late', '12-23'), { status: 0 });
  t.match(await ban('early', '0-10'), { status: 0 });
  await cluster.run('crm -w configure delete early');
  t.match(await ban('early', '0-11'), { status: 3 });
});

for (const suspension of ['maintenance on', 'resource unmanage other', 'node maintenance n1'])
  t.test(`a request says that ${suspension} defers it`, async (t) => {
    const cluster = shop(t);
    await cluster.run(`crm -w ${suspension}`);
    t.notMatch((await cluster.run('crm resource start other')).output, /deferred/);
    t.match(await cluster.run('crm resource move other n2'), { status: 0, output: /move of other is deferred/ });
    t.match(await cluster.run('crm resource stop other'), { status: 0, output: /stop of other is deferred/ });
  });

for (const option of ['', '-w ', '--follow '])
  for (const [line, failing] of [
    ['resource restart other', 'start other'],
    ['resource restart other', 'stop other'],
    ['resource move other n2 --clear', 'start other'],
  ] as const)
    t.test(`${option}${line} gives 3 if the ${failing} fails`, async (t) => {
      const cluster = shop(t);
      await cluster.run('crm -w configure rsc_defaults resource-stickiness=100');
      cluster.failing.add(failing);
      const { status, output } = await cluster.run(`crm -o json ${option}${line}`);
      t.equal(status, 3);
      t.match(JSON.parse(output).status, { code: 3, message: 'The change did not work' });
    });

t.test('a restart gives 3 if its time runs out, and 1 if it is refused', async (t) => {
  const cluster = shop(t);
  cluster.seconds.set('start other', 500);
  t.match(await cluster.run('crm -o core.idle_timeout=30 resource restart other'), { status: 3, output: /within 30/ });
  t.match(await cluster.run('crm --follow --no-interrupt resource restart db'), { status: 1 });
  t.match(await cluster.run('crm --follow resource restart nosuch'), { status: 1 });
});

/** Records that a probe has found `other` on n2 too. */
function findTwice({ root }: SteppedCluster): void {
  const [first, second] = [...root.walk()].filter(({ name, id }) => name === 'lrm_resource' && id === 'other') as [
    Element,
    Element,
  ];
  second.parent?.append(first.clone());
  second.remove();
}

t.test('a resource that is active twice has a state of its own, and is an error in health', async (t) => {
  const cluster = shop(t);
  await cluster.run('crm -w resource meta other set multiple-active block');
  findTwice(cluster);
  t.match((await cluster.run('crm get services other')).output, /^other\tmulti-active\tn1,n2/);
  const { run, output } = bench(t.testdirName, { cib: serialize(cluster.root), now: 1e12 });
  t.notOk(await run('cluster health --cib-only'));
  t.match(output(), /ERROR .*other is active on n1, n2 at once \[resource-multi-active\]/);
  t.match(await cluster.run('crm --follow configure set db.params.fake 1'), { status: 0 }, 'it did not work before');
});
