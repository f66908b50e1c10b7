/** Situations for which Pacemaker's controller has needed a fix, by its change log. */
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import type { ControllerRequest } from '../../../lib/clients/controller/controller.js';
import { meta, primitive } from '../../harness/cib.js';
import { device, monitor, prefers, Scene, service } from './scene.js';

const AGENT = { standard: 'ocf', provider: 'pacemaker', type: 'Dummy' };
const REMOTE = `<primitive id="far" class="ocf" provider="pacemaker" type="remote">${monitor('far')}</primitive>`;
const ask = (scene: Scene, node: number, request: ControllerRequest) =>
  scene.running.get(node)?.driver?.request(request);
const failCounts = (scene: Scene) =>
  [...scene.text.matchAll(/name="fail-count-[^"]*" value="(\w+)"/g)].map(([, count]) => count);
const dcOf = (scene: Scene) => Number(scene.cib.root.get('dc-uuid'));

t.test('each simulated failure counts once', async (t) => {
  const scene = await Scene.of();
  for (const count of ['1', '2']) {
    void ask(scene, 1, { kind: 'fail', resource: 'a', agent: AGENT });
    t.match(await scene.pass(), 'Result of start operation for a');
    t.same(failCounts(scene), [count]);
  }
});

t.test('a monitor that fails on its first run counts once', async (t) => {
  let runs = 0;
  const scene = await Scene.of({ fails: (_, { interval }) => interval > 0 && ++runs === 1 });
  t.same(failCounts(scene), ['1']);
});

t.test('a failed start counts once where it is not fatal', async (t) => {
  let starts = 0;
  const scene = await Scene.of({
    options: { 'start-failure-is-fatal': 'false' },
    fails: (_, { resource, action }) => resource === 'a' && action === 'start' && ++starts <= 2,
  });
  t.same(failCounts(scene), ['2']);
  t.same(scene.reality.places('a'), ['node1']);
});

t.test("a refresh on a connection's host probes nothing on the remote node", async (t) => {
  const scene = await Scene.of({
    resources: device() + service('a') + REMOTE,
    constraints: prefers('far', 'node1') + prefers('a', 'far'),
  });
  void ask(scene, 1, { kind: 'forget', resource: 'a' });
  t.same((await scene.pass()).match(/Result of \w+ operation for \w+ on \w+/g), [
    'Result of probe operation for a on node1',
  ]);
});

t.test('a join during a transition repeats no action', async (t) => {
  let isSlow = false;
  const scene = await Scene.of({ fails: (_, { action }) => isSlow && action === 'start' && 'hangs' });
  scene.shutDown(3);
  await scene.pass();
  isSlow = true;
  await scene.modify('<rsc_location id="a-node1" node="node2"/>');
  t.match(await scene.pass(2), 'execution of start operation for a on node2');
  scene.start(3);
  t.notMatch(await scene.pass(10), /execution of (?:start|stop) operation for a/);
});

t.test('reordering resources starts a transition', async (t) => {
  const group = (...members: string[]) => `<group id="g">${members.map((id) => service(id)).join('')}</group>`;
  const scene = await Scene.of({ resources: device() + group('a', 'b') });
  await scene.cib.perform({ operation: 'replace', section: 'resources', input: parseXml(group('b', 'a')) }, 'cibadmin');
  t.match(await scene.pass(), 'Processing graph');
});

t.test('a node that joins late knows all names', async (t) => {
  const scene = await Scene.of();
  scene.crash(3);
  await scene.pass();
  scene.start(3);
  await scene.pass();
  t.match(JSON.stringify(await ask(scene, 3, { kind: 'nodes' })), /node1.*node2.*node3/);
});

t.test('a shutdown lock expires on time, also one given in ISO 8601', async (t) => {
  const scene = await Scene.of({ options: { 'shutdown-lock': 'true', 'shutdown-lock-limit': 'PT1M' } });
  scene.shutDown(1);
  await scene.pass(55);
  t.same(scene.reality.places('a'), []);
  await scene.pass(10);
  t.equal(scene.reality.places('a').length, 1);
});

t.test('cluster-recheck-interval takes ISO 8601', async (t) => {
  const scene = await Scene.of({ options: { 'cluster-recheck-interval': 'PT1M' } });
  t.equal((await scene.pass(180)).match(/Processing graph/g)?.length, 3);
});

t.test('a date rule takes effect at its time', async (t) => {
  const scene = await Scene.of();
  const start = new Date((scene.running.get(1)?.host.clock.now() ?? 0) + 40_000).toISOString().replace(/\.\d+/, '');
  const rule = `<rule id="r" score="-INFINITY"><date_expression id="d" operation="gt" start="${start}"/></rule>`;
  const input = parseXml(`<rsc_location id="l" rsc="a">${rule}</rsc_location>`);
  await scene.cib.perform({ operation: 'create', section: 'constraints', input }, 'cibadmin');
  await scene.pass(35);
  t.same(scene.reality.places('a'), ['node1']);
  await scene.pass(10);
  t.same(scene.reality.places('a'), []);
});

for (const [when, firstFailure] of [
  ['its first run', 1],
  ['a later run', 2],
] as const)
  t.test(`the cancellation of a monitor that failed in ${when} is confirmed`, async (t) => {
    let runs = 0;
    const scene = await Scene.of({
      resources: device() + primitive('a', monitor('a').replace('/>', ' on-fail="ignore"/>')),
      fails: (_, { interval }) => interval > 0 && ++runs >= firstFailure,
    });
    await scene.pass();
    await scene.cib.perform({ operation: 'delete', xpath: "//op[@id='a-m']" }, 'cibadmin');
    await scene.pass(5);
    const before = runs;
    t.ok(scene.isIdle);
    t.notMatch(await scene.pass(100), /did not send|Processing graph/);
    t.equal(runs, before);
  });

t.test('notifications leave no history, not even while they are pending', async (t) => {
  const scene = await Scene.of({
    resources: `${device()}<clone id="c">${meta('c', { notify: 'true' })}${service('a')}</clone>`,
    constraints: '',
    fails: (_, { action }) => action === 'notify' && 'hangs',
  });
  t.match(scene.log.join(), 'execution of notify');
  t.notMatch(scene.text, 'operation="notify"');
});

t.test('successive losses of the DC do not slow elections down', async (t) => {
  const scene = await Scene.of();
  for (let round = 0; round < 12; round++) {
    const dc = dcOf(scene);
    scene.shutDown(dc);
    await scene.pass(3);
    t.not(dcOf(scene), dc);
    scene.start(dc);
    await scene.pass(3);
  }
  t.same(scene.fenced, []);
});

t.test('shutdown locks, failure timeouts and remote fencing work after 2038', async (t) => {
  const scene = await Scene.of({
    options: { 'shutdown-lock': 'true', 'shutdown-lock-limit': '60s' },
    resources: device() + service('a', meta('a', { 'failure-timeout': '60s' })) + REMOTE,
    constraints: prefers('a', 'node1') + prefers('far', 'node2'),
    startsAfter: 20 * 365 * 86_400_000,
  });
  t.ok(Number(/last-rc-change="(\d+)"/.exec(scene.text)?.[1]) > 2 ** 31);
  scene.reality.set('node1', 'a', undefined);
  await scene.pass(40);
  t.same(failCounts(scene), ['1']);
  await scene.pass(40);
  t.same(failCounts(scene), []);
  scene.reality.disconnections.get('far')?.();
  await scene.pass();
  scene.shutDown(1);
  await scene.pass(50);
  t.same(scene.reality.places('a'), []);
  await scene.pass();
  t.equal(scene.reality.places('a').length, 1);
  t.same(
    scene.fenced.map(({ node }) => node),
    ['far'],
  );
});
