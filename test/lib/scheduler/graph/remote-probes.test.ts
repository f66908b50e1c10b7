import t from 'tap';
import { routerOf } from '../../../../lib/scheduler/graph/graph-xml.js';
import { decide } from '../../../../lib/scheduler/schedule.js';
import { cluster, dummy, type Entry, type Small, UP } from '../../../cib/cluster/small.js';

const STARTED: Entry[] = [{ task: 'start', age: 600 }];
const STOPPED: Entry[] = [{ task: 'monitor', exit: 7, age: 700 }];
const DC = { n1: `${UP} dc-term="x"` };
const RESOURCES = `<group id="g">${dummy('a')}${dummy('b')}</group>${dummy('far', '', 'class="ocf" provider="pacemaker" type="remote"')}`;

/** The actions that can run, in an order that their inputs allow, and those that never can. */
function run(small: Small) {
  const { graph } = decide(cluster({ nodes: ['n1'], remote: ['far'], resources: RESOURCES, ...small }));
  const waiting = new Set(graph?.synapses);
  const done: string[] = [];
  const isReady = ({ inputs }: { inputs: readonly unknown[] }) =>
    ![...waiting].some(({ action }) => inputs.includes(action));
  for (let next = [...waiting].find(isReady); next; next = [...waiting].find(isReady)) {
    waiting.delete(next);
    done.push(`${next.action.key}@${next.action.node?.name}`);
  }
  const routers = new Map(graph?.synapses.map(({ action }) => [action.key, routerOf(action)?.name]));
  return { routers, order: done.join(' '), stuck: [...waiting].map(({ action }) => action.key) };
}

t.test('a connection that failed between two probes is recovered', async (t) => {
  const { order, stuck } = run({
    history: {
      n1: { far: STARTED, a: STOPPED, b: STOPPED },
      far: { a: [{ task: 'monitor', exit: 1, status: 8 }] },
    },
  });
  t.same(stuck, []);
  t.match(order, /a_stop_0@far .*far_stop_0@n1 .*far_start_0@n1 .*b_monitor_0@far .*b_start_0/);
});

t.test('without quorum, a remote node is probed before it is disconnected', async (t) => {
  const { order } = run({
    quorum: false,
    states: DC,
    history: { n1: { far: STARTED, a: STOPPED, b: STOPPED }, far: { a: STARTED } },
  });
  t.match(order, /b_monitor_0@far .*a_stop_0@far .*far_stop_0@n1/);
});

t.test('a probe that a stop waits for runs before the connection moves', async (t) => {
  const { order, stuck, routers } = run({
    nodes: ['n1', 'n2'],
    states: DC,
    transient: { n1: { standby: 'on' }, far: { standby: 'on' } },
    history: {
      n1: { far: STARTED, a: STOPPED, b: STOPPED },
      n2: { far: STOPPED, a: STOPPED, b: STOPPED },
      far: { a: STARTED },
    },
  });
  t.same(stuck, []);
  t.match(order, /b_monitor_0@far .*a_stop_0@far .*far_stop_0@n1/);
  t.equal(routers.get('b_monitor_0'), 'n1');
});

t.test('a connection migrates only after the probes that use it', async (t) => {
  const { order } = run({
    nodes: ['n1', 'n2'],
    states: DC,
    transient: { n1: { standby: 'on' } },
    history: {
      n1: { far: STARTED, a: STOPPED, b: STOPPED },
      n2: { far: STOPPED, a: STOPPED, b: STOPPED },
      far: { a: STARTED },
    },
  });
  t.match(order, /b_monitor_0@far .*far_migrate_to_0@n1/);
});

t.test('nothing starts while the probes on a remote node are blocked with its connection', async (t) => {
  for (const onDc of [STOPPED, STARTED]) {
    const { order } = run({
      nodes: ['n1', 'n2'],
      options: { 'fencing-enabled': 'true' },
      resources: `${RESOURCES}<primitive id="f" class="stonith" type="fence_x"/>`,
      states: { ...DC, n2: 'in_ccm="true" crmd="online" join="down" expected="member"' },
      history: { n1: { far: onDc, a: STOPPED, b: STOPPED }, n2: { far: STARTED }, far: {} },
    });
    t.notMatch(order, /[ab]_start_0/, onDc === STARTED ? 'connected twice' : 'connected to a pending node');
  }
});

t.test('a remote node is not probed while its connection is still starting', async (t) => {
  const { order } = run({
    states: DC,
    isInFlight: true,
    history: { n1: { far: [{ task: 'start', status: -1 }], a: STOPPED, b: STOPPED }, far: {} },
  });
  t.notMatch(order, /monitor_0@far/);
});

t.test("stops use the source of a connection's abandoned migration", async (t) => {
  const { routers } = run({
    nodes: ['n1', 'n2'],
    transient: { n1: { standby: 'on' }, n2: { standby: 'on' } },
    history: {
      n1: {
        far: [...STARTED, { task: 'migrate_to', more: 'migrate_source="n1" migrate_target="n2"' }],
        a: STOPPED,
        b: STOPPED,
      },
      n2: { far: STOPPED, a: STOPPED, b: STOPPED },
      far: { a: STARTED, b: STARTED },
    },
  });
  t.equal(routers.get('b_stop_0'), 'n1');
});
