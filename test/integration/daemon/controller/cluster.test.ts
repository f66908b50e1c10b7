import t from 'tap';
import { performNow } from '../../../../cib/operations/perform.js';
import { writePatchset } from '../../../../cib/patch/patchset.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { loadEngine } from '../../../../cib/xpath/select.js';
import type { Notification } from '../../../../lib/clients/cib/client.js';
import type { ControllerRequest } from '../../../../lib/clients/controller/controller.js';
import { describeTimeline } from '../../../../lib/history/timeline/describe.js';
import { cibWith } from '../../../harness/cib.js';
import { DEAF } from '../../../simulator/agents.js';
import { type ClusterOptions, SimulatedCluster } from '../../../simulator/cluster.js';

const option = (name: string, value: string): string => `<nvpair id="o-${name}" name="${name}" value="${value}"/>`;
const options = (fencing: boolean): string =>
  `<cluster_property_set id="o">${option('stonith-enabled', String(fencing))}</cluster_property_set>`;
const primitive = (id: string): string =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy"><operations>
  <op id="${id}-m" name="monitor" interval="10s" timeout="20s"/></operations></primitive>`;
const DEVICE = '<primitive id="fence" class="stonith" type="fence_simulated"/>';
const RESOURCES = `<group id="g">${primitive('a')}${primitive('b')}</group>${primitive('c')}`;
const NAMES = ['a', 'b', 'c'];

const allRun = (cluster: SimulatedCluster): boolean =>
  cluster.isIdle && NAMES.every((name) => cluster.reality.places(name).length === 1);

async function start({ fencing = false, seed = 1, ...rest }: Partial<ClusterOptions> & { fencing?: boolean } = {}) {
  // Loading takes real time, during which simulated time would run on.
  await loadEngine();
  const resources = fencing ? DEVICE + RESOURCES : RESOURCES;
  const cluster = new SimulatedCluster({
    seed,
    nodes: 3,
    cib: cibWith({ crm_config: options(fencing), resources }),
    ...rest,
  });
  for (const { id } of cluster.members) cluster.start(id);
  await cluster.until('all resources run', () => allRun(cluster));
  return cluster;
}

/** Number of a node where a resource runs. */
const nodeOf = (cluster: SimulatedCluster, resource: string): number =>
  Number(cluster.reality.places(resource)[0]?.slice('node'.length));
const dcOf = (cluster: SimulatedCluster): number =>
  Number(
    Object.entries(cluster.states())
      .find(([, state]) => state !== 'S_NOT_DC')?.[0]
      .slice('node'.length),
  );

t.test('three nodes start and run the configured resources', async (t) => {
  const cluster = await start();
  t.ok(cluster.timeline.now < 5000, 'no timer was waited for');
  t.same(cluster.reality.places('a'), cluster.reality.places('b'), 'a group is on one node');
  t.not(nodeOf(cluster, 'a'), nodeOf(cluster, 'c'), 'the load is spread');
});

t.test('the resources of a lost node are recovered, also if it was the DC', async (t) => {
  for (const fencing of [false, true]) {
    for (const which of ['coordinator', 'other'] as const) {
      const cluster = await start({ fencing });
      const dc = dcOf(cluster);
      const lost = which === 'coordinator' ? dc : (cluster.members.find(({ id }) => id !== dc)?.id ?? 0);
      cluster.crash(lost);
      await cluster.until('the others know', () => cluster.events.filter(({ kind }) => kind === 'lost').length === 2);
      await cluster.until('all resources run again', () => allRun(cluster));
      t.notOk(
        NAMES.some((name) => nodeOf(cluster, name) === lost),
        `the ${which}, ${fencing ? 'with' : 'without'} fencing`,
      );
      t.equal(cluster.fenced.length, fencing ? 1 : 0);
      cluster.start(lost);
      await cluster.until('it is back', () => cluster.isIdle && Object.keys(cluster.states()).length === 3);
      await cluster.until('all resources run', () => allRun(cluster));
    }
  }
});

t.test('the event log records a recovery', async (t) => {
  const cluster = await start({ fencing: true });
  const dc = dcOf(cluster);
  cluster.events = [];
  cluster.crash(dc);
  await cluster.until('the others know', () => cluster.events.some(({ kind }) => kind === 'lost'));
  await cluster.until('all resources run again', () => allRun(cluster));
  const logs = new Map(cluster.members.map(({ name }) => [name, cluster.events.filter(({ node }) => node === name)]));
  const { events } = describeTimeline(logs, [], {
    names: [],
    isDetailed: false,
    collected: new Date(1970, 11, 31),
    from: undefined,
    to: undefined,
  });
  const lines = events.map(({ nodes, text }) => `${nodes.length}: ${text.replace(/ after \d+ ms/, '')}`);
  // Nothing orders the three starts.
  t.same(lines.toSpliced(4, 3, ...lines.slice(4, 7).sort()), [
    '2: node2 is lost',
    '1: node3 is elected DC',
    '1: transition 1 begins with 8 actions (unknown): DC election',
    '1: stop of c on node3 ended: OK',
    '1: start of a on node3 ended: OK',
    '1: start of b on node3 ended: OK',
    '1: start of c on node1 ended: OK',
    '1: transition 1 is complete',
  ]);
});

t.test('a node does not exit with running resources while there is no DC', async (t) => {
  const cluster = await start({ fencing: true });
  const dc = dcOf(cluster);
  const leaving = cluster.members.find(({ id, name }) => id !== dc && cluster.reality.of(name).size > 0)?.id ?? 0;
  const running = cluster.running.get(leaving);
  cluster.crash(dc);
  // An election can be over within the default step.
  await cluster.until('its coordinator is lost', () => cluster.states()[`node${leaving}`] === 'S_ELECTION', 5000, 0.5);
  cluster.shutDown(leaving);
  await cluster.until('it stops', () => cluster.running.get(leaving) !== running);
  t.same([...cluster.reality.of(`node${leaving}`).keys()], []);
});

t.test('a node that stops has its resources moved first', async (t) => {
  for (const which of ['coordinator', 'other'] as const) {
    const cluster = await start({ fencing: true });
    const dc = dcOf(cluster);
    const leaving = which === 'coordinator' ? dc : (cluster.members.find(({ id }) => id !== dc)?.id ?? 0);
    const running = cluster.running.get(leaving);
    cluster.shutDown(leaving);
    await cluster.until('it stops', () => cluster.running.get(leaving) !== running);
    t.same([...cluster.reality.of(`node${leaving}`).keys()], [], `the ${which} has nothing left`);
    await cluster.until('all resources run', () => allRun(cluster));
    t.same(cluster.fenced, [], 'nobody takes it for lost');
  }
});

t.test('a resource that fails is recovered, and the failure counted', async (t) => {
  const cluster = await start();
  cluster.reality.set(`node${nodeOf(cluster, 'c')}`, 'c', undefined);
  await cluster.until('it is noticed', () => !cluster.isIdle);
  await cluster.until('all resources run', () => allRun(cluster));
  const counts = [...cluster.cib.root.walk()].filter((pair) => pair.get('name') === 'fail-count-c#monitor_10000');
  t.same(
    counts.map((pair) => pair.get('value')),
    ['1'],
  );
});

t.test('clients ask any controller about any node', async (t) => {
  const cluster = await start();
  const where = nodeOf(cluster, 'c');
  const asked = cluster.members.find(({ id }) => id !== where)?.id ?? 0;
  const ask = async (request: ControllerRequest) => {
    const answer = cluster.running.get(asked)?.driver?.request(request);
    let settled = false;
    answer?.then(
      () => (settled = true),
      () => (settled = true),
    );
    await cluster.until('an answer comes', () => settled);
    return answer;
  };
  const dc = `node${dcOf(cluster)}`;
  const state = where === dcOf(cluster) ? 'S_IDLE' : 'S_NOT_DC';
  t.same(await ask({ kind: 'status', node: `node${where}` }), { node: `node${where}`, state, dc });
  t.match(await ask({ kind: 'nodes' }), { isQuorate: true, nodes: { length: 3 } });
  await t.rejects(ask({ kind: 'status', node: 'nobody' }), { code: 'ENXIO' });

  cluster.log.length = 0;
  await ask({ kind: 'forget', node: `node${where}`, resource: 'c' });
  await cluster.until('it was looked for, and found', () => allRun(cluster));
  t.ok(cluster.log.some((line) => line.includes(`Result of probe operation for c on node${where}: OK`)));
  t.notOk(
    cluster.log.some((line) => line.includes('Result of start')),
    'it runs on',
  );

  const agent = { standard: 'ocf', provider: 'pacemaker', type: 'Dummy' };
  await ask({ kind: 'fail', node: `node${where}`, resource: 'c', agent });
  await cluster.until('it is noticed', () => !cluster.isIdle);
  await cluster.until('it is recovered', () => allRun(cluster));
  t.ok(cluster.log.some((line) => line.includes('Result of start operation for c')));
  t.match(serialize(cluster.cib.root), 'name="fail-count-c#asyncmon_0" value="1"', 'it counts once');
});

t.test('cluster events raise alerts', async (t) => {
  const alerts = '<alert id="mail" path="/mail"><recipient id="r" value="ann"/></alert>';
  const cib = cibWith({ crm_config: options(true), resources: DEVICE + RESOURCES }).replace(
    '</configuration>',
    `<alerts>${alerts}</alerts></configuration>`,
  );
  const cluster = await start({ cib });
  const { alerts: told } = cluster.reality;
  t.match(
    told.filter(({ CRM_alert_rsc }) => CRM_alert_rsc === 'a').map(({ CRM_alert_task }) => CRM_alert_task),
    ['start', 'monitor'],
  );
  const lost = nodeOf(cluster, 'a');
  cluster.crash(lost);
  await cluster.until('the others know', () => cluster.events.some(({ kind }) => kind === 'lost'));
  await cluster.until('all resources run again', () => allRun(cluster));
  for (const kind of ['node', 'fencing']) {
    const news = told.filter((each) => each['CRM_alert_kind'] === kind && each['CRM_alert_node'] === `node${lost}`);
    const [first, second] = news.slice(-2).map(({ node }) => node);
    t.ok(first && second && first !== second, `each of the others tells of ${kind} events`);
  }
});

const REMOTE =
  '<primitive id="far" class="ocf" provider="pacemaker" type="remote"><operations><op id="far-m" name="monitor" interval="10s"/></operations></primitive>';
const PATIENT = REMOTE.replace(
  '<operations>',
  '<instance_attributes id="far-p"><nvpair id="far-r" name="reconnect_interval" value="60s"/></instance_attributes>$&',
);

t.test('resources run and are monitored on a remote node', async (t) => {
  const constraints =
    '<rsc_location id="l" rsc="c" node="far" score="INFINITY"/><rsc_location id="l2" rsc="g" node="far" score="-INFINITY"/>';
  const cib = cibWith({ crm_config: options(false), resources: REMOTE + RESOURCES, constraints });
  const cluster = await start({ cib });
  await cluster.until('it runs there', () => cluster.isIdle && cluster.reality.places('c')[0] === 'far');
  const state = cluster.cib.root
    .child('status')
    ?.elements('node_state')
    .find(({ id }) => id === 'far');
  t.match([state?.get('remote_node'), state?.get('in_ccm')], ['true', 'true']);

  cluster.reality.set('far', 'c', undefined);
  await cluster.until('the failure is seen', () => !cluster.isIdle);
  await cluster.until('it runs again', () => allRun(cluster));
  t.same(cluster.reality.places('c'), ['far']);
});

t.test('a remote node that hangs is fenced once, and connected again', async (t) => {
  for (const [how, remote] of [
    ['at once', REMOTE],
    ['after a while', PATIENT],
  ] as const) {
    const cluster = await start({
      cib: cibWith({ crm_config: options(true), resources: DEVICE + remote + RESOURCES }),
    });
    cluster.log.length = 0;
    cluster.reality.set('far', DEAF, 'started');
    await cluster.until('it is fenced', () => cluster.fenced.length > 0);
    cluster.reality.clear('far');
    const isUp = () => /node_state [^>]*id="far"[^>]*in_ccm="true"/.test(serialize(cluster.cib.root));
    await cluster.until('it is back', () => allRun(cluster) && isUp());
    await cluster.timeline.play(15_000);
    t.ok(allRun(cluster) && isUp(), how);
    t.match(cluster.fenced, [{ node: 'far' }]);
    t.equal(cluster.fenced.length, 1);
    t.notOk(
      cluster.log.some((line) => line.includes('External Fencing')),
      'the cluster knows that it did so itself',
    );
  }
});

t.test('a change that arrives right after the reply to a query starts another transition', async (t) => {
  const cluster = new SimulatedCluster({ seed: 1, nodes: 1, cib: cibWith({ crm_config: options(false) }) });
  const { cib } = cluster;
  const connect = cib.connect.bind(cib);
  let tell: (change: Notification) => void = () => {};
  let isDone: boolean = false;
  cib.connect = (host, membership) => {
    const client = connect(host, membership);
    return {
      ...client,
      subscribe: (listener) => client.subscribe((tell = listener)),
      async queryText(request) {
        const text = await client.queryText(request);
        if (isDone) return text;
        isDone = true;
        const input = parseXml(primitive('late'));
        const { edits } = await performNow(cib.cib, { operation: 'create', section: 'resources', input }, { now: 0 });
        if (edits) tell({ patch: writePatchset(edits.patchset()), user: 'root', client: 'test' });
        return text;
      },
    };
  };
  cluster.start(1);
  await cluster.until('it runs', () => cluster.reality.places('late').length === 1);
  t.ok(isDone);
});

t.test('a member is not fenced because it is missing from the CIB', async (t) => {
  const cluster = await start({ fencing: true });
  await cluster.cib.perform({ operation: 'replace', section: 'status', input: parseXml('<status/>') }, 'cibadmin');
  await cluster.until('it is seen', () => !cluster.isIdle);
  await cluster.until('all resources run', () => allRun(cluster));
  t.same(cluster.fenced, []);
});

t.test('node states are words while an agent is configured that cannot read timestamps', async (t) => {
  const cluster = await start({ fencing: true });
  const stateOf = async (id: number) => {
    await cluster.timeline.play(30_000);
    const state = cluster.cib.root.child('status')?.child('node_state', String(id));
    return ['in_ccm', 'crmd', 'expected'].map((name) => state?.get(name)).join(' ');
  };
  const dc = dcOf(cluster);
  t.match(await stateOf(dc), /^\d{10} \d{10} member$/);
  const input = parseXml('<primitive id="mirror" class="ocf" provider="linbit" type="drbd"/>');
  await cluster.cib.perform({ operation: 'create', section: 'resources', input });
  t.equal(await stateOf(dc), 'true online member');
  cluster.crash(dc);
  t.equal(await stateOf(dc), 'false offline down');
  await cluster.cib.perform({ operation: 'delete', xpath: "//primitive[@id='mirror']" });
  t.equal(await stateOf(dc), '0 0 down');
});
