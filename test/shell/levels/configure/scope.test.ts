/** A command affects what it names, and an id or a guard covers all that matters. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { obscuredNames } from '../../../../lib/command/crm-conf.js';
import { onlineCib, SteppedCluster } from '../../../harness/stepped-cluster.js';

const DUMMY = 'ocf:pacemaker:Dummy';

async function clusterWith(t: Test, ...statements: string[]) {
  const home = t.testdir();
  const cluster = new SteppedCluster(home, onlineCib({}));
  const file = join(home, 'site.crm');
  const load = (options: string, ...lines: string[]) => {
    writeFileSync(file, `${lines.join('\n')}\n`);
    return cluster.run(`crm ${options} configure load update ${file}`);
  };
  t.match(await load('-w', ...statements), { status: 0 }, 'set-up');
  return { cluster, load };
}

t.test('the plan covers the position of a referenced set', async (t) => {
  const { load } = await clusterWith(t, `primitive a ${DUMMY} params $id=shared fake=10`);
  const first = `primitive c ${DUMMY} params $id-ref=shared params fake=30`;
  const second = `primitive c ${DUMMY} params fake=30 params $id-ref=shared`;
  const idOf = async (statement: string) => /Plan id: (\w+)/.exec((await load('--dry-run', statement)).output)?.[1];
  t.not(await idOf(first), await idOf(second));
  await load('-w', first);
  t.match((await load('--dry-run', second)).output, /^[-+ ].*params \$id-ref=shared/m);
});

t.test("an exclusive location passes to all of a deleted group's members", async (t) => {
  const members = ['a', 'b'].map((id) => `primitive ${id} ${DUMMY}`);
  const { cluster } = await clusterWith(
    t,
    ...members,
    'group g a b',
    'location only g resource-discovery=exclusive 100: n1',
  );
  await cluster.run('crm -w configure delete g');
  t.same([...cluster.running].sort(), ['a@n1', 'b@n1']);
});

t.test('an assignment of copy never reaches the original', async (t) => {
  const { cluster } = await clusterWith(t, `primitive web.a ${DUMMY} params fake=1`);
  const before = cluster.configuration;
  t.match(await cluster.run('crm configure copy web.a web web.a.params.fake=2'), { status: 1 });
  t.equal(cluster.configuration, before);
  t.match(await cluster.run('crm configure copy web.a web web.params.fake=2'), { status: 0 });
});

t.test('rsctest refuses a resource that the status shows as active', async (t) => {
  const { cluster } = await clusterWith(t, `primitive db ${DUMMY}`);
  t.match(await cluster.run('crm configure rsctest db'), { status: 1, output: /db is active on n1.*Stop all/s });
});

t.test('pcs resource disable --safe --no-strict allows a switchover, but no demotion', async (t) => {
  const { cluster } = await clusterWith(
    t,
    `primitive x ${DUMMY}`,
    `primitive y ${DUMMY}`,
    'primitive pg ocf:pacemaker:Stateful',
    'clone pgs pg meta promotable=true',
    'location x-home x inf: n2',
    'location first pgs role=Promoted 10: n1',
    'location second pgs role=Promoted 5: n2',
    'colocation with-x 1000: pgs:Promoted x',
  );
  t.match(await cluster.run('pcs resource disable x --safe --no-strict --brief'), { status: 0 });
  await cluster.run('crm -w configure colocation with-y inf: pgs:Promoted y');
  t.match(await cluster.run('pcs resource disable y --safe --no-strict --brief'), { status: 1, output: /pg/ });
});

t.test('a user or group needs no role', async (t) => {
  const { cluster } = await clusterWith(t, 'acl_target joe', 'acl_group staff');
  t.match((await cluster.run('crm configure show joe staff')).output, /^acl_target joe\nacl_group staff\n$/);
});

t.test('the defaults need no node', async (t) => {
  const { cluster } = await clusterWith(t, 'op_defaults timeout=60s', 'rsc_defaults priority=1');
  t.same(await cluster.run('crm_attribute --type op_defaults --name timeout -G -q'), { status: 0, output: '60s\n' });
  t.same(await cluster.run('crm_attribute --type rsc_defaults --name priority -G -q'), { status: 0, output: '1\n' });
});

t.test('obscure_pattern may have commas and quotes', async (t) => {
  for (const option of ['owner, site', '"owner site"', "'owner','site'"])
    for (const name of ['owner', 'site']) t.match(name, obscuredNames(option) as RegExp, option);
});
