/** The exporter's role checks for bundles and clones, on the states that a simulated cluster reaches. */
import t from 'tap';
import { unpack } from '../../../cib/cluster/unpack.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { SimulatedCluster } from '../../../lib/simulation/simulated-cluster.js';
import { simulateTransition } from '../../../lib/simulation/transition.js';
import { MAX_HOLD_MS, type Reading, type RoleAnswer, RoleMemory } from '../../../tools/crm_exporter/continuity.js';
import { metricsText } from '../../../tools/crm_exporter/metrics.js';
import { sharedReads } from '../../../tools/crm_exporter/reader.js';
import { recentResults } from '../../../tools/crm_exporter/recent.js';
import { type CheckedRole, recordedState, servingParts } from '../../../tools/crm_exporter/roles.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf } from '../../lib/scheduler/placed.js';

const NOW = Date.UTC(2026, 0, 1);
const NODES = ['n1', 'n2', 'n3'];

const RESOURCES = `<bundle id="store"><podman image="db" replicas="2" promoted-max="1"/>
    <network ip-range-start="192.0.2.1"/>${primitive('db', meta('db', { 'container-attribute-target': 'host' }))}</bundle>
  <bundle id="plain"><podman image="web" replicas="1"/></bundle>
  <clone id="caches">${meta('caches', { promotable: 'true' })}${primitive('cache')}</clone>`;
const CONSTRAINTS = `<rsc_location id="not-n3" rsc="store" node="n3" score="-INFINITY"/>
  <rsc_location id="first" rsc="store" node="n1" score="100"/><rsc_location id="home" rsc="plain" node="n3" score="100"/>`;

function startedCluster(): Element {
  const transient = { n1: { 'master-db': '10', 'master-cache': '10' }, n2: { 'master-db': '5' } };
  const cib = parseXml(cibOf({ resources: RESOURCES, constraints: CONSTRAINTS, transient }));
  for (let transition = 0; transition < 3; transition++) {
    const cluster = schedule(cib, { now: NOW });
    if (cluster.graph) simulateTransition(cluster, cluster.graph, new SimulatedCluster(cib, NOW / 1000), [], () => {});
  }
  return cib;
}

function serving(cib: Element, id: string, role: CheckedRole): string[] {
  const cluster = unpack(cib, { now: NOW, safeguards: true });
  return NODES.filter((node) => servingParts({ cluster, node, isQuorate: true }, id, role));
}

/** Rewrites the last operation of a resource on a node. */
function withResult(node: string, resource: string, result: Record<string, string>): Element {
  const cib = startedCluster();
  const state = [...cib.walk()].find((each) => each.name === 'node_state' && each.get('uname') === node);
  const entry = [...(state?.walk() ?? [])].find(({ id }) => id === `${resource}_last_0`);
  if (!entry) throw new Error(`${resource} has no history on ${node}`);
  for (const [name, value] of Object.entries(result)) entry.set(name, value);
  return cib;
}

t.test('a bundle has a role on the host of its container', async (t) => {
  const cib = startedCluster();
  for (const id of ['store', 'db']) {
    t.same(serving(cib, id, 'started'), ['n1', 'n2'], id);
    t.same(serving(cib, id, 'promoted'), ['n1'], id);
    t.same(serving(cib, id, 'unpromoted'), ['n2'], id);
  }
  t.same(serving(cib, 'plain', 'started'), ['n3'], 'a bundle without a primitive');
  t.same(serving(cib, 'plain', 'promoted'), []);
});

t.test('an instance that was started and never demoted is unpromoted', async (t) => {
  const cib = startedCluster();
  t.same(serving(cib, 'cache', 'unpromoted'), ['n2', 'n3']);
  const snapshot = { cluster: unpack(cib, { now: NOW }), node: 'n1', isQuorate: true, trial: undefined };
  t.match(metricsText(snapshot, []), 'metronome_resource_role{resource="cache",node="n2",role="unpromoted"} 1\n');
});

t.test('a replica does not serve while one of its parts has failed or is stopping', async (t) => {
  const parts = [
    ['n1', 'store-podman-0'],
    ['n1', 'store-ip-192.0.2.1'],
    ['n1', 'store-0'],
    ['store-0', 'db'],
  ] as const;
  for (const [node, part] of parts) {
    const stopping = withResult(node, part, { operation: 'stop', 'op-status': '-1', 'rc-code': '193' });
    t.same(serving(stopping, 'store', 'started'), ['n2'], `${part} is stopping`);
    t.same(serving(withResult(node, part, { 'rc-code': '1' }), 'store', 'promoted'), [], `${part} has failed`);
  }
});

t.test('a scrape waits for the health check only without a recent result', async (t) => {
  let seconds = 0;
  const timers: (() => void)[] = [];
  const clock = {
    now: () => NOW,
    monotonic: () => 1000 * seconds,
    after(_: number, callback: () => void) {
      timers.push(callback);
      return () => {};
    },
  };
  const recent = recentResults(clock, (input: string) => {
    if (input === 'broken') throw new Error('a bug');
    return input;
  });
  const scrapeAt = (time: number, input: string): string => {
    seconds = time;
    const result = recent(input);
    for (const timer of timers.splice(0)) timer();
    return result;
  };
  t.equal(scrapeAt(0, 'first'), 'first');
  t.equal(scrapeAt(59, 'skipped'), 'first');
  t.equal(scrapeAt(61, 'second'), 'first');
  t.equal(scrapeAt(62, 'skipped'), 'second');
  t.equal(scrapeAt(400, 'third'), 'third');
  t.equal(scrapeAt(470, 'broken'), 'third');
  t.throws(() => scrapeAt(471, 'broken'), /a bug/);
});

const stateOf = (cib: Element, node: string): Element =>
  [...cib.walk()].find((each) => each.name === 'node_state' && each.get('uname') === node) as Element;

function refreshed(cib = startedCluster()): Element {
  stateOf(cib, 'n1').child('lrm')?.remove();
  return cib;
}

const reading = (at: number, cib?: Element, node = 'n1', isQuorate = true): Reading => ({
  at,
  snapshot: cib && { cluster: unpack(cib, { now: NOW }), node, isQuorate },
  isPlannedRestart: false,
});

const PROMOTED = { operation: 'promote', 'rc-code': '0' };

t.test('a role is kept while it is unknown, and no longer', async (t) => {
  const probed = (exit: string) => withResult('n1', 'cache', { operation: 'monitor', 'rc-code': exit });
  const planned = (cib?: Element): Reading => ({ ...reading(9, cib), isPlannedRestart: true });
  const demotion = (node: string) =>
    parseXml(`<diff><change><lrm_rsc_op on_node="${node}" operation_key="cache_demote_0"/></change></diff>`);
  const cases: Record<string, [RoleAnswer, Reading, ((memory: RoleMemory) => void)?]> = {
    'a refresh': ['yes', reading(9, refreshed())],
    'a pending probe': ['yes', reading(9, withResult('n1', 'cache', { operation: 'monitor', 'op-status': '-1' }))],
    'a probe finds it stopped': ['no', reading(9, probed('7'))],
    'a probe finds it demoted': ['no', reading(9, probed('0'))],
    'another node is promoted': ['no', reading(9, refreshed(withResult('n2', 'cache', PROMOTED)))],
    'no quorum': ['no', reading(9, refreshed(), 'n1', false)],
    'no probe ever': ['no', reading(MAX_HOLD_MS + 1, refreshed())],
    'a demotion that no check saw': ['no', reading(9, refreshed()), (memory) => memory.changed(demotion('n1'), 5)],
    "another node's demotion": ['yes', reading(9, refreshed()), (memory) => memory.changed(demotion('n2'), 5)],
    'missed changes': ['no', reading(9, refreshed()), (memory) => memory.disconnected(5)],
    'dead daemons': ['no', reading(9)],
    'a planned restart': ['yes', planned()],
    'stopped during a planned restart': ['no', planned(probed('7'))],
  };
  for (const [name, [answer, later, meanwhile]] of Object.entries(cases)) {
    const memory = new RoleMemory();
    t.equal(memory.check(later, 'cache', 'promoted'), 'no', `${name}, without an earlier check`);
    memory.check(reading(1, startedCluster()), 'cache', 'promoted');
    meanwhile?.(memory);
    t.equal(memory.check(later, 'cache', 'promoted'), answer, name);
  }
  const memory = new RoleMemory();
  memory.check(reading(1, startedCluster()), 'store', 'promoted');
  t.equal(memory.check(reading(2, refreshed()), 'store', 'promoted'), 'yes', 'a bundle');
});

t.test("the recorded state of an online node is the scheduler's", async (t) => {
  const KEY = '1:1:0:dc';
  const results = [
    ...['start', 'stop', 'promote', 'demote', 'migrate_from'].map((operation) => ({ operation })),
    ...['0', '7', '8'].map((exit) => ({ operation: 'monitor', 'rc-code': exit, 'transition-key': `1:1:${exit}:dc` })),
    { operation: 'start', 'stays-promoted': KEY },
    { operation: 'start', 'stays-promoted': '1:0:0:dc' },
  ];
  for (const result of results) {
    const cib = withResult('n1', 'cache', { 'transition-key': KEY, ...result });
    const [role = 'down'] = (['promoted', 'unpromoted'] as const).filter((each) =>
      serving(cib, 'cache', each).includes('n1'),
    );
    t.equal(recordedState(unpack(cib, { now: NOW, safeguards: true }), 'n1', 'cache'), role, JSON.stringify(result));
  }
});

t.test('a new primary waits while a node that an upgrade left without daemons may keep the role', async (t) => {
  const cib = withResult('n2', 'cache', PROMOTED);
  const former = stateOf(cib, 'n1').set('crmd', 'offline').set('join', 'down').set('expected', 'down');
  const answerAt = (at: number, memory = new RoleMemory()) => memory.check(reading(at, cib, 'n2'), 'cache', 'promoted');
  t.equal(answerAt(0), 'yes', 'without an upgrade');
  const record = '<cluster_property_set id="s"><nvpair id="r" name="migration" value="{}"/></cluster_property_set>';
  cib.child('configuration')?.child('crm_config')?.append(parseXml(record));
  const memory = new RoleMemory();
  t.same([answerAt(0, memory), answerAt(MAX_HOLD_MS, memory)], ['contested', 'yes']);
  former.set('in_ccm', 'false');
  t.equal(answerAt(0), 'yes', 'it has left Corosync');
});

t.test('a bug in a read fails its callers, and not the next read', async (t) => {
  const timers: (() => void)[] = [];
  const after = (_: number, callback: () => void) => {
    timers.push(callback);
    return () => {};
  };
  let reads = 0;
  const read = sharedReads({ now: () => 0, monotonic: () => 0, after }, async () => {
    if (++reads === 1) throw new TypeError('a bug');
    return reads;
  });
  await t.rejects(read(), /a bug/);
  timers.pop()?.();
  t.equal(await read(), 2);
});
