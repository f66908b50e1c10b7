import t from 'tap';
import { meta, pairs } from '../../harness/cib.js';
import { bench, SMALL } from '../harness.js';

const NOW = Date.UTC(2026, 0, 1);
const STATE = (id: string, name: string): string =>
  `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"/>`;
const UP = SMALL.replace('<status/>', `<status>${STATE('1', 'alpha')}${STATE('2', 'beta')}</status>`).replace(
  '<cib ',
  '<cib have-quorum="1" ',
);

t.test('why', async (t) => {
  const { run, output } = bench(t.testdir(), { cib: UP, now: NOW });
  t.ok(await run('resource why vip --full'));
  const text = output();
  t.match(text, 'vip is not running yet; a start is scheduled.');
  t.match(text, /alpha: 100, chosen \(vip\)\n +\+100 {2}location constraint vip-on-alpha\n/);

  await run('resource why web beta --full');
  t.match(output(), /web is not running on beta, and no start is scheduled\.[\s\S]*-INFINITY {2}colocation with vip/);
  t.equal(await run('resource why nothing'), false);
  t.match(output(), 'resource nothing not found');
});

t.test('why, with structured output', async (t) => {
  const { run, output } = bench(t.testdir(), { cib: UP, now: NOW, options: { format: 'json' } });
  await run('resource why web beta');
  t.match(JSON.parse(output()).result, { resource: 'web', node: 'beta', runs: false, kind: 'primitive' });
});

t.test('audit', async (t) => {
  const lonely = UP.replace(
    'score="100"',
    'score="100"/><rsc_location id="no" rsc="vip" node="beta" score="-INFINITY"',
  );
  const { run, output } = bench(t.testdir(), { cib: lonely, now: NOW });
  t.equal(await run('audit nodes'), false, 'it fails if anything would go down');
  t.match(
    output(),
    /^WARNING: fencing is disabled.*\n4 failures simulated: 1 of them.*\n\nLasting outages:\nIf node alpha fails: vip, web are not recovered\n/,
  );
  const json = bench(t.testdir({}), { cib: UP, now: NOW, options: { format: 'json' } });
  await json.run('audit nodes');
  t.match(JSON.parse(json.output()).result, [
    {
      failure: { kind: 'node', node: 'alpha' },
      down: [],
      moved: [{ resource: 'vip', from: ['alpha'], to: ['beta'] }, {}],
    },
    {},
  ]);
});

t.test('why advises starting a disabled fence device before confirming a lost node', async (t) => {
  const device = `<primitive id="power" class="stonith" type="fence_dummy"><meta_attributes id="m"><nvpair id="m-1" name="target-role" value="Stopped"/></meta_attributes></primitive>`;
  const cib = UP.replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"')
    .replace('<resources>', `<resources>${device}`)
    .replace(
      'uname="beta" in_ccm="true" crmd="online" join="member"',
      'uname="beta" in_ccm="false" crmd="offline" join="down"',
    );
  const { run, output } = bench(t.testdir(), { cib, now: NOW });
  await run('resource why vip');
  t.match(output(), /Fix: +crm resource start power\n/);
});

t.test("why names only the lost node's own disabled fence device", async (t) => {
  const device = (node: string, role: string): string =>
    `<primitive id="power-${node}" class="stonith" type="fence_dummy">${pairs('instance_attributes', `p-${node}`, { pcmk_host_list: node })}${meta(`power-${node}`, { 'target-role': role })}</primitive>`;
  for (const [alpha, beta, advice] of [
    ['Started', 'Stopped', /Fix: +crm resource start power-beta\n/],
    ['Stopped', 'Stopped', /Fix: +crm resource start power-beta\n/],
    ['Stopped', 'Started', '`stonith_admin --history beta --verbose`'],
  ] as const) {
    const cib = UP.replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"')
      .replace('<resources>', `<resources>${device('alpha', alpha)}${device('beta', beta)}`)
      .replace(
        /(?<=uname="beta" )in_ccm="true" crmd="online" join="member"/,
        'in_ccm="false" crmd="offline" join="down"',
      );
    const { run, output } = bench(t.testdir(), { cib, now: NOW });
    await run('resource why vip');
    t.match(output(), advice);
  }
});

t.test("why advises the start of a disabled bundle for the bundle's resource", async (t) => {
  const bundle = `<bundle id="box"><podman image="image"/><network control-port="3121"/>${meta('box', { 'target-role': 'Stopped' })}<primitive id="boxed" class="ocf" provider="pacemaker" type="Dummy"/></bundle>`;
  const { run, output } = bench(t.testdir(), { cib: UP.replace('<resources>', `<resources>${bundle}`), now: NOW });
  await run('resource why boxed');
  t.match(output(), /Fix: +crm resource start box\n/);
});
