/** Situations that the recorded reports do not have, as made-up facts. */
import t from 'tap';
import { SECRET_NAMES } from '../../../../cib/options/secrets.js';
import { parseDocument } from '../../../../cib/xml/parse.js';
import { Analysis } from '../../../../lib/history/incidents/analysis.js';
import type { Evidence, Fact, Inventory, ResourceState } from '../../../../lib/history/incidents/evidence.js';
import { survivorsView } from '../../../../lib/history/incidents/membership.js';
import { parseCibChanges } from '../../../../lib/history/incidents/read/cib-changes.js';
import { erasedInstancesIn } from '../../../../lib/history/incidents/read/erased.js';
import { pacemakerEvents } from '../../../../lib/history/incidents/read/pacemaker-log.js';
import { incidentsText, interruptionText } from '../../../../lib/history/incidents/text.js';
import type { ClusterEvent } from '../../../../lib/os/logging/events.js';
import type { Input } from '../../../../lib/simulation/causes/difference.js';
import { fc } from '../../../harness/property.js';

const fact = (second: number, node: string, event: ClusterEvent): Fact => ({
  at: 1000 * second,
  time: new Date(1000 * second).toISOString(),
  node,
  program: 'test',
  ...event,
});

/** It ends at that second, and took one. */
const operation = (second: number, target: string, action: string, resource = 'web', more = {}): Fact =>
  fact(second, target, {
    kind: 'action',
    resource,
    action,
    target,
    interval: 0,
    result: 'OK',
    failed: false,
    took: 1000,
    ...more,
  });

const FAILED_MONITOR = { interval: 10_000, failed: true, result: 'Not running' };
const lost = (second: number, node: string, target: string): Fact => fact(second, node, { kind: 'lost', target });
const fencing = (begin: number, end: number, node: string, target: string, succeeded = true): Fact[] => {
  const request = { target, action: 'reboot', client: 'pacemaker-controld.1' };
  return [
    fact(begin, node, { kind: 'fencing', ...request }),
    fact(end, node, { kind: 'fenced', ...request, succeeded, origin: node, id: String(end) }),
  ];
};

function analyse(facts: readonly Fact[], more: Partial<Evidence> = {}, secrets?: RegExp): Analysis {
  const inputs = { of: async () => undefined, beforeLogs: async () => undefined };
  const rest = { inputs, nodesWithoutLog: [], unobservedNodes: [], present: undefined, hosts: new Map() };
  const sorted = [operation(1, 'a', 'start'), ...facts].sort((a, b) => a.at - b.at);
  return new Analysis({ facts: survivorsView(sorted), detectionMs: 3000, erased: [], ...rest, ...more }, secrets);
}

const presentWith = (state: Partial<ResourceState>): Inventory =>
  new Map([
    [
      'web',
      { isConfigured: true, isFenceDevice: false, isPromotable: false, isManaged: true, roles: new Map(), ...state },
    ],
  ]);

const why = (analysis: Analysis, resource = 'web') => analysis.last([resource], Number.MAX_SAFE_INTEGER);

t.test('the downtime is split without counting a moment twice', async (t) => {
  const analysis = analyse([lost(10, 'b', 'a'), ...fencing(11, 16, 'b', 'a'), operation(19, 'b', 'start')]);
  t.same((await why(analysis))?.downtime, {
    seconds: 9,
    detection: 3,
    unconfirmed: 6,
    atLeast: 3,
    atMost: 12,
    fencing: 5,
    waiting: 3,
    agents: 1,
    slowest: { text: 'fencing of a', seconds: 5 },
  });
});

t.test('of two quorate partitions, the one that is fenced was lost', async (t) => {
  const split = [operation(2, 'b', 'start', 'mail'), lost(10, 'a', 'b'), lost(10.2, 'b', 'a')];
  const incidents = await analyse([...split, ...fencing(11, 12, 'b', 'a'), operation(14, 'b', 'start')]).incidents();
  t.match(incidents, [
    { cause: { text: 'a was lost' }, interruptions: [{ resource: 'web', downtime: { seconds: 4 } }] },
  ]);
  t.same([incidents.length, incidents[0]?.interruptions.length], [1, 1]);
});

t.test('failed fencing explains why a resource is still down', async (t) => {
  const found = await why(analyse([lost(10, 'b', 'a'), ...fencing(11, 71, 'b', 'a', false)]));
  t.same(
    [found?.change, found?.chain, found?.downtime],
    ['stop', ['web was running on a', 'fencing of a failed'], undefined],
  );
});

t.test('a group has one outage, however often a cleanup moves its first member', async (t) => {
  const failed = { failed: true, result: 'Error' };
  const state = { ...presentWith({ service: 'shop', isMissing: false }).get('web') } as ResourceState;
  const facts = [
    operation(2, 'a', 'start', 'app'),
    operation(10, 'a', 'monitor', 'app', FAILED_MONITOR),
    operation(12, 'a', 'start', 'app', failed),
    operation(50, 'a', 'monitor', 'web', FAILED_MONITOR),
    operation(51, 'b', 'start'),
    operation(103, 'b', 'start', 'app'),
  ];
  const incidents = await analyse(facts, { present: new Map(['web', 'app'].map((id) => [id, state])) }).incidents();
  t.match(incidentsText(incidents), /^.* monitor of app on a failed: Not running\n {2}shop {2}down 93\.0s to .*\n$/);
});

t.test('a resource whose first start fails is down, and one that is stopped on purpose is not', async (t) => {
  const facts = [operation(5, 'a', 'stop'), operation(10, 'a', 'start', 'app', { failed: true, result: 'Error' })];
  const text = incidentsText(await analyse(facts, { present: presentWith({ isMissing: false }) }).incidents());
  t.match(text, /web {2}disabled {2}stopped on a\n.* start of app on a failed: Error\n {2}app .* failed to start on a/);
});

t.test('the title of an incident names the failure that followed its cause', async (t) => {
  const facts = [operation(5, 'a', 'stop'), operation(10, 'a', 'start', 'web', { failed: true, result: 'Error' })];
  t.match(incidentsText(await analyse(facts).incidents()), 'cause unknown; start of web on a failed: Error\n');
});

t.test('secrets in exit reasons are masked, unless masking is off', async (t) => {
  const reason = 'login with password=S1 failed';
  const facts = [
    operation(10, 'a', 'monitor', 'web', { ...FAILED_MONITOR, reason }),
    operation(12, 'a', 'start', 'web', { failed: true, result: 'Error', reason }),
  ];
  const analysis = analyse(facts, {}, SECRET_NAMES);
  for (const result of [await why(analysis), await analysis.incidents()]) {
    t.match(JSON.stringify(result), 'login with password=****** failed');
    t.notMatch(JSON.stringify(result), 'S1');
  }
  t.match(JSON.stringify(await why(analyse(facts))), reason);
});

t.test('migrations, clone instances, fence devices and maintenance cause no incident', async (t) => {
  const migration = analyse([
    operation(10, 'a', 'migrate_to'),
    operation(11, 'b', 'migrate_from'),
    operation(12, 'a', 'stop'),
  ]);
  t.match(await why(migration), { change: 'migration', to: 'b', downtime: undefined });
  const instance = analyse([operation(2, 'b', 'start'), lost(10, 'b', 'a')]);
  t.match(await why(instance), { partial: true });
  const device = analyse([lost(10, 'b', 'a')], { present: presentWith({ isFenceDevice: true }) });
  const maintenance = analyse([fact(9, 'a', { kind: 'stopping' }), lost(10, 'b', 'a')]);
  for (const each of [migration, instance, device, maintenance]) t.same(await each.incidents(), []);
});

t.test('a guest or a fenced remote node goes down with the resource that provides it', async (t) => {
  for (const isGuest of [true, false]) {
    const facts = [
      operation(2, 'guest', 'start', 'mail'),
      operation(10, 'a', 'monitor', 'web', FAILED_MONITOR),
      ...(isGuest ? [] : fencing(11, 12, 'a', 'guest')),
      operation(15, 'guest', 'start', 'mail'),
    ];
    const found = await why(analyse(facts, { hosts: new Map([['guest', { resource: 'web', isGuest }]]) }), 'mail');
    t.match(found, { cause: { kind: 'failure', resource: 'web' }, downtime: { seconds: 5, detection: 12 } });
  }
});

const probe = (second: number, node: string, result: string): Fact =>
  operation(second, node, 'monitor', 'web', { result, took: 0 });
const monitor = (second: number, node: string, more = {}): Fact =>
  operation(second, node, 'monitor', 'web', { interval: 10_000, took: 0, ...more });
const launcher = (second: number, node: string, kind: 'started' | 'stopping'): Fact => fact(second, node, { kind });
const member = (second: number, node: string, target: string): Fact => fact(second, node, { kind: 'member', target });
const warning = (second: number, node: string, program: string): Fact => ({
  ...fact(second, node, { kind: 'problem', level: 'warning', text: 'a warning' }),
  program,
});
const PROMOTED = [operation(2, 'b', 'start'), operation(3, 'c', 'start'), operation(4, 'b', 'promote')];

/** The facts that follow the start of `web` on `a`, and the list of incidents without its times. */
const LISTS: readonly (readonly [name: string, facts: readonly Fact[], list: string, more?: Partial<Evidence>])[] = [
  [
    'a lost node',
    [lost(10, 'b', 'a'), operation(12, 'b', 'start')],
    'a was lost; web down up to 5.0s moved from a to b',
  ],
  ['a service outlasts a partition', [lost(10, 'b', 'a'), member(18, 'b', 'a'), monitor(25, 'a')], ''],
  [
    'a service outlasts a partition, and is not monitored',
    [lost(10, 'b', 'a'), member(18, 'b', 'a')],
    '',
    { present: presentWith({ roles: new Map([['a', 'Started']]) }) },
  ],
  [
    'an unmonitored service outlasts a partition, and later all nodes lose power',
    [
      lost(10, 'b', 'a'),
      member(18, 'b', 'a'),
      operation(20, 'a', 'start', 'mail'),
      launcher(60, 'b', 'started'),
      launcher(61, 'a', 'started'),
      operation(64, 'a', 'start'),
      operation(64, 'a', 'start', 'mail'),
    ],
    'all nodes restarted without a shutdown; web down 4.0s to 44.0s restarted on a; mail down 4.0s to 44.0s restarted on a',
  ],
  [
    'so does a service on a guest node',
    [
      operation(3, 'guest', 'start', 'mail'),
      lost(10, 'b', 'a'),
      member(18, 'b', 'a'),
      warning(20, 'a', 'pacemaker-controld'),
      launcher(60, 'b', 'started'),
      launcher(61, 'a', 'started'),
      operation(64, 'a', 'start'),
      operation(66, 'guest', 'start', 'mail'),
    ].map((each) => ({ ...each, node: each.node === 'guest' ? 'a' : each.node })),
    'all nodes restarted without a shutdown; mail down 6.0s to 48.0s restarted on guest; web down 4.0s to 44.0s restarted on a',
    { hosts: new Map([['guest', { resource: 'web', isGuest: true }]]) },
  ],
  [
    'a remote node that keeps running does not hide a restart of all nodes',
    [
      warning(30, 'remote', 'pacemaker-remoted'),
      launcher(60, 'b', 'started'),
      launcher(61, 'a', 'started'),
      operation(64, 'a', 'start'),
    ],
    'all nodes restarted without a shutdown; web down 4.0s to 63.0s restarted on a',
  ],
  [
    'a lost node is a member again before its daemons start',
    [
      lost(10, 'b', 'a'),
      member(18, 'b', 'a'),
      warning(18.5, 'a', 'pcsd'),
      launcher(19, 'a', 'started'),
      operation(22, 'a', 'start'),
    ],
    'a was lost; web down 3.0s to 15.0s restarted on a',
  ],
  [
    'a node stops its service during a partition',
    [
      lost(10, 'b', 'a'),
      operation(12, 'a', 'stop'),
      member(18, 'b', 'a'),
      lost(50, 'b', 'a'),
      operation(60, 'b', 'start'),
    ],
    'a was lost; web down 48.0s to 53.0s moved from a to b',
  ],
  ['an ignored error', [monitor(10, 'a', { failed: true, result: 'Error' }), monitor(20, 'a')], ''],
  [
    'a service comes back by itself',
    [monitor(10, 'a', FAILED_MONITOR), monitor(20, 'a')],
    'monitor of web on a failed: Not running; web down up to 20.0s found running again on a, without a start',
  ],
  [
    'a probe finds it stopped',
    [probe(50, 'a', 'Not running'), operation(52, 'a', 'start')],
    'a probe found web stopped on a; web down 2.0s to 52.0s restarted on a',
  ],
  [
    "a probe finds it stopped, and the DC's inputs are missing",
    [probe(50, 'a', 'Not running'), operation(52, 'a', 'start')],
    'cause unknown; web down 2.0s to 52.0s restarted on a',
    { nodesWithoutLog: ['b'] },
  ],
  [
    'it was moved by hand',
    [probe(50, 'b', 'OK'), probe(50.1, 'a', 'Not running')],
    'a probe found web stopped on a; web down up to 50.1s moved from a to b',
  ],
  [
    'the primary was changed by hand',
    [...PROMOTED, probe(50, 'c', 'Promoted'), probe(51, 'b', 'OK')],
    'a probe found web demoted on b; web down up to 48.0s promoted on c instead of b',
  ],
  [
    'all nodes lose power',
    [
      operation(2, 'b', 'start', 'mail'),
      launcher(30, 'b', 'started'),
      launcher(31, 'a', 'started'),
      probe(32, 'a', 'Not running'),
      operation(34, 'a', 'start'),
      operation(35, 'b', 'start', 'mail'),
    ],
    'all nodes restarted without a shutdown; mail down 5.0s to 33.0s restarted on b; web down 4.0s to 33.0s restarted on a',
  ],
  [
    'the standbys of a database do not move',
    [
      ...PROMOTED,
      launcher(30, 'a', 'started'),
      launcher(31, 'b', 'started'),
      launcher(31, 'c', 'started'),
      operation(33, 'c', 'start'),
      operation(34, 'b', 'start'),
      operation(36, 'b', 'promote'),
    ],
    'all nodes restarted without a shutdown; web down 6.0s to 32.0s promoted again on b',
  ],
  ['the daemons restart beside a running service', [launcher(30, 'a', 'started'), probe(32, 'a', 'OK')], ''],
  [
    'a stale copy on a lost remote node does not serve',
    [
      operation(2, 'far', 'start', 'mail'),
      monitor(10, 'a', FAILED_MONITOR),
      operation(12, 'b', 'start', 'mail'),
      operation(20, 'b', 'monitor', 'mail', FAILED_MONITOR),
      operation(22, 'b', 'start', 'mail'),
    ],
    'monitor of web on a failed: Not running; web still down stopped on a; mail down 2.0s to 12.0s moved from far to b; ' +
      'monitor of mail on b failed: Not running; mail down 2.0s to 14.0s restarted on b',
    { hosts: new Map([['far', { resource: 'web', isGuest: false }]]) },
  ],
  [
    'it may have run on a DC whose log is missing',
    [
      operation(10, 'a', 'stop', 'web', { coordinator: 'first' }),
      lost(50, 'a', 'b'),
      operation(60, 'a', 'start', 'web', { coordinator: 'second' }),
    ],
    'cause unknown; web down up to 51.0s restarted on a',
    { nodesWithoutLog: ['b'], unobservedNodes: ['b'] },
  ],
  ...[
    [60, 'up to 51.0s'],
    [5, '51.0s'],
  ].map(([second, downtime]): (typeof LISTS)[number] => [
    `a node has no log, and the scheduler inputs are missing up to second ${second}`,
    [
      operation(10, 'a', 'stop', 'web', { coordinator: 'first', transition: 1 }),
      operation(60, 'a', 'start', 'web', { coordinator: 'first', transition: 3 }),
    ],
    `cause unknown; web down ${downtime} restarted on a`,
    { nodesWithoutLog: ['b'], unobservedNodes: ['b'], unreadUntil: 1000 * Number(second) },
  ]),
  ['a deleted resource', [lost(10, 'b', 'a')], 'a was lost; web deleted stopped on a', { present: new Map() }],
];

for (const [name, facts, list, more] of LISTS) {
  t.test(name, async (t) => {
    const text = incidentsText(await analyse(facts, more).incidents());
    t.equal(
      text
        .replace(/^\S+ \S+ | +(?= )/gm, '')
        .trim()
        .replace(/\n ?/g, '; '),
      list,
    );
  });
}

/**
 * A scheduler input with the nodes a, b and c.
 * @param history that of `a`
 */
function inputWith(resources: string, constraints = '', history = ''): Input {
  const nodes = ['a', 'b', 'c'];
  const online = 'in_ccm="true" crmd="online" join="member" expected="member"';
  const states = nodes.map((node) => {
    const lrm = `<lrm id="${node}"><lrm_resources>${node === 'a' ? history : ''}</lrm_resources></lrm>`;
    return `<node_state id="${node}" uname="${node}" ${online}>${lrm}</node_state>`;
  });
  const cib = parseDocument(`<cib have-quorum="1"><configuration>
    <crm_config><cluster_property_set id="options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/>
    </cluster_property_set></crm_config>
    <nodes>${nodes.map((node) => `<node id="${node}" uname="${node}"/>`).join('')}</nodes>
    <resources>${resources}</resources><constraints>${constraints}</constraints></configuration>
    <status>${states.join('')}</status></cib>`);
  return { cib, now: 1000, sanitized: false };
}

const AGENT = 'class="ocf" provider="test" type="Dummy"';
const transition = (second: number): Fact =>
  fact(second, 'b', {
    kind: 'transition',
    transition: second,
    coordinator: 'dc',
    actions: 1,
    input: `pe-input-${second}.bz2`,
    reasons: [],
  });

t.test('a renamed resource is not reported as deleted', async (t) => {
  const history = `<lrm_resource id="web" ${AGENT}><lrm_rsc_op id="web_last_0" operation="start" interval="0"
    call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:dc" transition-magic="0:0;1:1:0:dc"
    op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>`;
  const before = inputWith(`<primitive id="web" ${AGENT}/>`, '', history);
  for (const [resources, downtime] of [
    [`<primitive id="shop" ${AGENT}/>`, 'not counted: web was renamed to shop'],
    ['<primitive id="shop" class="systemd" type="nginx"/>', 'not counted: web was deleted'],
  ] as const) {
    const after = inputWith(resources, '', history);
    const inputs = { of: async ({ at }: Fact) => (at < 9000 ? before : after), beforeLogs: async () => undefined };
    const found = await why(analyse([transition(5), transition(9), operation(11, 'a', 'stop')], { inputs }));
    t.match(found && interruptionText(found), `Downtime:  ${downtime}\n`);
  }
});

t.test('the log tells which of two equal resources got a new id', async (t) => {
  const history = `<lrm_resource id="web" ${AGENT}><lrm_rsc_op id="web_last_0" operation="start" interval="0"
    call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:dc" transition-magic="0:0;1:1:0:dc"
    op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>`;
  const inputOf = (...ids: string[]) =>
    inputWith(ids.map((id) => `<primitive id="${id}" ${AGENT}/>`).join(''), '', history);
  const before = inputOf('web', 'web2');
  const after = inputOf('shop', 'shop2');
  before.cib.set('epoch', '1');
  after.cib.set('epoch', '2');
  const inputs = { of: async ({ at }: Fact) => (at < 9000 ? before : after), beforeLogs: async () => undefined };
  const renames = 'web>shop web2>shop2';
  const commit = fact(8, 'a', { kind: 'configuration', version: '0.2.0', user: 'root', client: 'crm', renames });
  const found = await why(analyse([transition(5), commit, transition(9), operation(11, 'a', 'stop')], { inputs }));
  t.equal(found?.renamedTo, 'shop');
});

const renaming = (second: number, renames: string): Fact =>
  fact(second, 'a', { kind: 'configuration', version: `0.${second}.0`, user: 'root', client: 'crm', renames });

t.test('the start under a new id ends the stop before a rename', async (t) => {
  const there = [operation(10, 'a', 'stop'), renaming(11, 'web>shop'), operation(13, 'a', 'start', 'shop')];
  const back = [operation(60, 'a', 'stop', 'shop'), renaming(61, 'shop>web'), operation(64, 'b', 'start')];
  for (const id of ['web', 'shop']) {
    const found = await why(analyse(there), id);
    t.match(found, { resource: 'web', renamedTo: 'shop', deleted: false, downtime: { seconds: 4, agents: 2 } }, id);
    t.match(found && interruptionText(found), 'web restarted on a, renamed to shop\n');
  }
  const undone = analyse([...there, ...back], { present: presentWith({}) });
  t.match(await why(undone), { resource: 'shop', renamedTo: 'web', change: 'move', downtime: { seconds: 5 } });
  t.match(await undone.last(['web'], 30_000), { downtime: { seconds: 4 } });
});

t.test('a new id has the history of the former one', async (t) => {
  const restart = [operation(10, 'a', 'stop', 'old'), operation(12, 'a', 'start', 'old')];
  t.match(await why(analyse([...restart, renaming(20, 'old>new')]), 'new'), { resource: 'old', renamedTo: undefined });
  const stopped = [operation(10, 'a', 'stop', 'old'), renaming(20, 'old>web')];
  const found = await why(analyse(stopped, { present: presentWith({}) }));
  t.match(found && interruptionText(found), 'Downtime:  not ended; see `resource why web`');
});

/** The interruptions if the input of a transition at second 49 has no history, and `a` has this `resource-discovery`. */
async function afterRefresh(discovery: string, later: readonly Fact[]): Promise<string[]> {
  const ban = `<rsc_location id="ban" rsc="web" node="a" score="-INFINITY" resource-discovery="${discovery}"/>`;
  const input = inputWith(`<primitive id="web" ${AGENT}/>`, ban);
  const inputs = { of: async () => input, beforeLogs: async () => undefined };
  const facts = [transition(49), ...later];
  const erased = await erasedInstancesIn({ facts: [operation(1, 'a', 'start'), ...facts], inputs, present: undefined });
  const incidents = await analyse(facts, { erased }).incidents();
  return incidents.flatMap(({ interruptions }) => interruptions.map(({ change, from }) => `${change} from ${from}`));
}

t.test('an instance on a node that a refresh does not probe hides no later interruption', async (t) => {
  for (const onB of [probe(50, 'b', 'OK'), operation(51, 'b', 'start')]) {
    t.same(await afterRefresh('never', [onB]), [], 'no agent has found it down');
    t.same(await afterRefresh('never', [onB, probe(60, 'b', 'Not running'), probe(60, 'c', 'OK')]), ['move from b']);
    t.same(await afterRefresh('never', [onB, operation(60, 'b', 'stop')]), ['stop from b']);
    t.same(await afterRefresh('never', [onB, lost(60, 'c', 'b'), lost(70, 'c', 'a')]), ['stop from b']);
  }
  const lateProbe = [probe(50, 'b', 'OK'), probe(55, 'a', 'Not running')];
  t.same(await afterRefresh('always', lateProbe), ['move from a'], 'a probe that is planned still counts');
});

t.test('an exit reason cannot control the terminal', async (t) => {
  const found = await why(
    analyse([operation(10, 'a', 'monitor', 'web', { ...FAILED_MONITOR, reason: 'a\n\x1b[2Jb' })]),
  );
  t.match(found && interruptionText(found), '(a [2Jb)\n');
});

t.test("results in other forms of Pacemaker's log", async (t) => {
  const results = [
    ['start operation for web on a: 0 (ok)', { result: 'ok', failed: false }],
    ['probe operation for web on a: 7 (not running) | call=5', { action: 'monitor', interval: 0, failed: false }],
    ['monitor operation for web on a: OCF_DEGRADED | call=9 key=web_monitor_2000 rc=190', { failed: false }],
    [
      'monitor operation for web on a: Service is active but might fail soon',
      { failed: false, result: 'OK (degraded)' },
    ],
    [
      'monitor operation for web on a: Service is promoted but might fail soon',
      { failed: false, result: 'Promoted (degraded)' },
    ],
    ['monitor operation for web on a: Not running', { failed: true, interval: Number.POSITIVE_INFINITY }],
    [
      'stop operation for web on a: Timed Out after 20s (too slow)\r',
      { result: 'Timed Out after 20s', reason: 'too slow' },
    ],
  ] as const;
  for (const [text, expected] of results) {
    const lines = [`2026-03-22T10:00:06.5+00:00 a pacemaker-controld[4]:  notice: Result of ${text}`];
    t.match(
      pacemakerEvents([{ node: '', lines }], new Date(2026, 11, 31)),
      [{ node: 'a', target: 'a', ...expected }],
      text,
    );
  }
});

const NOW = new Date(2026, 11, 31);
const logOf = (node: string, daemon: string, texts: readonly string[]) => ({
  node,
  lines: texts.map((text) => `2026-03-22T10:00:06.5+00:00 ${node} pacemaker-${daemon} [4] (f) \tinfo: ${text}`),
});

t.test("a new DC's transition is not taken for the earlier DC's with the same number", async (t) => {
  const executed = logOf('a', 'controld', [
    'Requesting local execution of stop operation for web on a | transition_key=5:1:0:first',
    'Result of stop operation for web on a: ok',
  ]);
  const elected = logOf('b', 'controld', ['Registering TE UUID: second']);
  elected.lines.push(
    ...logOf('b', 'schedulerd', ['Calculated transition 1, saving inputs in /x/pe-input-7.bz2']).lines,
  );
  t.match(pacemakerEvents([executed, elected], NOW), [{ coordinator: 'first' }, { coordinator: 'second' }]);
});

t.test("the CIB manager's log has commits, and the operations of other nodes", async (t) => {
  const history = "/cib/status/node_state[@id='3']/lrm[@id='3']/lrm_resources";
  const entry = `${history}/lrm_resource[@id='web']/lrm_rsc_op[@id='web_last_0']`;
  const { commits, operations } = parseCibChanges(
    logOf('a', 'based', [
      'Diff: +++ 0.7.0 (null)',
      `+  /cib/configuration/resources/primitive[@id='web']/meta_attributes[@id='set']/nvpair[@id='role']:  @value=x`,
      `-- /cib/configuration/constraints/rsc_location[@id='old']`,
      '++ /cib/configuration/constraints:  <rsc_location id="new" rsc="web"/>',
      '++                                    <rule id="rule" score="1"/>',
      'Completed cib_apply_diff operation for section all: OK (rc=0, origin=b/cibadmin/2, version=0.7.0)',
      'Diff: +++ 0.9.0 (null)',
      `-- /cib/configuration/constraints/rsc_location[@id='new']`,
      "Completed cib_replace operation for section 'all': OK (rc=0, origin=b/crmd/24, version=0.9.0)",
      `+  ${entry}:  @transition-magic=0:0;4:1:0:term, @rc-code=0`,
      `+  ${entry}:  @operation_key=web_start_0, @transition-magic=-1:193;5:2:0:term, @exec-time=0`,
      `+  ${entry}:  @transition-magic=0:1;5:2:0:term, @exit-reason=full, really, @exec-time=70`,
      `++ ${history}:  <lrm_resource id="mail"/>`,
      '++    <lrm_rsc_op id="mail_last_0" operation_key="mail_start_0" transition-magic="0:0;1:1:0:x" last-rc-change="9"/>',
    ]),
    NOW,
  );
  t.same(
    commits.map(({ version, node, client, changed }) => [version, node, client, changed]),
    [['0.7.0', 'b', 'cibadmin', ['role', 'old', 'new', 'rule']]],
  );
  t.equal(operations.length, 1, 'not a result without its action, a pending one, or an old one');
  t.match(operations[0], { node: '3', action: 'start', transition: 2, failed: true, reason: 'full, really', took: 70 });
});

t.test("a monitor's timeout counts as its duration", async (t) => {
  const results = [
    'Timed Out after 1m20s (Resource agent did not complete within 1m20s)',
    'Timed Out | timeout=80000ms',
  ];
  const log = logOf(
    'a',
    'controld',
    results.map((text) => `Result of monitor operation for web on a: ${text}`),
  );
  t.match(pacemakerEvents([log], NOW), [{ took: 80_000 }, { took: 80_000 }]);
});

t.test('a move to the node of an earlier second copy is not a restart', async (t) => {
  const recovery = [
    operation(5, 'c', 'monitor'),
    operation(7, 'c', 'stop'),
    operation(8, 'a', 'stop'),
    operation(10, 'a', 'start'),
  ];
  const found = await why(analyse([...recovery, operation(20, 'a', 'stop'), operation(22, 'c', 'start')]));
  t.match(found, { change: 'move', from: 'a', to: 'c' });
});

t.test('a second copy is named, and its recovery is not planned', async (t) => {
  const probed = `<lrm_resource id="web" ${AGENT}><lrm_rsc_op id="web_last_0" operation="monitor" interval="0"
    call-id="1" rc-code="0" op-status="0" transition-key="1:5:7:dc" transition-magic="0:0;1:5:7:dc"
    op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>`;
  const [before, after] = [0, 1].map(() => inputWith(`<primitive id="web" ${AGENT}/>`, '', probed)) as [Input, Input];
  const third = after.cib.child('status')?.child('node_state', 'c');
  third?.child('lrm')?.remove();
  third?.append(parseDocument(`<lrm id="c"><lrm_resources>${probed}</lrm_resources></lrm>`));
  const inputs = { of: async ({ at }: Fact) => (at < 9000 ? before : after), beforeLogs: async () => undefined };
  const facts = [
    transition(5),
    operation(7, 'c', 'monitor'),
    transition(9),
    operation(11, 'c', 'stop'),
    operation(12, 'a', 'stop'),
  ];
  t.match(await analyse(facts, { inputs }).incidents(), [
    { planned: false, cause: { text: 'web was found active on 2 nodes: a, c' } },
  ]);
});

t.test("a secret in a commit's comment is masked", async (t) => {
  const stopped = '<meta_attributes id="m"><nvpair id="role" name="target-role" value="Stopped"/></meta_attributes>';
  const started = `<lrm_resource id="web" ${AGENT}><lrm_rsc_op id="web_last_0" operation="start" interval="0"
    call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:dc" transition-magic="0:0;1:1:0:dc"
    op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>`;
  const [before, after] = ['', stopped].map((meta, epoch) => {
    const input = inputWith(`<primitive id="web" ${AGENT}>${meta}</primitive>`, '', started);
    input.cib.set('epoch', String(epoch));
    return input;
  });
  const inputs = { of: async ({ at }: Fact) => (at < 9000 ? before : after), beforeLogs: async () => undefined };
  const commit = fact(8, 'a', {
    kind: 'configuration',
    version: '0.1.0',
    user: 'root',
    client: 'crm',
    comment: 'new password=S1',
  });
  const facts = [transition(5), commit, transition(9), operation(11, 'a', 'stop')];
  const found = await why(analyse(facts, { inputs }, SECRET_NAMES));
  t.equal(found?.cause.comment, 'new password=******');
  t.notMatch(JSON.stringify(found), 'S1');
});

t.test('a fencing request that was lost in a restart causes no later outage', async (t) => {
  const facts = [
    fact(2, 'b', { kind: 'fencing', target: 'a', action: 'reboot', client: 'stonith_admin.1' }),
    launcher(10, 'b', 'started'),
    fact(12, 'a', { kind: 'transition-end', transition: 1, coordinator: 'a', outcome: 'complete', actions: 0 }),
    lost(100, 'b', 'a'),
    ...fencing(101, 103, 'b', 'a'),
    operation(105, 'b', 'start'),
  ];
  t.match(await why(analyse(facts)), { cause: { kind: 'node-lost' }, downtime: { detection: 3, fencing: 2 } });
});

t.test('an interruption quotes its own failures, and an incident none', async (t) => {
  const crash = (second: number, output: string): Fact[] => [
    operation(second, 'a', 'monitor', 'web', { ...FAILED_MONITOR, output }),
    operation(second + 2, 'a', 'stop'),
    operation(second + 6, 'a', 'start'),
  ];
  const start = operation(24, 'b', 'start', 'web', { failed: true, output: 'bad password=hunter2' });
  const analysis = analyse([...crash(10, 'earlier'), ...crash(20, 'disk full'), start]);
  const found = await why(analysis);
  t.same(found?.outputs, [
    { resource: 'web', operation: 'monitor', node: 'a', lines: ['disk full'] },
    { resource: 'web', operation: 'start', node: 'b', lines: ['bad password=******'] },
  ]);
  t.match(found && interruptionText(found), /Output: +monitor of web on a:\n +\| disk full\n.*resource logs web/s);
  t.notMatch(JSON.stringify(await analysis.incidents()), 'disk full');
});

t.test('a planned stop stays planned, unless its start waits for a fencing', async (t) => {
  const history = `<lrm_resource id="web" ${AGENT}><lrm_rsc_op id="web_last_0" operation="start" interval="0"
    call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:dc" transition-magic="0:0;1:1:0:dc"
    op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>`;
  const stopped = '<meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>';
  const before = inputWith(`<primitive id="web" ${AGENT}/>`, '', history);
  const after = inputWith(`<primitive id="web" ${AGENT}>${stopped}</primitive>`, '', history);
  const inputs = { of: async ({ at }: Fact) => (at < 9000 ? before : after), beforeLogs: async () => undefined };
  const end = { kind: 'transition-end', transition: 9, coordinator: 'dc', actions: 1, outcome: 'complete' } as const;
  const stop = [transition(5), transition(9), operation(11, 'a', 'stop'), fact(12, 'b', end)];
  const start = [transition(30), operation(40, 'a', 'start')];
  const incidentWith = (facts: Fact[]) => analyse([...stop, ...facts, ...start], { inputs }).incidents();
  t.match(await incidentWith(fencing(20, 25, 'b', 'c')), [{ planned: true, steps: { length: 2 } }]);
  t.match(await incidentWith(fencing(31, 35, 'b', 'c')), [{ planned: false, steps: { length: 3 } }]);
});

t.test('the newest incidents are the end of the whole list', async (t) => {
  const outage = fc.record({ resource: fc.constantFrom('web', 'db', 'ip'), start: fc.nat(40), length: fc.nat(15) });
  for (const outages of fc.sample(fc.array(outage, { maxLength: 8 }), 40)) {
    const facts = outages.flatMap(({ resource, start, length }, at) => [
      operation(2, 'a', 'start', resource),
      operation(10 + 200 * start + at, 'a', 'monitor', resource, FAILED_MONITOR),
      operation(30 + 200 * (start + length) + at, 'a', 'start', resource),
    ]);
    for (const range of [{}, { since: 2_000_000, until: 6_000_000 }]) {
      const all = await analyse(facts).incidents(range);
      for (const count of [1, 2, 9]) t.same(await analyse(facts).newest(count, range), all.slice(-count));
    }
  }
});

t.test('a temporary stop is named by its purpose, and a removal by the commit of its receipt', async (t) => {
  const started = `<lrm_resource id="web" ${AGENT}><lrm_rsc_op id="web_last_0" operation="start" interval="0"
    call-id="1" rc-code="0" op-status="0" transition-key="1:1:0:dc" transition-magic="0:0;1:1:0:dc"
    op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>`;
  const commit = (second: number, epoch: number, changed: string[], user = 'root'): Fact =>
    fact(second, 'a', { kind: 'configuration', version: `0.${epoch}.0`, user, client: 'crm', changed });
  const REMOVAL = 'web was stopped for a deletion or rename';
  for (const [purpose, later, revision, link] of [
    ['removal', [commit(12, 2, ['web'])], '0.2', REMOVAL],
    ['deletion', [commit(10, 2, ['other'], 'ann'), commit(12, 3, ['web'])], '0.3', REMOVAL],
    // The command was interrupted, and then repeated.
    ['removal', [commit(12, 2, ['m']), commit(20, 3, ['web'])], '0.1', REMOVAL],
    ['removal', [commit(12, 2, ['web'], 'ann')], '0.1', REMOVAL],
    ['cycle', [commit(12, 2, ['m'])], '0.1', 'web was stopped for a restart'],
  ] as const) {
    const id = `role.held-for-${purpose}-0-was-noset`;
    const hold = `<meta_attributes id="m"><nvpair id="${id}" name="target-role" value="STOPPED"/></meta_attributes>`;
    const [before, after] = ['', hold].map((meta, epoch) => {
      const input = inputWith(`<primitive id="web" ${AGENT}>${meta}</primitive>`, '', started);
      input.cib.set('epoch', String(epoch));
      return input;
    });
    const inputs = { of: async ({ at }: Fact) => (at < 9000 ? before : after), beforeLogs: async () => undefined };
    const facts = [transition(5), commit(8, 1, ['m', id]), transition(9), operation(11, 'a', 'stop'), ...later];
    t.match(await why(analyse(facts, { inputs })), { cause: { revision }, chain: [link] });
  }
});

t.test("a group's interruption is that of its member that was down longest", async (t) => {
  const member = { ...(presentWith({}).get('web') as ResourceState), service: 'g' };
  const facts = [
    operation(1, 'a', 'start', 'ip'),
    operation(10, 'a', 'monitor', 'web', FAILED_MONITOR),
    operation(24, 'a', 'stop', 'ip'),
    operation(25, 'b', 'start', 'ip'),
    operation(26, 'b', 'start'),
  ];
  const analysis = analyse(facts, { present: new Map(['ip', 'web'].map((id) => [id, member])) });
  t.match(await analysis.last(['ip', 'web'], 30_000), { resource: 'web', downtime: { seconds: 16 } });
});

t.test('the end of a second copy is not that of an instance of a clone', async (t) => {
  const facts = [operation(10, 'b', 'monitor'), operation(20, 'b', 'stop')];
  const found = await why(analyse(facts, { present: presentWith({ isCloned: false }) }));
  t.match(found && interruptionText(found), /web was active on another node too\n.*another instance kept running/s);
});
