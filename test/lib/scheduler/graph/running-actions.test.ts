/** What begins while an action is running, on three nodes. */
import t from 'tap';
import { digestOf } from '../../../../cib/cluster/history/entry.js';
import type { Action } from '../../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../../../cib/cluster/model/relations.js';
import { Cib } from '../../../../cib/document/cib.js';
import { perform } from '../../../../cib/operations/perform.js';
import { Element } from '../../../../cib/xml/element.js';
import { stallOf } from '../../../../lib/scheduler/graph/stall.js';
import { decide, schedule } from '../../../../lib/scheduler/schedule.js';
import { busyAmong } from '../../../../lib/waiting/pending.js';
import { cluster, dummy, type Entry, NOW, SECONDS, type Small } from '../../../cib/cluster/small.js';
import { meta } from '../../../harness/cib.js';

const NODES = ['n1', 'n2', 'n3'];
const RUN = { now: NOW, safeguards: true };
const last = (task: string, more: Partial<Entry> = {}): Entry => ({
  task,
  last: true,
  more: `op-digest="${digestOf(new Map())}"`,
  ...more,
});
const STATES: Readonly<Record<string, Entry[]>> = {
  stopped: [{ task: 'monitor', exit: 7 }],
  started: [last('start')],
  promoted: [last('promote')],
  failed: [last('start'), { task: 'monitor', interval: 10_000, exit: 7, lastFailure: true }],
  starting: [last('start', { status: -1 })],
  promoting: [last('promote', { status: -1 })],
  demoting: [last('demote', { status: -1 })],
  stopping: [last('stop', { status: -1 })],
};

/** @param states by `RESOURCE NODE`: one of the above, `unprobed` or `probing`. All others are stopped. */
function plan(small: Small, states: Readonly<Record<string, string>>): Cluster {
  const ids = new Set(primitivesOf(cluster(small)).map(({ xml }) => xml.id ?? ''));
  const historyOn = (node: string) =>
    [...ids].flatMap((id) => {
      const entries = STATES[states[`${id} ${node}`] ?? 'stopped'];
      return entries ? [[id, entries] as const] : [];
    });
  const history = Object.fromEntries(NODES.map((node) => [node, Object.fromEntries(historyOn(node))]));
  const probes = Object.keys(states).filter((key) => states[key] === 'probing');
  const sent = probes.map((key) => {
    const [id, node] = key.split(' ');
    return `<in_flight id="${key}" operation="probe" resource="${id}" node="${node}" host="${node}"/>`;
  });
  const status = sent.join('') + (small.status ?? '');
  const defaults = meta('defaults', { 'resource-stickiness': 1 });
  return decide(cluster({ nodes: NODES, isInFlight: true, history, defaults, ...small, status }, RUN));
}

const nameOf = ({ task, resource, node }: Action): string =>
  [task, resource?.xml.id, node?.name].filter(Boolean).join(' ');

function actionsOf(planned: Cluster, tasks = /^(?!monitor|notify|cancel)/): string[] {
  const actions = (planned.graph?.synapses ?? []).map(({ action }) => action);
  const names = actions.filter(({ pseudo, task }) => !pseudo && tasks.test(task)).map(nameOf);
  return stallOf(planned) ? ['a stall'] : names.sort();
}

const begins = (small: Small, states: Readonly<Record<string, string>>): string[] => actionsOf(plan(small, states));
const everywhere = (id: string, state = 'started') => Object.fromEntries(NODES.map((node) => [`${id} ${node}`, state]));

type Settings = Readonly<Record<string, string | number>>;
const clone = (id: string, settings: Settings = {}, inside = dummy(id)): string =>
  `<clone id="${id}-c">${meta(`${id}-c`, settings)}${inside}</clone>`;
const group = (id: string, members: string[], settings: Settings = {}): string =>
  `<group id="${id}">${meta(id, settings)}${members.map((member) => dummy(member)).join('')}</group>`;
const order = (first: string, then: string, more = ''): string =>
  `<rsc_order id="${first}-${then}" first="${first}" then="${then}" ${more}/>`;
const colocation = (id: string, other: string, more = ''): string =>
  `<rsc_colocation id="${id}-with-${other}" rsc="${id}" with-rsc="${other}" score="INFINITY" ${more}/>`;
const prefer = (id: string, node: string, score: number | string = 100, more = ''): string =>
  `<rsc_location id="${id}-${node}-${score}" rsc="${id}" node="${node}" score="${score}" ${more}/>`;
const standby = (node: string) => ({ transient: { [node]: { standby: 'on' } } });
const shutDown = (node: string, secondsAgo: number) => ({
  transient: { [node]: { shutdown: String(SECONDS - secondsAgo) } },
});
const down = (node: string) => ({ states: { [node]: 'in_ccm="false" crmd="offline" join="down" expected="down"' } });

const anyOf = (...ids: string[]): string =>
  `<rsc_order id="o"><resource_set id="s1" sequential="false" require-all="false">${ids.map((id) => `<resource_ref id="${id}"/>`).join('')}</resource_set><resource_set id="s2"><resource_ref id="c"/></resource_set></rsc_order>`;

t.test('an order with require-all=false or clone-min waits for running starts', async (t) => {
  const c = dummy('c');
  const starting = { 'a n1': 'starting', 'b n2': 'starting' };
  t.same(begins({ resources: dummy('a') + dummy('b') + c, constraints: anyOf('a', 'b') }, starting), []);
  const groups = group('ga', ['a']) + group('gb', ['b']) + c;
  t.same(begins({ resources: groups, constraints: anyOf('ga', 'gb') }, starting), [], 'groups');
  const slow = { 'a n1': 'starting', 'a n2': 'starting', 'a n3': 'started' };
  const constraints = order('a-c', 'c');
  t.same(begins({ resources: clone('a', { 'clone-min': 2 }) + c, constraints }, slow), [], 'clone-min');
  const cloned = clone('a', { 'clone-min': 2 }, group('g', ['x', 'a'])) + c;
  t.same(begins({ resources: cloned, constraints }, { ...everywhere('x'), ...slow }), [], 'a cloned group');
});

t.test('a running start that the plan does not want keeps its orderings', async (t) => {
  const constraints = order('a', 'b', 'kind="Optional"');
  for (const settings of [{ 'target-role': 'Stopped' }, { maintenance: 'true' }]) {
    const resources = dummy('a', meta('a', settings)) + dummy('b');
    t.same(begins({ resources, constraints }, { 'a n1': 'starting' }), [], Object.keys(settings).join());
  }
  const resources = dummy('a') + dummy('b');
  t.same(begins({ resources, constraints, ...standby('n1') }, { 'a n1': 'starting' }), [], 'standby');
  const lost = { resources, constraints: order('a', 'b'), quorum: false };
  t.same(begins(lost, { 'a n1': 'started', 'b n2': 'starting' }), [], 'its base waits, also without quorum');
});

t.test('a running start restarts nothing', async (t) => {
  const unordered = group('g', ['a', 'b'], { ordered: 'false' });
  t.same(begins({ resources: unordered }, { 'a n1': 'started', 'b n1': 'starting' }), [], 'an unordered group');
  const clones = { resources: clone('a') + clone('b'), constraints: order('a-c', 'b-c') + colocation('b-c', 'a-c') };
  const states = { ...everywhere('a'), 'a n3': 'starting', 'b n1': 'started', 'b n2': 'started' };
  t.same(begins(clones, states), [], 'a clone without interleave');
  const notOnN3 = (id: string): string => prefer(id, 'n3', '-INFINITY');
  const chain = {
    resources: clone('a') + clone('m', { interleave: 'true' }) + clone('b'),
    constraints: order('a-c', 'm-c') + order('m-c', 'b-c') + notOnN3('m-c') + notOnN3('b-c'),
  };
  t.same(begins(chain, { ...states, 'm n1': 'started', 'm n2': 'started' }), [], 'nor one behind an interleaved clone');
  const maintained = {
    resources: clone('a', {}, group('g', ['a', 'z'])) + clone('b'),
    constraints: order('a-c', 'b-c'),
    transient: { n3: { maintenance: 'true' } },
  };
  const members = { ...states, 'z n1': 'started', 'z n2': 'started' };
  t.same(begins(maintained, members), [], 'nor if the node is in maintenance mode');
});

t.test('the dependants of a group or clone in maintenance mode wait for its running action', async (t) => {
  const settings = { maintenance: 'true' };
  for (const [id, base] of [
    ['g', group('g', ['a'], settings)],
    ['a-c', clone('a', settings)],
    ['a-c', clone('a', { ...settings, notify: 'true' })],
  ] as const) {
    const resources = base + dummy('b');
    t.same(begins({ resources, constraints: order(id, 'b') }, { 'a n1': 'starting' }), [], `a start after ${id}`);
    const stopping = { 'a n1': 'stopping', 'b n2': 'failed' };
    t.same(begins({ resources, constraints: order('b', id) }, stopping), [], `a stop after ${id}`);
  }
});

t.test('nothing starts on the role that an unmanaged resource is losing', async (t) => {
  const modes: Readonly<Record<string, readonly [Settings, Partial<Small>]>> = {
    maintenance: [{ maintenance: 'true' }, {}],
    'is-managed': [{ 'is-managed': 'false' }, {}],
    'node maintenance': [{}, { transient: { n1: { maintenance: 'true' } } }],
  };
  for (const [mode, [settings, more]] of Object.entries(modes)) {
    const single = { ...settings, 'clone-max': 1 };
    const primary = { ...single, promotable: 'true' };
    const promote = 'first-action="promote" then-action="start"';
    for (const [kind, base, constraints, state] of [
      ['primitive', dummy('a', meta('a', settings)), order('a', 'b'), 'stopping'],
      ['group', group('g', ['a'], settings), order('g', 'b'), 'stopping'],
      ['clone', clone('a', single), order('a-c', 'b'), 'stopping'],
      ['cloned group', clone('a', single, group('g', ['a'])), order('a-c', 'b'), 'stopping'],
      ['clone-min', clone('a', { ...single, 'clone-min': 1 }), order('a-c', 'b'), 'stopping'],
      ['primary', clone('a', primary), order('a-c', 'b', promote), 'demoting'],
      ['notifying primary', clone('a', { ...primary, notify: 'true' }), order('a-c', 'b', promote), 'demoting'],
    ] as const) {
      const small = { resources: base + dummy('b') + dummy('c'), constraints, ...more };
      const begun = (states: Readonly<Record<string, string>>): string[] =>
        begins(small, { 'a n1': state, ...states }).map((name) => name.replace(/ n\d$/, ''));
      t.same(begun({}), ['start c'], `${mode}, ${kind}`);
      t.same(begun({ 'b n2': 'started' }), ['start c'], `${mode}, ${kind}: no restart`);
    }
  }
});

t.test('the stop of an unmanaged instance disturbs no dependant on another node', async (t) => {
  const transient = { n3: { maintenance: 'true' } };
  const states = { ...everywhere('a'), 'a n3': 'stopping', 'b n1': 'started' };
  const constraints = order('a-c', 'b-c') + colocation('b-c', 'a-c');
  const interleaved = { resources: clone('a') + clone('b', { interleave: 'true' }), constraints, transient };
  t.same(begins(interleaved, states), ['start b n2']);
  const whole = { ...interleaved, resources: clone('a') + clone('b') };
  t.same(begins(whole, { ...states, 'b n2': 'started' }), [], 'without interleave');
  const colocated = order('a-c', 'b') + colocation('b', 'a-c');
  const failing = { resources: clone('a') + dummy('b'), constraints: colocated, transient };
  t.same(begins(failing, { ...states, 'b n1': 'failed' }), ['start b n1', 'stop b n1'], 'nor its recovery');
  const notifying = plan({ resources: clone('a', { notify: 'true' }), transient }, states);
  t.same(actionsOf(notifying, /notify/), [], 'no start is announced');
});

const STORAGE = {
  resources: clone('dlm', { interleave: 'true' }) + clone('fs', { interleave: 'true' }),
  constraints: order('dlm-c', 'fs-c') + colocation('fs-c', 'dlm-c'),
};
const MOUNTED = { ...everywhere('dlm'), ...everywhere('fs') };

t.test('a resource that is being probed may be active', async (t) => {
  const unmanaged = {
    resources: group('g', ['ip', 'db'], { maintenance: 'true' }) + dummy('app') + dummy('other'),
    constraints: order('g', 'app') + prefer('other', 'n3'),
  };
  const states = { 'ip n1': 'started', 'db n1': 'probing', 'app n2': 'started', 'other n2': 'started' };
  t.same(begins(unmanaged, states), ['start other n3', 'stop other n2'], 'its dependant does not stop');
  const probing = { ...MOUNTED, 'fs n3': 'probing' };
  t.same(begins({ ...STORAGE, ...standby('n3') }, probing), [], 'its base does not stop');
  const elsewhere = begins({ ...STORAGE, ...shutDown('n2', 700) }, probing);
  t.same(elsewhere, ['do_shutdown n2', 'stop dlm n2', 'stop fs n2'], 'but on other nodes');
  const due = plan({ ...STORAGE, ...standby('n3') }, { ...MOUNTED, 'fs n3': 'unprobed' });
  const stop = due.graph?.synapses.find(({ action }) => nameOf(action) === 'stop dlm n3');
  t.ok(stop?.inputs.map(nameOf).includes('monitor fs n3'), 'nor in the transition of the probe');
  const held = plan({ resources: dummy('a', meta('a', { 'target-role': 'Stopped' })) }, { 'a n2': 'probing' });
  t.same(busyAmong(held, ['a']), ['a'], 'a deletion waits');
  const client = { resources: dummy('db') + clone('app'), constraints: order('db', 'app-c'), quorum: false };
  t.same(begins(client, { 'db n1': 'started', 'app n2': 'probing' }), ['stop db n1'], 'a loss of quorum does not');
});

t.test('a refresh stops no copy of a blocked resource', async (t) => {
  const small = { resources: dummy('db', meta('db', { 'multiple-active': 'block' })), constraints: prefer('db', 'n1') };
  const { graph } = plan(small, { 'db n1': 'unprobed', 'db n2': 'started' });
  const ready = graph?.synapses.filter(({ inputs }) => inputs.length === 0).map(({ action }) => nameOf(action));
  t.same(ready, ['monitor db n1']);
});

const withWeb = (constraints: string): Small => ({
  resources: STORAGE.resources + dummy('web'),
  constraints: STORAGE.constraints + order('fs-c', 'web') + constraints,
});
const WEB = withWeb(colocation('web', 'fs-c') + prefer('web', 'n1'));

t.test('with interleave or a colocation, an action waits only for the instance on its node', async (t) => {
  const recovery = ['start web n1', 'stop web n1'];
  const failed = { ...MOUNTED, 'web n1': 'failed' };
  t.same(begins(WEB, { ...failed, 'fs n3': 'starting' }), recovery, 'a mount');
  t.same(begins(WEB, { ...failed, 'dlm n3': 'starting', 'fs n3': 'stopped' }), recovery, 'its base');
  t.same(begins({ ...WEB, ...standby('n3') }, { ...failed, 'fs n3': 'stopping' }), recovery, 'an unmount');
  const boot = { ...everywhere('dlm'), 'dlm n3': 'starting' };
  t.same(begins(WEB, boot), ['start fs n1', 'start fs n2', 'start web n1'], 'at a boot');
  t.same(begins(WEB, { ...boot, 'dlm n1': 'starting' }), ['start fs n2'], 'on its own node');
  const mounting = { ...MOUNTED, 'fs n3': 'starting' };
  t.same(begins(withWeb(prefer('web', 'n1')), mounting), [], 'without a colocation');
  const racks = Object.fromEntries(NODES.map((node) => [node, { rack: 'one' }]));
  const byRack = withWeb(colocation('web', 'fs-c', 'node-attribute="rack"') + prefer('web', 'n1'));
  t.same(begins({ ...byRack, transient: racks }, mounting), [], 'with a colocation by another attribute');
  const drained = { transient: { n2: { standby: 'on' }, n3: { standby: 'on' } } };
  const unmounting = { ...MOUNTED, 'fs n3': 'stopping' };
  t.same(begins({ ...STORAGE, ...drained }, unmounting), ['stop dlm n2', 'stop fs n2'], 'the stop of a base');
});

const PROMOTED = 'role="Promoted"';
const database = (settings: Settings, constraints = '', kind = 'Mandatory'): Small => ({
  resources: clone('db', { promotable: 'true', ...settings }) + dummy('vip'),
  constraints:
    order('db-c', 'vip', `first-action="promote" then-action="start" kind="${kind}"`) +
    colocation('vip', 'db-c', 'with-rsc-role="Promoted"') +
    NODES.map((node) => prefer('db-c', node, 10, PROMOTED)).join('') +
    constraints,
});

t.test('an address waits only for the promotion on its own node', async (t) => {
  const states = { 'db n2': 'promoted', 'db n3': 'promoting' };
  for (const kind of ['Optional', 'Mandatory']) {
    const on = (node: string) => ({ ...database({ 'promoted-max': 3 }, prefer('vip', node), kind), ...down('n1') });
    t.same(begins(on('n2'), states), ['start vip n2'], kind);
    t.same(begins(on('n3'), states), [], kind);
  }
});

t.test('a promotion overtakes a starting replica only if nothing can prefer that', async (t) => {
  const after = (small: Small, state = 'starting') =>
    begins({ ...small, ...down('n1') }, { 'db n2': 'started', 'db n3': state });
  t.same(after(database({})), ['promote db n2', 'start vip n2']);
  const mirrored = begins({ ...database({}), ...down('n1') }, { 'db n2': 'starting', 'db n3': 'started' });
  t.same(mirrored, ['promote db n3', 'start vip n3']);
  t.same(after(database({ notify: 'true' })), [], 'notify');
  t.same(after({ ...database({}), transient: { n2: { 'master-db': '5' } } }), [], "an agent's score");
  t.same(after(database({}, prefer('db-c', 'n3', 5, PROMOTED))), [], 'a constraint');
  t.same(after(database({}, prefer('db-c', 'n3', 5, PROMOTED) + prefer('vip', 'n2'))), [], 'an outweighed constraint');
  for (const state of ['stopping', 'demoting', 'probing'])
    t.same(after(database({}, prefer('db-c', 'n2', 5, PROMOTED)), state), [], state);
});

t.test("a shutdown's deadline and a lost ticket override notify", async (t) => {
  const states = { 'db n1': 'promoted', 'db n2': 'started', 'db n3': 'starting', 'vip n1': 'started' };
  const small = database({ notify: 'true' });
  t.same(begins({ ...small, ...shutDown('n2', 10) }, states), [], 'before the deadline');
  const overdue = plan({ ...small, ...shutDown('n2', 700) }, states);
  t.same(actionsOf(overdue), ['do_shutdown n2', 'stop db n2']);
  t.same(actionsOf(overdue, /notify/), ['notify db n1', 'notify db n1', 'notify db n2'], 'the busy node is left out');
  const moving = { ...database({ notify: 'true' }, prefer('db-c', 'n3', 500, PROMOTED)), ...shutDown('n2', 700) };
  t.same(begins(moving, states), ['do_shutdown n2', 'stop db n2'], 'a primary that waits for its move stays');
  const dc = begins({ ...small, ...shutDown('n1', 700) }, states);
  t.same(dc, ['demote db n1', 'do_shutdown n1', 'stop db n1', 'stop vip n1'], 'the DC');
  const ticket = '<rsc_ticket id="t" ticket="site" rsc="db-c" rsc-role="Promoted" loss-policy="demote"/>';
  t.same(begins(database({ notify: 'true' }, ticket), states), ['demote db n1', 'stop vip n1'], 'a ticket');
  const notified = { ...STORAGE, resources: clone('dlm') + clone('fs', { interleave: 'true', notify: 'true' }) };
  const leaving = { transient: { ...shutDown('n2', 700).transient, n3: { standby: 'on' } } };
  const stops = begins({ ...notified, ...leaving }, { ...MOUNTED, 'fs n3': 'stopping' });
  t.same(stops, ['do_shutdown n2', 'stop dlm n2', 'stop fs n2'], 'the base stops too');
});

t.test('a stop or demotion that goes ahead keeps its post-notifications, which omit those that wait', async (t) => {
  const reports = (task: string, small: Small, states: Readonly<Record<string, string>>): string[] =>
    (plan(small, states).graph?.synapses ?? [])
      .map(({ action }) => action)
      .filter(
        ({ pseudo, meta }) => !pseudo && meta.get('notify_type') === 'post' && meta.get('notify_operation') === task,
      )
      .map(({ node, notifyMeta }) => `${node?.name} hears of ${notifyMeta.get(`notify_${task}_uname`)}`);
  const resources = clone('a', { notify: 'true' });
  const running = everywhere('a');
  const probing = { ...running, 'a n1': 'failed', 'a n3': 'probing' };
  t.same(reports('stop', { resources }, probing), ['n2 hears of n1'], 'during a probe');
  const overdue = { resources, ...shutDown('n1', 700) };
  t.same(reports('stop', overdue, { ...running, 'a n3': 'stopping' }), ['n2 hears of n1'], 'during a slow stop');
  t.same(reports('stop', { resources }, { ...running, 'a n3': 'stopping' }), [], 'no stop goes ahead');
  const primaries = { ...overdue, resources: clone('a', { notify: 'true', promotable: 'true', 'promoted-max': 2 }) };
  const demoting = { 'a n1': 'promoted', 'a n2': 'started', 'a n3': 'demoting' };
  t.same(reports('demote', primaries, demoting).sort(), ['n1 hears of n1', 'n2 hears of n1'], 'during a slow demotion');
});

t.test('a database does not wait for its client, which restarts afterwards', async (t) => {
  const small = { resources: dummy('db') + dummy('app'), constraints: order('db', 'app') + prefer('db', 'n2') };
  const first = plan(small, { 'app n3': 'starting' });
  t.same(actionsOf(first), ['start db n2']);
  const start = first.graph?.synapses.find(({ action }) => action.task === 'start')?.action;
  const [record] = JSON.parse(start?.meta.get('record_restarts') ?? '[]');
  const later = async (key: string): Promise<string[]> => {
    const cib = new Cib(plan(small, { 'db n2': 'started', 'app n3': 'started' }).cib);
    for (const entry of cib.root.walk()) if (entry.id === 'app_last_0') entry.set('transition-key', key);
    await perform(cib, { operation: 'create', section: 'status', input: new Element('restart', record) }, RUN);
    return actionsOf(schedule(cib.root, RUN));
  };
  t.same(await later(record.operation), ['start app n3', 'stop app n3']);
  t.same(await later('1:2:0:later'), [], 'only once');
  const optional = plan({ ...small, constraints: order('db', 'app', 'kind="Optional"') }, { 'app n3': 'starting' });
  t.notOk(
    optional.graph?.synapses.some(({ action }) => action.meta.has('record_restarts')),
    'not if optional',
  );
  t.same(begins(small, { 'db n2': 'failed', 'app n3': 'starting' }), [], 'its stop waits');
});

t.test('a failover prefers a node whose base clone is ready', async (t) => {
  const resources = `<clone id="bases">${meta('bases', { interleave: 'true' })}${dummy('base')}</clone>${dummy('ip')}${dummy('db')}`;
  const based = colocation('db', 'bases') + order('bases', 'db') + prefer('db', 'n1', '-INFINITY');
  const startsOf = (constraints: string, starting: string, ready: string): string[] =>
    begins(
      { resources, constraints },
      { 'base n1': 'started', [`base ${starting}`]: 'starting', [`base ${ready}`]: 'started' },
    ).filter((each) => each.startsWith('start db'));
  for (const constraints of [based, based + colocation('db', 'ip'), based + colocation('ip', 'db')]) {
    t.same(startsOf(constraints, 'n2', 'n3'), ['start db n3']);
    t.same(startsOf(constraints, 'n3', 'n2'), ['start db n2']);
  }
  t.same(startsOf(based + prefer('db', 'n2'), 'n2', 'n3'), [], 'for a first start, a higher score wins');
});

t.test('a failover does not wait for the base clone on a preferred node', async (t) => {
  const resources = clone('base', { interleave: 'true' }) + dummy('db');
  const based = colocation('db', 'base-c') + order('base-c', 'db') + prefer('db', 'n1', '-INFINITY');
  const states = { 'base n1': 'started', 'base n2': 'starting', 'base n3': 'started' };
  const startsOf = (more: string, db: string, status = ''): string[] =>
    begins({ resources, constraints: based + more, status }, { ...states, 'db n1': db }).filter((each) =>
      /^start db/.test(each),
    );
  const small = prefer('db', 'n2', 10);
  const underway = `<destinations><destination resource="db" node="n3" until="${SECONDS + 60}"/></destinations>`;
  t.same(startsOf(small, 'failed'), ['start db n3']);
  t.same(startsOf(small, 'stopped', underway), ['start db n3'], 'nor does the next transition');
  t.same(startsOf(small + prefer('db', 'n3', -1), 'failed'), [], 'the ready node must be allowed');
  t.same(startsOf(prefer('db', 'n2', 'INFINITY'), 'failed'), [], 'an infinite score decides');
  const arrived = begins({ resources, constraints: based + small }, { ...states, 'db n3': 'started' });
  t.same(arrived, [], 'it stays until the preferred node is ready');
  const grouped = {
    resources: clone('base', { interleave: 'true' }) + group('db', ['ip', 'app']),
    constraints: based + small,
  };
  t.same(begins(grouped, { ...states, 'ip n3': 'started' }), ['start app n3'], 'so the rest of its group starts');
});

t.test('a failover does not go to a node that lacks the base clone of a dependant', async (t) => {
  const resources = clone('base', { interleave: 'true' }) + dummy('ip') + dummy('db');
  const based = colocation('db', 'base-c') + order('base-c', 'db') + colocation('db', 'ip');
  const constraints = based + prefer('base-c', 'n3', '-INFINITY') + prefer('ip', 'n1', '-INFINITY');
  const states = { 'base n1': 'started', 'base n2': 'starting', 'ip n1': 'failed' };
  t.same(begins({ resources, constraints: constraints + prefer('ip', 'n2') }, states), ['start ip n2', 'stop ip n1']);
});

t.test('a machine is stopped if its migration waits, and its stop must not', async (t) => {
  const resources = dummy('slow') + dummy('ip') + dummy('vm', meta('vm', { 'allow-migrate': 'true' }));
  const states = { 'slow n3': 'starting', 'vm n2': 'started', 'ip n1': 'started' };
  const ordered = { resources, constraints: order('slow', 'vm', 'kind="Optional"') };
  t.same(begins({ ...ordered, ...shutDown('n2', 10) }, states), [], 'before the deadline');
  t.same(begins({ ...ordered, ...shutDown('n2', 700) }, states), ['do_shutdown n2', 'stop vm n2']);
  const bound = {
    resources,
    constraints: ordered.constraints + colocation('vm', 'ip') + prefer('ip', 'n2', '-INFINITY') + prefer('ip', 'n1'),
  };
  const failover = begins(bound, { ...states, 'ip n1': 'stopped', 'ip n2': 'failed' });
  t.same(failover, ['start ip n1', 'stop ip n2', 'stop vm n2'], 'it leaves with a colocated resource');
});
