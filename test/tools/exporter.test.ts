/** The exporter's role checks for bundles and clones, on the states that a simulated cluster reaches. */
import t from 'tap';
import { unpack } from '../../cib/cluster/unpack.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { schedule } from '../../daemon/scheduler/schedule.js';
import { SimulatedCluster } from '../../daemon/simulation/simulated-cluster.js';
import { simulateTransition } from '../../daemon/simulation/transition.js';
import { metricsText } from '../../tools/exporter/metrics.js';
import { recentResults } from '../../tools/exporter/recent.js';
import { type CheckedRole, servesRole } from '../../tools/exporter/roles.js';
import { cibOf } from '../daemon/scheduler/placed.js';
import { meta, primitive } from '../harness/cib.js';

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
  const cluster = unpack(cib, { now: NOW });
  return NODES.filter((node) => servesRole({ cluster, node, isQuorate: true, trial: undefined }, id, role));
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
