import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import t, { type Test } from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { COLUMNS, type Row, type TableName } from '../../../lib/status/rows/columns.js';
import { complete } from '../../../shell/complete/complete.js';
import { routeOf } from '../../../shell/terminal/route.js';
import { crmMon } from '../../../tools/crm_mon/main.js';
import { conformanceCibs } from '../../cib/conformance.js';
import { pairs, primitive } from '../../harness/cib.js';
import { invoke } from '../../harness/invoke.js';
import { largeCib } from '../../harness/large-cib/cib.js';
import { scaled } from '../../harness/scale.js';
import { onlineCib } from '../../harness/stepped-cluster.js';
import { commandOf, type Placed, problemsOf } from '../answer/validate.js';
import { bench, CONFIGURE, SMALL } from '../harness.js';

const now = Date.UTC(2024, 0, 1);

const started = (id: string): string => `<lrm_resource id="${id}" class="ocf" provider="pacemaker" type="Dummy">
  <lrm_rsc_op id="${id}_last_0" operation_key="${id}_start_0" operation="start" call-id="1" rc-code="0" op-status="0"
    interval="0" transition-key="1:1:0:u" transition-magic="0:0;1:1:0:u"/></lrm_resource>`;
const FAILED = started('site').replace(
  '</lrm_resource>',
  `<lrm_rsc_op id="site_last_failure_0" operation_key="site_monitor_10000" operation="monitor" call-id="2" rc-code="1"
    op-status="0" interval="10000" transition-key="2:1:0:u" transition-magic="0:1;2:1:0:u" last-rc-change="1700000000"
    exit-reason="no&#9;port&#10;80"/></lrm_resource>`,
);
const state = (node: string, history: string, attributes: Record<string, string>): string =>
  `<node_state id="${node}" uname="${node}" in_ccm="true" crmd="online" join="member" expected="member">
    <lrm id="${node}"><lrm_resources>${history}</lrm_resources></lrm><transient_attributes id="${node}">
    ${pairs('instance_attributes', `status-${node}`, attributes).replace(/(id="[^"]*)#/, '$1.')}</transient_attributes></node_state>`;

const CIB = onlineCib({
  nodes: `<node id="n1" uname="n1">${pairs('instance_attributes', 'own', { rack: 'a\\b', empty: '', password: 'x' })}</node>
    <node id="n2" uname="n2"/>`,
  resources: `<group id="web">${primitive('vip')}${primitive('site')}</group>
    <clone id="pings">${primitive('ping')}</clone>${primitive('idle')}`,
  constraints: `<rsc_colocation id="near" rsc="web" with-rsc="pings" score="INFINITY"/>
    <rsc_order id="chain" kind="Optional"><resource_set id="one"><resource_ref id="pings"/></resource_set>
      <resource_set id="two" action="stop"><resource_ref id="idle"/></resource_set></rsc_order>
    <rsc_location id="cli-ban-idle-on-n2" rsc="idle"><rule id="cli-ban-idle-on-n2-rule" score="-INFINITY">
      <expression id="cli-ban-idle-on-n2-expr" attribute="#uname" operation="eq" value="n2"/>
      <date_expression id="cli-ban-idle-on-n2-lifetime" operation="lt" end="2030-01-01 02:00:00 +02:00"/></rule></rsc_location>
    <rsc_location id="any" rsc-pattern="^id" node="n1" score="5"/>
    <rsc_ticket id="needs" rsc="front" ticket="never" loss-policy="stop"/>`,
  defaults: '<tags><tag id="front"><obj_ref id="vip"/><obj_ref id="idle"/></tag></tags>',
  status: `${state('n1', started('vip') + FAILED + started('ping'), { 'fail-count-site#monitor_10000': '2' })}
    ${state('n2', started('ping'), { pingd: '100' })}
    <tickets><ticket_state id="paris" granted="true" last-granted="1700000000"/></tickets>`,
});

/** Each command, the fields to keep, and the rows. */
const CASES: readonly (readonly [line: string, fields: readonly number[], ...rows: string[]])[] = [
  ['resources web', [1, 2, 3, 4, 5, 8], 'vip Started n1 false active web', 'site Started n1 true failed web'],
  ['resources type:group', [1], 'vip', 'site'],
  ['nodes type:node', [1], 'n1', 'n2'],
  ['constraints type:colocation', [1], 'near'],
  ['resources pings', [1, 3], 'ping n1', 'ping n2'],
  ['resources ping N2', [1, 3], 'ping n2'],
  ['resources front', [1, 2, 3, 5], 'vip Started n1 active', 'idle Stopped - stopped'],
  ['resource n2 --header', [1, 3], 'id node', 'ping n2'],
  ['nodes', [1, 2, 6, 8], 'n1 online true 3', 'n2 online false 1'],
  ['failures web', [1, 2, 3, 4, 5, 6, 7, 9], 'site n1 monitor 10000 2 2023-11-14T22:13:20Z 1 no\\tport\\n80'],
  ['failures vip', [1]],
  ['failures n2', [1]],
  ['attributes n1', [2, 3, 4], 'empty forever -', 'password forever ******', 'rack forever a\\\\b'],
  ['attributes n2', [1, 2, 3, 4], 'n2 pingd reboot 100'],
  ['constraints site', [1, 2, 3, 5, 7], 'near colocation web pings 1000000'],
  ['constraints chain', [3, 4, 8, 9], 'pings - Optional 1', 'idle stop Optional 2'],
  ['constraints idle', [1, 3], 'chain pings', 'chain idle', 'cli-ban-idle-on-n2 idle', 'any /^id/', 'needs front'],
  ['constraints n2', [5, 7, 11], 'n2 -1000000 2030-01-01T00:00:00Z'],
  [
    'services',
    [1, 2, 3, 5, 6],
    'web failed n1 1 ticket:never',
    'idle stopped - 0 ban:n2,ticket:never',
    'pings running n1,n2 0 -',
  ],
  ['services site', [1], 'web'],
  ['services n2', [1], 'pings'],
  ['tickets', [1, 2, 4], 'paris true 2023-11-14T22:13:20Z', 'never false -'],
];

t.test('in a pipe, cut, awk and read see the same fields', async (t) => {
  const { run, stdout } = bench(t.testdir(), { cib: CIB, now });
  for (const [line, fields, ...rows] of CASES) {
    t.ok(await run(`get ${line}`), line);
    const input = stdout();
    const readers = [
      `cut -f${fields} | tr '\\t' ' '`,
      `awk -F'\\t' '{print ${fields.map((at) => `$${at}`)}}'`,
      `while IFS='\t' read -r f1 f2 f3 f4 f5 f6 f7 f8 f9 f10 f11; do printf '%s\\n' "${fields.map((at) => `$f${at}`).join(' ')}"; done`,
    ];
    for (const reader of readers)
      t.equal(String(execFileSync('sh', ['-c', reader], { input })), rows.map((row) => `${row}\n`).join(''), line);
  }
});

t.test('a held node is offline, and says why', async (t) => {
  const held = '<fencing_record id="2-b" node="2" boot="b" time="1" outcome="held" count="2"/>';
  const { run, stdout } = bench(t.testdir(), { cib: SMALL.replace('<status/>', `<status>${held}</status>`), now });
  await run('get nodes');
  t.match(stdout(), /^alpha\t.*\tfalse\nbeta\toffline\t.*\ttrue\n$/);
  await run('describe beta');
  t.match(stdout(), /Obstacles:? +fencing-loop-limit/);
});

t.test('a node has its health and the quorum', async (t) => {
  const { run, stdout, file } = bench(t.testdir(), {
    cib: CIB.replace('name="pingd" value="100"', 'name="#health-disk" value="red"'),
    now,
  });
  const lastFields = async (): Promise<string[] | null> => {
    stdout();
    await run('get nodes');
    return stdout().match(/\w+\t\w+(?=\t\w+$)/gm);
  };
  t.same(await lastFields(), ['green\ttrue', 'green\ttrue']);
  await run('configure property node-health-strategy=migrate-on-red');
  t.same(await lastFields(), ['green\ttrue', 'red\ttrue']);
  writeFileSync(file, readFileSync(file, 'utf8').replace(/have-quorum="\w+"/, 'have-quorum="0"'));
  t.same(await lastFields(), ['green\tfalse', 'red\tfalse']);
});

t.test('a terminal gets a table', async (t) => {
  const { run, stdout } = bench(t.testdir(), { cib: CIB, now, rows: 24 });
  await run('get tickets never', 'get failures n2');
  t.equal(stdout(), 'ID     GRANTED  STANDBY\nnever  false    false\nNo failures\n');
});

t.test('tables fit a narrow terminal', async (t) => {
  const monitor = '<operations><op id="idle-monitor" name="monitor" interval="10s"/></operations>';
  const cib = CIB.replace(primitive('idle'), primitive('idle', monitor));
  const textAt = async (columns: number, table: string): Promise<string> => {
    const { run, stdout } = bench(t.testdir(), { cib, now, rows: 24, columns });
    await run(`get ${table}`);
    return stdout();
  };
  for (const table of ['nodes', 'resources', 'failures', 'operations'])
    t.notMatch(await textAt(80, table), /.{81}/, table);
  t.match(await textAt(200, 'resources'), / AGENT\n/, 'a wide one has all columns');
  t.match(await textAt(50, 'failures'), /\n {2}result: /, 'what no other column implies moves below its row');
  t.match(await textAt(80, 'operations'), / INTERVAL +TIMEOUT .* monitor .* 10s +20s /s);
  t.notMatch(await textAt(80, 'failures'), /1000000|_MS/);
});

t.test('a terminal gets each constraint as a phrase', async (t) => {
  const { run, stdout } = bench(t.testdir(), { cib: CIB, now, rows: 24 });
  await run('get constraints');
  const text = stdout();
  t.notMatch(text, /.{81}/);
  t.match(text, /near +INFINITY +web with pings\n/);
  t.match(text, /Optional +idle:stop in order set 2\n/);
  t.match(text, /-INFINITY +idle avoids n2 until 2030-01-01T00:00:00Z\n/);
});

t.test('mistakes are errors with a suggestion', async (t) => {
  const { run, output } = bench(t.testdir(), { cib: CIB, now });
  for (const [line, error] of [
    ['get resources vip wbe', "unknown resource or node 'wbe' (did you mean web?)"],
    ['get nodes web', "unknown node 'web'"],
    ['get tickets pariss', 'did you mean paris?'],
    ['get resorces', 'did you mean resources?'],
    ['get stonith-enabled', 'use `configure get_property`'],
  ] as const) {
    t.notOk(await run(line), line);
    t.match(output(), error);
  }
});

t.test('Tab offers the ids of the table', async (t) => {
  const { session } = bench(t.testdir(), { cib: CIB });
  const offered = async (line: string) => (await complete(session, line)).candidates.map(({ text }) => text);
  t.same(await offered('get n'), ['nodes']);
  t.same(await offered('get nodes n1 n'), ['n2']);
  t.same(await offered('get resources f'), ['front']);
});

t.test('in configure, get still abbreviates get_property', async (t) => {
  const { run, stdout, session } = bench(t.testdir(), { cib: CIB });
  const configuring = session.fork();
  configuring.stack.push(CONFIGURE);
  t.equal((await routeOf(configuring, 'get stonith-enabled')).level, CONFIGURE);
  t.ok(await run('configure get stonith-enabled'));
  t.match(stdout(), /^false$/m);
});

const sorted = (rows: readonly unknown[][]): string[] => rows.map((row) => row.join(' ')).sort();
const valuesOf = (element: Element, names: string): unknown[] => names.split(' ').map((name) => element.get(name));

async function compareWithCrmMon(t: Test, cib: string): Promise<void> {
  const { run, stdout, file } = bench(t.testdir(), { cib, now, options: { format: 'json' } });
  const rows = {} as { [Name in TableName]: Row<Name>[] };
  for (const name of Object.keys(COLUMNS) as TableName[]) {
    await run(`get ${name}`);
    const document = JSON.parse(stdout());
    t.same(problemsOf(document, (await commandOf('get')) as Placed), [], `${name} follow the schema`);
    rows[name] = document.result;
  }
  for (const id of [rows.services[0]?.id, rows.nodes.at(-1)?.name].filter((each) => cib.includes(`id="${each}"`))) {
    await run(`describe ${id}`);
    t.same(problemsOf(JSON.parse(stdout()), (await commandOf('describe')) as Placed), [], `describe ${id}`);
  }
  const ran = await invoke(crmMon, ['--output-as=xml', '--include=all'], {
    env: { CIB_file: file },
    now: new Date(now),
  });
  const xml = parseXml(ran.stdout);
  const all = (section: string, name: string) =>
    [...(xml.child(section)?.walk() ?? [])].filter((each) => each.name === name);
  // In a bundle, crm_mon names the guest node, and `get` the node that runs its container.
  const guests = new Map(all('nodes', 'node').map((node) => [node.get('name'), node.get('id_as_resource')]));
  const containers = new Map(all('resources', 'resource').map((each) => [each.id, each]));
  const hostOf = (name: string | undefined) => {
    const container = containers.get(guests.get(name));
    return (container?.parent?.name === 'replica' && container.child('node')?.get('name')) || name;
  };
  const instances = all('resources', 'resource')
    .filter((each) => each.get('removed') === 'false' || each.child('node'))
    .flatMap((each) => {
      const nodes = each.elements('node').map((node) => hostOf(node.get('name')));
      return (nodes.length > 0 ? nodes : ['']).map((node) => [
        ...valuesOf(each, 'id role failed managed resource_agent'),
        node,
      ]);
    });
  // crm_mon may have no node for an instance whose start or stop is pending.
  const resources = rows.resources.map(({ id, role, failed, managed, agent, node, state }) => [
    id,
    role,
    failed,
    managed,
    agent,
    /ing$/.test(state) && instances.some((each) => each[0] === id && each.at(-1) === '') ? '' : node,
  ]);
  t.same(sorted(resources), sorted(instances), 'resources');
  t.same(
    sorted(
      rows.nodes.map((row) => [
        row.name,
        row.id,
        row.online,
        row.standby,
        row.maintenance,
        row.dc,
        row.resources,
        row.state === 'unclean',
      ]),
    ),
    sorted(
      all('nodes', 'node').map((each) =>
        valuesOf(each, 'name id online standby maintenance is_dc resources_running unclean'),
      ),
    ),
    'nodes',
  );
  t.same(
    sorted(
      rows.failures.map((row) => [`${row.resource}_${row.operation}_${row.interval_ms}`, row.node, row.exit_code]),
    ),
    sorted(
      all('failures', 'failure').map((each) => [each.get('op_key') ?? each.id, ...valuesOf(each, 'node exitcode')]),
    ),
    'failures',
  );
  const online = rows.nodes.filter((row) => row.online).map(({ name }) => name);
  const shown = rows.attributes.filter(({ node, name }) => online.includes(node) && !/^(standby|#)/.test(name));
  t.same(
    sorted(shown.map(({ node, name, value }) => [node, name, name === 'password' ? 'x' : value])),
    sorted(
      all('node_attributes', 'attribute').map((each) => [each.parent?.get('name'), ...valuesOf(each, 'name value')]),
    ),
    'attributes',
  );
  t.same(
    sorted(rows.tickets.map(({ id, granted, standby }) => [id, granted ? 'granted' : 'revoked', standby])),
    sorted(all('tickets', 'ticket').map((each) => valuesOf(each, 'id status standby'))),
    'tickets',
  );
  const configured = parseXml(cib).child('configuration')?.child('constraints')?.elements() ?? [];
  const listed = new Set(rows.constraints.map(({ id }) => id));
  t.same(
    configured.filter((each) => !listed.has(each.id ?? '') && each.elements('rule').length < 2).map(({ id }) => id),
    [],
    'constraints',
  );
}

const generated = (['mixed', 'promotable', 'groups'] as const).flatMap((kind) =>
  (['failed-node', 'standby', 'failures'] as const).map((event) => ({
    name: `${kind}, ${event}`,
    text: serialize(largeCib({ nodes: 3, instances: 20, kind, event })),
  })),
);
const sampled = conformanceCibs().filter((_, at) => at % Math.ceil(10 / scaled(1)) === 0);
for (const { name, text } of [{ name: 'the small CIB', text: CIB }, ...generated, ...sampled])
  t.test(`the rows agree with crm_mon: ${name}`, (t) => compareWithCrmMon(t, text));
