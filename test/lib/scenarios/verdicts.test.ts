/** What `audit`, health, `why` and the graph say about configurations that vendors recommend. */
import { writeFileSync } from 'node:fs';
import t, { type Test } from 'tap';
import { schedulerWarning } from '../../../lib/scenarios/start.js';
import { clusterOf, DATABASE, POWER, service, start } from './cluster.js';

async function running(t: Test, statements: readonly string[], nodes = 3) {
  const cluster = await clusterOf(t.testdir(), statements.join('\n'), { nodes });
  start(cluster);
  return cluster;
}

const device = (node: string): string =>
  `primitive f-${node} stonith:fence_power params pcmk_host_list=${node} pcmk_delay_max=5\nlocation l-${node} f-${node} -inf: ${node}`;
const WITH_PRIMARY = [POWER, DATABASE, service('ip'), 'colocation c inf: ip dbs:Promoted'];

t.test('two nodes need a device each', async (t) => {
  const { run, step } = await running(t, [device('node1'), device('node2'), service('a'), 'location l a 50: node2'], 2);
  t.match(await step('audit'), { ok: true });
  t.match(await step('cluster health --strict'), { ok: true });
  await run('resource stop f-node2');
  t.match(await step('audit'), {
    ok: false,
    said: 'If node node2 fails: node2 cannot be fenced, which blocks recovery: its fence device f-node2 is disabled; a is not recovered',
  });
  t.match(await step('cluster health --strict'), { ok: false });
});

t.test('a database without scores is down', async (t) => {
  const cluster = await running(t, WITH_PRIMARY);
  const { step, file, saved } = cluster;
  writeFileSync(file, saved().replace(/<nvpair [^>]*"master-db"[^>]*>/g, ''));
  t.match(await step('audit'), {
    ok: false,
    said: /down after the pending actions: ip.*\n.*no promoted instance after/,
  });
  t.match((await step('cluster health')).said, 'db will have no promoted instance [resource-down]');
  t.match((await step('resource why dbs')).said, /no instance will be promoted.*no promotion score exists/s);
  start(cluster);
  t.match(await step('audit'), { ok: false, said: /already down: ip.*\n.*no promoted instance: db/ });
  t.match((await step('cluster health')).said, 'db has no promoted instance [resource-down]');
});

t.test('starting a stopped database is a remedy, although it has no scores', async (t) => {
  const cluster = await running(t, WITH_PRIMARY);
  const { run, step, file, saved } = cluster;
  await run('resource stop dbs');
  start(cluster);
  writeFileSync(file, saved().replace(/<nvpair [^>]*"master-db"[^>]*>/g, ''));
  t.match((await step('resource why ip')).said, /resource start dbs\n +then ip would run on /);
});

t.test('nothing to simulate is no approval', async (t) => {
  const { step } = await clusterOf(t.testdir(), `${POWER}\n${service('a')}`, { nodes: 0 });
  t.match(await step('audit'), { ok: false, said: 'No failure was simulated' });
});

t.test('the history that a refresh leaves does not change the audit', async (t) => {
  const { step, file, saved } = await running(t, [POWER, service('a'), 'location l a rule -inf: #uname ne node1']);
  const before = await step('audit resources');
  const probe = (entry: string): string => entry.replaceAll('start', 'monitor').replaceAll(':-1:0:', ':-1:7:');
  writeFileSync(
    file,
    saved().replace(
      /<lrm_rsc_op id="a_last_0" operation_key="a_start_0".*/,
      (entry) => probe(entry) + probe(entry).replace('_last_', '_last_failure_'),
    ),
  );
  t.match(saved(), 'a_last_failure_0');
  t.same(await step('audit resources'), { ...before, ok: false });
});

t.test('a history with numbered instances becomes idle', async (t) => {
  const { step, file, saved } = await running(t, WITH_PRIMARY);
  writeFileSync(file, saved().replaceAll('<lrm_resource id="db"', '<lrm_resource id="db:1"'));
  t.match(await step('audit'), { ok: true });
});

t.test('16 resources fit a screen, and restarts are listed', async (t) => {
  const groups = ['p', 'q', 'r'].flatMap((id) => [
    ...[1, 2, 3, 4].map((n) => service(id + n)),
    `group ${id} ${id}1 ${id}2 ${id}3 ${id}4`,
  ]);
  const { step } = await running(t, [
    ...WITH_PRIMARY,
    ...groups,
    service('b'),
    'order o Mandatory: p b',
    'rsc_defaults resource-stickiness=1',
  ]);
  const { said } = await step('audit');
  t.match(said, /^If resource p keeps failing: p moves to node\d; b restarts on node\d$/m);
  t.ok(
    said.split('\n').reduce((rows, line) => rows + Math.max(1, Math.ceil(line.length / 80)), 0) <= 24,
    'at 80 by 24',
    { said },
  );
});

t.test('a deprecation is a warning of health', async (t) => {
  const { step, file, saved } = await running(t, WITH_PRIMARY);
  writeFileSync(file, saved().replace('pacemaker-4.0', 'none'));
  t.match(await step('cluster health'), { ok: true, said: /^WARNING .*is deprecated/m });
});

t.test('why names the attribute of a rule, and the graph has rules and colocations', async (t) => {
  const { step, run } = await running(t, [...WITH_PRIMARY, service('a'), 'location guard a rule -inf: mounted ne yes']);
  t.match(
    (await step('resource why a')).said,
    /here mounted is not set.*fix what keeps the node attribute mounted of node1 from being yes/s,
  );
  await run('node attribute node1 set mounted no');
  t.match(
    (await step('resource why a')).said,
    /\(mounted ne yes; here mounted=no\).*crm node attribute node1 set mounted yes/s,
  );
  const { said } = await step('configure graph dot -');
  for (const text of [
    '"ip" -> "db" [label="inf with Promoted"',
    '[label="mounted ne yes"',
    '"guard 1" -> "a" [label="-inf"',
  ])
    t.match(said, text);
});

t.test('why suggests moving the primary, with the cost', async (t) => {
  const { step } = await running(t, WITH_PRIMARY);
  t.match(
    (await step('resource why ip node2 --full')).said,
    /move the promoted role of dbs to node2.*\n.*\nCost: db would be demoted on node1/,
  );
});

t.test('why names missing capacity, and what a start would evict', async (t) => {
  const resources = [
    service('a', 'utilization cpu=3'),
    service('b', 'meta priority=5 target-role=Stopped utilization cpu=2'),
  ];
  const { step, run } = await running(t, [
    POWER,
    ...resources,
    'property placement-strategy=utilization',
    'node 1: node1 utilization cpu=4',
  ]);
  t.match((await step('resource why b')).said, /, but .*a would stop on node1/);
  await run('resource start b');
  t.match((await step('resource why a node1')).said, 'needs cpu=3, but 2 is free (used by b)');
});

t.test('a Pacemaker that plans other actions is reported', async (t) => {
  const client = await (await running(t, [...WITH_PRIMARY, 'rsc_defaults resource-stickiness=1'])).session.cib();
  const warningFor = (actions: string) => {
    const simulate = async () => `<pacemaker-result><actions>${actions}</actions></pacemaker-result>`;
    return schedulerWarning(
      { call: (request) => client.call(request), installedScheduler: async () => ({ simulate }) },
      Date.UTC(2026, 0, 1),
    );
  };
  t.equal(await warningFor(''), undefined);
  t.match(
    await warningFor('<rsc_action action="move" resource="ip" source="node1" dest="node2"/>'),
    'the prediction may be wrong',
  );
});

t.test('Pacemaker 2 is reported if resources compete for capacity', async (t) => {
  const simulate = async () => '<pacemaker-result><actions/></pacemaker-result>';
  for (const [options, warns] of [
    ['dc-version=2.1.5 placement-strategy=balanced', true],
    ['dc-version=3.0.0 placement-strategy=balanced', false],
    ['dc-version=2.1.5', false],
  ] as const) {
    const client = await (await running(t, [POWER, `property ${options}`])).session.cib();
    const warning = await schedulerWarning(
      { call: (request) => client.call(request), installedScheduler: async () => ({ simulate }) },
      Date.UTC(2026, 0, 1),
    );
    t.equal(/Pacemaker 2.1.5 may place/.test(warning ?? ''), warns, options);
  }
});

t.test('a resource whose stop is blocked is neither stopped nor started', async (t) => {
  const { test } = await running(t, [POWER, service('fs', 'op stop on-fail=block'), 'rsc_ticket t site: fs']);
  const events = 'scenario "blocked"\nticket grant site\nfail stop of fs\nticket revoke site';
  for (const state of ['stopped', 'started'])
    t.match(await test(`${events}\nexpect fs ${state}`), { ok: false, said: 'where it may be active' });
});

t.test('a primary whose demotion is blocked may be promoted', async (t) => {
  const database = DATABASE.replace('\n', ' op demote on-fail=block\n');
  const { test } = await running(t, [POWER, database, 'rsc_ticket t site: dbs:Promoted']);
  const scenario = (fault: string) =>
    `scenario "demotion"\nticket grant site\n${fault}\nticket revoke site\nexpect db not promoted`;
  t.match(await test(scenario('')), { ok: true });
  t.match(await test(scenario('fail demote of db')), { ok: false, said: 'where it may be active' });
});

t.test('a resource is not apart from an instance whose stop is blocked', async (t) => {
  const clone = [service('fs', 'op stop on-fail=block'), 'clone fss fs', 'location off fss rule -inf: defined off'];
  const { test } = await running(t, [POWER, ...clone, service('a'), 'location l a inf: node1']);
  const events = 'scenario "blocked"\nfail stop of fs on node1\nattribute node1 off=1';
  for (const expectation of ['a started apart from fs', 'fs started apart from a'])
    t.match(await test(`${events}\nexpect ${expectation}`), { ok: false, said: 'where it may be active' });
});

t.test('a guest whose container fails to start is not fenced', async (t) => {
  const { test } = await running(t, [POWER, service('vm', 'meta remote-node=guest'), 'location home vm 100: node1']);
  t.match(await test('scenario s\nfail start of vm on node2\nmove vm to node2\nexpect no node fenced'), { ok: true });
  t.match(await test('scenario s\nfail monitor of vm\nexpect guest fenced'), { ok: true });
});

t.test('an idle cluster retries a failed promotion only at its next event', async (t) => {
  const database = DATABASE.replace('\n', ' op promote on-fail=demote\n');
  const { test } = await running(t, [POWER, database, 'location primary dbs role=Promoted 50: node1']);
  const events = 'scenario s\nfail promote of db on node2\nattribute node2 master-db=1000';
  t.match(await test(`${events}\nexpect db promoted on node1`), {
    ok: true,
    said: 'the promote of db on node2 is retried only when the next event or cluster-recheck-interval makes',
  });
});

t.test('a password that another tool has masked does not repair a resource', async (t) => {
  const { test, file, saved } = await running(t, [POWER, service('a', 'params passwd=secret')]);
  const entry = /<lrm_rsc_op id="a_last_0" operation_key="a_start_0".*/;
  const failed = saved().replace(entry, (text) => text.replace('rc-code="0"', 'rc-code="6"'));
  const scenario = 'scenario s\ncleanup a\nexpect a started';
  writeFileSync(file, failed.replace('value="secret"', 'value="****"'));
  t.match(await test(scenario), { ok: false, said: 'with status 6 again' });
  writeFileSync(file, failed.replace('value="secret"', 'value="corrected"'));
  t.match(await test(scenario), { ok: true, said: 'the new parameters of a are valid' });
});
