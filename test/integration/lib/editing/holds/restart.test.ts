import t from 'tap';
import { meta, pairs, primitive, type Sections } from '../../../../harness/cib.js';
import { type Caller, NODES, onlineCib, SteppedCluster } from '../../../../harness/stepped-cluster.js';

const directory = t.testdir();
const SLOW = '<operations><op id="a-start" name="start" interval="0" timeout="300s"/></operations>';
const ORDERED: Sections = {
  resources: primitive('a', SLOW) + primitive('b') + primitive('other', meta('other', { 'resource-stickiness': 1 })),
  constraints: '<rsc_order id="o" first="a" then="b"/>',
  acls: `<acl_role id="r"><acl_permission id="r1" kind="read" xpath="/cib"/>
<acl_permission id="r2" kind="write" xpath="//nvpair[@name='target-role']"/></acl_role><acl_target id="alice"><role id="r"/></acl_target>`,
};
const PROMOTABLE: Sections = {
  resources: `<clone id="a">${meta('a', { promotable: 'true' })}${primitive('p')}</clone>`,
  nodes: NODES.map(
    (name) =>
      `<node id="${name}" uname="${name}">${pairs('instance_attributes', `${name}-a`, { 'master-p': name === 'n1' ? 10 : -1 })}</node>`,
  ).join(''),
};
const clusterOf = (sections: Sections) => new SteppedCluster(directory, onlineCib(sections));

/** Runs another command at the first sleep. */
function meanwhile(cluster: SteppedCluster, line: string): Caller {
  let other: Promise<unknown> | undefined;
  return {
    async step(kind) {
      if (kind === 'sleep') other ??= cluster.run(line);
      await other;
    },
  };
}

for (const line of ['crm resource restart a', 'pcs resource restart a', 'crm_resource --restart -r a']) {
  t.test(line, async (t) => {
    let cluster = clusterOf(ORDERED);
    cluster.seconds.set('start a', 200);
    t.match(await cluster.run(line, { user: 'alice' }), { status: 0 }, 'a slow start, with the least rights');
    t.same(cluster.actions, ['stop b', 'stop a', 'start a', 'start b']);

    for (const other of ['crm resource stop other', 'crm resource stop b', line]) {
      cluster = clusterOf(ORDERED);
      t.match(await cluster.run(line, meanwhile(cluster, other)), { status: 0 }, `during it: ${other}`);
    }
    cluster = clusterOf(ORDERED);
    t.match(await cluster.run(line, meanwhile(cluster, 'crm resource start a')), { output: /a was not restarted/ });

    cluster = clusterOf(ORDERED);
    cluster.failing.add('stop a');
    const { status, output } = await cluster.run(line);
    t.not(status, 0);
    t.match(output, /a did not stop/);
    t.notMatch(output, /start again/);

    cluster = clusterOf(ORDERED);
    await cluster.run('crm_attribute -n start-failure-is-fatal -v false');
    await cluster.run('crm -w resource stop other');
    cluster.failing.add('start other');
    await cluster.run('crm resource start other');
    t.match(await cluster.run(line), { status: 0 }, 'beside a resource that keeps failing');
    t.ok(cluster.actions.filter((each) => each === 'start other').length > 1);

    cluster = clusterOf(PROMOTABLE);
    t.match(await cluster.run(line), { status: 0 });
    t.equal(cluster.actions.at(-1), 'promote p', 'waits for the promotion');
    const unscored = await cluster.run(line, meanwhile(cluster, 'crm_attribute -N n1 -n master-p -D'));
    t.not(unscored.status, 0);
    t.match(unscored.output, /p was not promoted again/);

    cluster = clusterOf(PROMOTABLE);
    const lines = new Map([
      [1, 'crm_attribute -N n1 -n master-p -D'],
      [60, 'crm_attribute -N n1 -n master-p -v 10'],
    ]);
    let sleeps = 0;
    const step = async (kind: string): Promise<void> => {
      const other = kind === 'sleep' && lines.get(++sleeps);
      if (other) await cluster.run(other);
    };
    t.match(await cluster.run(line, { step }), { status: 0 }, 'an idle cluster waits for the score');
    t.equal(cluster.actions.at(-1), 'promote p');
  });
}

t.test('a restart waits for no attribute if it has started no agent', async (t) => {
  const rule = '<rule id="r" score="-INFINITY"><expression id="e" attribute="down" operation="defined"/></rule>';
  const cluster = clusterOf({
    resources: primitive('a'),
    constraints: `<rsc_location id="l" rsc="a">${rule}</rsc_location><rsc_location id="m" rsc="a" node="n2" score="-INFINITY"/>`,
  });
  let sleeps = 0;
  const step = async (kind: string): Promise<void> => {
    if (kind === 'sleep' && ++sleeps === 1) await cluster.run('crm_attribute -N n1 -n down -v 1');
  };
  t.match(await cluster.run('crm resource restart a', { step }), { status: 3, output: /a did not start again/ });
  t.ok(sleeps < 60, `${sleeps} polls`);
});

t.test('a restart on one node keeps an earlier ban of the promoted role, and a later ban', async (t) => {
  const cluster = clusterOf(PROMOTABLE);
  await cluster.run('crm_resource --ban -r a -N n2 --promoted');
  const before = cluster.configuration;
  t.match(await cluster.run('pcs resource restart a n2'), { status: 0 });
  t.same(cluster.actions, ['stop p', 'start p']);
  t.equal(cluster.configuration, before);
  await cluster.run('pcs resource restart a n2', meanwhile(cluster, 'crm resource ban a n2'));
  t.same([...cluster.running], ['p@n1']);
});

t.test('a user who may only write target-role can stop a resource during its restart', async (t) => {
  for (const line of [
    'crm resource stop a',
    'pcs resource disable a',
    'crm_resource -r a -m -p target-role -v Stopped',
  ]) {
    const cluster = clusterOf(ORDERED);
    const step = async (): Promise<void> => {
      if (cluster.configuration.includes('STOPPED'))
        t.match(await cluster.run(line, { user: 'alice' }), { status: 0 }, line);
    };
    t.match(await cluster.run('crm resource restart a', { step }), {
      status: 3,
      output: /another command disabled it/,
    });
  }
});

t.test('another edit of the resource during its restart leaves no hold', async (t) => {
  for (const line of [
    'pcs resource meta a priority=1',
    'pcs resource group add g a',
    'crm resource meta a set priority 1',
    'crm configure monitor a 10s',
    'crm configure filter "sed s/300s/200s/" a',
    'crm configure filter "sed \'s/target-role/priority=1 target-role/\'" a',
  ]) {
    const cluster = clusterOf(ORDERED);
    const before = cluster.configuration;
    t.match(await cluster.run('crm resource restart a', meanwhile(cluster, line)), { status: 0 }, line);
    t.not(cluster.configuration, before);
    t.notMatch(cluster.configuration, 'target-role"');
  }
});

t.test('removing one resource of a restart leaves the others held', async (t) => {
  for (const line of ['pcs resource delete other', 'crm configure rename other new']) {
    const cluster = clusterOf({
      resources: ['a', 'b', 'c', 'other'].map((id) => primitive(id)).join(''),
      constraints: '<rsc_order id="ab" first="a" then="b"/><rsc_order id="bc" first="b" then="c"/>',
    });
    const removal = meanwhile(cluster, line);
    await cluster.run('crm resource restart a other', {
      step: async (kind) => (cluster.actions.includes('stop other') ? removal.step?.(kind) : undefined),
    });
    cluster.finish();
    t.ok(cluster.actions.includes('stop a'), line);
    t.notMatch(cluster.configuration, /target-role|id="other"/);
  }
});

t.test('an instance that awaits fencing after a failed start is not back', async (t) => {
  const cluster = clusterOf({
    crm_config: '',
    resources: `<primitive id="fence" class="stonith" type="fence_dummy"/>${primitive('a', SLOW.replace('timeout="300s"', 'on-fail="fence"'))}`,
    constraints: '<rsc_location id="l" rsc="a" node="n1" score="-INFINITY"/>',
  });
  cluster.failing.add('start a');
  t.match(await cluster.run('crm resource restart a'), { status: 3, output: /a did not start again/ });
});

t.test('the restart of a stopped resource fails if its start does', async (t) => {
  const operations = SLOW.replace('timeout="300s"', 'on-fail="block"');
  const cluster = clusterOf({ resources: primitive('a', meta('a', { 'target-role': 'Stopped' }) + operations) });
  cluster.failing.add('start a');
  t.match(await cluster.run('crm resource restart a'), { status: 3, output: /a did not start/ });
});

t.test('a restart succeeds if the start fails on one node and works on the next', async (t) => {
  const cluster = clusterOf({ resources: primitive('a') });
  cluster.onStart = () => cluster.failing.delete('start a') || cluster.failing.add('start a');
  t.match(await cluster.run('crm resource restart a'), { status: 0 });
  t.same(cluster.actions, ['stop a', 'start a', 'stop a', 'start a']);
});

t.test('a hold keeps the id of a pair that an ACL refers to', async (t) => {
  const cluster = clusterOf({
    resources: primitive('a', meta('a', { 'target-role': 'Started' })),
    acls: '<acl_role id="r"><acl_permission id="r1" kind="write" reference="a-meta-target-role"/></acl_role>',
  });
  const before = cluster.configuration;
  t.match(await cluster.run('crm resource restart a'), { status: 0 });
  t.same(cluster.actions, ['stop a', 'start a']);
  t.equal(cluster.configuration, before);
});
