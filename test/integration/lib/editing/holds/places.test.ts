/** A restart brings resources back where they ran, and its plan says where they will be. */
import t from 'tap';
import { CibError } from '../../../../../cib/result/error.js';
import { PreviewClient } from '../../../../../lib/clients/cib/preview.js';
import { restartImpact } from '../../../../../lib/editing/holds/restart-plan.js';
import { effectText, type Impact } from '../../../../../lib/editing/impact.js';
import { cleanUpBeforeExit } from '../../../../../lib/os/before-signal.js';
import type { Written } from '../../../../../lib/outcome/expectation.js';
import { schedule } from '../../../../../lib/scheduler/schedule.js';
import { queryWaits } from '../../../../../lib/status/waits.js';
import { applyChange, plan } from '../../../../../web/change/plan.js';
import { Previews } from '../../../../../web/change/previews.js';
import { meta, pairs, primitive, type Sections } from '../../../../harness/cib.js';
import { NODES, onlineCib, SteppedCluster } from '../../../../harness/stepped-cluster.js';

const directory = t.testdir();
const LINES = ['crm resource restart a', 'pcs resource restart a'];
const ACLS = `<acl_role id="r"><acl_permission id="r1" kind="read" xpath="/cib"/>
<acl_permission id="r2" kind="write" xpath="//nvpair[@name='target-role']"/></acl_role><acl_target id="alice"><role id="r"/></acl_target>`;
const STICKY = `<rsc_defaults>${pairs('meta_attributes', 'defaults', { 'resource-stickiness': 100 })}</rsc_defaults>`;
const prefers = (id: string): string => `<rsc_location id="${id}-home" rsc="${id}" node="n1" score="50"/>`;
const ORDER = '<rsc_order id="o" first="a" then="b"/>';

const SHAPES: Readonly<Record<string, Sections>> = {
  'a dependant': { resources: primitive('a') + primitive('b'), constraints: ORDER + prefers('a') + prefers('b') },
  'its own role': { resources: primitive('a', meta('a', { 'target-role': 'Started' })), constraints: prefers('a') },
  'a group': { resources: `<group id="a">${primitive('x')}${primitive('y')}</group>`, constraints: prefers('a') },
  'a clone': {
    resources: `<clone id="a">${meta('a', { 'clone-max': 1 })}${primitive('x')}</clone>`,
    constraints: prefers('a'),
  },
  'a tie': { resources: primitive('a'), defaults: '' },
};

/** Everything runs on n2, although it would start on n1. */
async function displaced(sections: Sections, isOurs = true): Promise<SteppedCluster> {
  const cib = onlineCib({ defaults: STICKY, acls: ACLS, ...sections });
  const cluster = new SteppedCluster(
    directory,
    isOurs ? cib.replaceAll('<node_state ', '<node_state dc-term="x" ') : cib,
  );
  for (const value of ['on', 'off']) {
    await cluster.run(`crm_attribute -N n1 -n standby -v ${value}`);
    cluster.finish();
  }
  cluster.actions.length = 0;
  return cluster;
}

const placesIn = ({ running }: SteppedCluster): string[] => [...running].sort();
const linesOf = ({ effects }: Impact): string[] =>
  effects
    .map((effect) =>
      effectText(effect)
        .replace(/ +/g, ' ')
        .replace(/ \(.*?\)/, ''),
    )
    .sort();

async function planned(cluster: SteppedCluster): Promise<string[]> {
  const { client, waiter } = cluster.direct();
  const preview = await PreviewClient.of(client, waiter.now);
  const impact = await restartImpact(preview, preview.cib, ['a'], waiter.now());
  t.equal(preview.writes, 0);
  return linesOf(impact);
}

for (const [name, sections] of Object.entries(SHAPES)) {
  t.test(`with ${name}, the least rights restart it in place`, async (t) => {
    for (const line of LINES) {
      const cluster = await displaced(sections);
      const before = placesIn(cluster);
      t.match(before, [/@n2$/]);
      t.match(
        await planned(cluster),
        before.map(() => /^Restart \S+ on n2$/),
      );
      const { status, output } = await cluster.run(line, { user: 'alice' });
      cluster.finish();
      t.equal(status, 0, output);
      t.same(placesIn(cluster), before, line);
      t.equal(cluster.actions.length, 2 * before.length, 'one stop and one start each');
      t.notMatch(cluster.configuration + output, /held-for|STARTED|instead/);
    }
  });
}

t.test('the primary is promoted again, although the score of another instance arrives first', async (t) => {
  const cluster = await displaced({
    resources: `<clone id="a">${meta('a', { promotable: 'true' })}${primitive('p')}</clone>`,
    nodes: NODES.map((name) => `<node id="${name}" uname="${name}"/>`).join(''),
  });
  const score = (node: string, change: string) =>
    cluster.run(`crm_attribute -l reboot -N ${node} -n master-p ${change}`);
  for (const node of ['n2', 'n1']) {
    await score(node, '-v 5');
    cluster.finish();
  }
  t.same(await planned(cluster), ['Restart p:0 on n1', 'Restart p:1 on n2 - the Promoted instance']);
  const primaries = (): string[] =>
    schedule(cluster.root, { now: cluster.direct().waiter.now().getTime() }).changes.flatMap((change) =>
      change.kind === 'resource' && change.change === 'Promote' ? (change.destination ?? change.origin ?? '') : [],
    );
  const seen = new Set<string>();
  const step = async (): Promise<void> => {
    if (cluster.configuration.includes('STOPPED') && !seen.has('stop')) {
      seen.add('stop');
      for (const node of NODES) await score(node, '-D');
    } else if (!cluster.configuration.includes('STOPPED') && seen.has('stop') && !seen.has('start')) {
      seen.add('start');
      await score('n1', '-v 5');
      t.same(primaries(), [], 'n1 is not promoted meanwhile');
      await score('n2', '-v 5');
      t.same(primaries(), ['n2']);
    }
  };
  t.same(await cluster.run('pcs resource restart a', { step }), { status: 0, output: 'a successfully restarted\n' });
  t.equal(seen.size, 2);
});

t.test('a node that is no longer allowed gives a warning', async (t) => {
  const cluster = await displaced(SHAPES['a group'] as Sections);
  let ban: Promise<unknown> | undefined;
  const step = async (kind: string) =>
    void (kind === 'sleep' && (await (ban ??= cluster.run('crm_resource --ban -r a -N n2'))));
  t.match(await cluster.run('crm resource restart a', { step }), {
    status: 0,
    output: /a came back on n1 instead of n2/,
  });
});

t.test('on Pacemaker, the plan shows the move', async (t) => {
  const cluster = await displaced(SHAPES['its own role'] as Sections, false);
  t.same(await planned(cluster), ['Move a from n2 to n1']);
  t.match(await cluster.run('pcs resource restart a'), { status: 0, output: /a came back on n1 instead of n2/ });
});

t.test('crm_resource places the resource and its dependants anew', async (t) => {
  const cluster = await displaced(SHAPES['a dependant'] as Sections);
  t.match(await cluster.run('crm_resource --restart -r a'), { status: 0 });
  t.same(placesIn(cluster), ['a@n1', 'b@n1']);
});

t.test('the stopped members of a group keep it in place', async (t) => {
  const resources = `<group id="g">${primitive('x')}${primitive('a')}${primitive('y')}</group>`;
  const cluster = await displaced({ resources, constraints: prefers('g').replace('50', '250') });
  t.match(await cluster.run('crm resource restart a'), { status: 0 });
  t.same(cluster.actions, ['stop y', 'stop a', 'start a', 'start y']);
});

t.test('a resource that waits for capacity does not get that of the restart', async (t) => {
  const cpu = (id: string): string => pairs('utilization', `${id}-cpu`, { cpu: 1 });
  const cluster = await displaced({
    nodes: `<node id="n1" uname="n1"/><node id="n2" uname="n2">${cpu('n2')}</node>`,
    resources:
      primitive('a', cpu('a')) + primitive('spare', meta('spare', { 'target-role': 'Stopped' }) + cpu('spare')),
  });
  await cluster.run('crm -w configure property placement-strategy=utilization');
  await cluster.run('crm_resource -r spare --meta -d target-role');
  cluster.finish();
  cluster.actions.length = 0;
  t.match(await cluster.run('crm resource restart a'), { status: 0 });
  t.same([cluster.actions, placesIn(cluster)], [['stop a', 'start a'], ['a@n2']]);
});

t.test('the places of an abandoned restart lapse', async (t) => {
  for (const [seconds, places] of [
    [10, ['a@n2', 'b@n2']],
    [600, ['a@n1', 'b@n1']],
  ] as const) {
    const cluster = await displaced(SHAPES['a dependant'] as Sections);
    const step = async (): Promise<void> => {
      if (cluster.configuration.includes('STOPPED')) throw new CibError('ENOTCONN');
    };
    await cluster.run('crm resource restart a', { step });
    cluster.finish();
    await cluster.direct().waiter.sleep?.(seconds * 1000);
    await cluster.run('crm -w resource start a');
    t.same(placesIn(cluster), places, `after ${seconds} s`);
  }
});

t.test('the hold is written only under the plan that was approved last', async (t) => {
  const dependant = (id: string) => `cibadmin -C -o constraints -X <rsc_order\tid="o${id}"\tfirst="a"\tthen="${id}"/>`;
  for (const [line, moment, expected] of [
    [dependant('b'), 'question', ['c', 'b']],
    [dependant('b'), 'write', ['c', 'b']],
    ['crm_attribute -n batch-limit -v 9', 'write', ['c']],
  ] as const) {
    const cluster = await displaced({ resources: primitive('a') + primitive('b') + primitive('c') });
    await cluster.run(dependant('c'));
    const asked: string[] = [];
    let other: Promise<unknown> | undefined;
    const prompter = async (question: string): Promise<string> => {
      t.notMatch(cluster.configuration, 'STOPPED');
      asked.push(/interrupts (.*)\. Do/.exec(question)![1]!);
      if (moment === 'question') await (other ??= cluster.run(line));
      return 'y';
    };
    // The first request after the question only asks for the version.
    let requests = 0;
    const step = async (): Promise<void> => {
      if (asked.length > 0 && ++requests === 2) await (other ??= cluster.run(line));
    };
    t.match(await cluster.run('crm resource restart a', { prompter, step }), { status: 0 });
    t.same(asked, expected, `${line} at the ${moment}`);
  }
});

t.test("an instance of a cloned group's member is refused", async (t) => {
  const resources = `<clone id="c"><group id="g">${primitive('x')}${primitive('y')}</group></clone>`;
  const cluster = new SteppedCluster(directory, onlineCib({ resources }));
  for (const line of ['pcs resource restart y:1', 'crm_resource --restart -r y:1', 'crm_resource --restart -r g:1'])
    t.match(await cluster.run(line), { status: /[^0]/, output: /Cannot operate on clone resource instance/ }, line);
  t.same(cluster.actions, []);
});

const ID = 'p.held-for-restart-4-was-unset.until-1800000000.a-on-n2';
const LEFTOVER = primitive(
  'a',
  `<meta_attributes id="m"><nvpair id="${ID}" name="target-role" value="STARTED"/></meta_attributes>`,
);

t.test('the pair that a killed restart of 0.8.0 has added overrides no default, and a start removes it', async (t) => {
  const cluster = await displaced({ resources: `<group id="g">${LEFTOVER}${primitive('b')}</group>` });
  await cluster.run('crm -w configure rsc_defaults target-role=Stopped');
  t.same(placesIn(cluster), []);
  await cluster.run('crm resource start a');
  t.notMatch(cluster.configuration, /held-for|STARTED/);
});

t.test('a stop that is written into that pair is no hold', async (t) => {
  const cluster = await displaced({ resources: LEFTOVER.replace('STARTED', 'STOPPED') });
  t.match((await cluster.run('crm configure save -')).output, /target-role=STOPPED/);
});

t.test('the status reports the hold of a killed restart, and its command ends it', async (t) => {
  const cluster = await displaced(SHAPES['a group'] as Sections);
  const step = async (): Promise<void> => {
    if (cluster.configuration.includes('STOPPED')) throw new CibError('ENOTCONN');
  };
  await cluster.run('crm resource restart a', { step });
  cluster.finish();
  const { client, waiter } = cluster.direct();
  t.same(await queryWaits(client, waiter.now().getTime()), [], 'its command may still be running');
  await waiter.sleep?.(60_000);
  t.match(await queryWaits(client, waiter.now().getTime()), [{ kind: 'hold', remedy: 'Run: crm resource start a' }]);
  const { output } = await cluster.run('crm get services');
  t.match(output, /^a\tdown\t/m);
  await cluster.run(/Run: (.*)/.exec(output)?.[1] ?? '');
  cluster.finish();
  t.equal(cluster.running.size, 2);
  t.same(await queryWaits(client, waiter.now().getTime()), []);
});

t.test('a server that exits releases its hold first', async (t) => {
  const cluster = await displaced({ resources: primitive('a') });
  let atExit: Promise<string> | undefined;
  const step = async (kind: string): Promise<void> => {
    if (kind === 'sleep') await (atExit ??= cleanUpBeforeExit().then(() => cluster.configuration));
  };
  t.match(await cluster.run('pcs resource restart a', { step }), { status: 1 });
  t.notMatch(await atExit, 'target-role"');
});

t.test('the page follows a restart that fails, and refuses one whose plan has changed', async (t) => {
  const cluster = await displaced({ resources: primitive('a') });
  const { client: restricted, waiter } = cluster.direct();
  // A user who may subscribe is not subject to ACLs.
  const subscribe = async () => () => {};
  // No trial is pending.
  const call: typeof restricted.call = (request) =>
    restricted.call(request.operation === 'trial' ? { operation: 'noop' } : request);
  const client = { ...restricted, subscribe, call };
  const planner = { previews: new Previews(), now: () => waiter.now().getTime(), mayGrant: true, waiter };
  const follow = async (change: () => Promise<Written>) => ({ ...(await change()), id: 'followed' });
  const request = { kind: 'operation', name: 'restart', subject: 'a' } as const;
  const { digest, problem } = await plan(client, request, planner);
  t.equal(problem, undefined);
  t.match(await applyChange(client, request, { digest: 'other' }, planner), { plan: { digest } });
  t.same(cluster.actions, []);
  cluster.failing.add('start a');
  t.same(await applyChange(client, request, { digest }, { ...planner, follow }), {
    revision: '',
    subject: 'restart a',
    outcome: 'followed',
  });
  t.same(placesIn(cluster), []);
  await t.rejects(applyChange(client, request, await plan(client, request, planner), planner), {
    message: /not running/,
  });
});
