import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { meta } from '../../harness/cib.js';
import { nonEmptyCollections } from '../../harness/retained.js';
import { device, Scene, service } from './scene.js';

t.test('a restored copy of an old status is overwritten', async (t) => {
  const scene = await Scene.of();
  const input = parseXml(scene.text).child('status')?.clone();
  await scene.modify('<rsc_location id="a-node1" node="node2"/>');
  await scene.pass();
  await scene.cib.perform({ operation: 'replace', section: 'status', input }, 'cibadmin');
  t.notMatch(await scene.pass(), /Result of (?:start|stop)/);
  t.same(scene.reality.places('a'), ['node2']);
  t.ok(scene.isIdle);
});

t.test('after the CIB is erased, nodes are recorded again and stop their resources', async (t) => {
  const scene = await Scene.of();
  await scene.cib.perform({ operation: 'erase' }, 'cibadmin');
  await scene.pass();
  t.equal(scene.text.match(/<node /g)?.length, 3);
  t.same(scene.reality.places('a'), []);
  t.same(scene.fenced, []);
});

t.test('an expired failure does not return with the next DC', async (t) => {
  let failures = 1;
  const scene = await Scene.of({
    resources: device() + service('a', meta('a', { 'failure-timeout': '20s' })),
    fails: (_, { resource, action }) => resource === 'a' && action === 'start' && failures-- > 0,
  });
  t.match(scene.text, 'a_last_failure_0');
  await scene.pass();
  const told = [...(scene.running.get(1)?.driver?.controller.operations.history.state().walk() ?? [])];
  t.same(
    told.filter(({ id }) => id?.startsWith('a_last')).map(({ id }) => id),
    ['a_last_0'],
  );
});

t.test('a locked resource waits for its node, until that is back or the lock is lifted', async (t) => {
  const scene = await Scene.of({
    options: { 'shutdown-lock': 'true' },
    resources: device() + service('a', meta('a', { 'resource-stickiness': 1000 })),
  });
  await scene.modify('<rsc_location id="a-node1" node="node2"/>');
  scene.shutDown(1);
  await scene.pass();
  t.same(scene.reality.places('a'), []);
  scene.start(1);
  await scene.pass();
  t.same(scene.reality.places('a'), ['node1']);
  t.notMatch(scene.text, /shutdown-lock="[1-9]/);
  scene.shutDown(1);
  await scene.pass();
  await scene.cib.perform(
    { operation: 'delete', xpath: "//node_state[@id='1']//lrm_resource[@id='a']" },
    'crm_resource',
  );
  await scene.pass();
  t.same(scene.reality.places('a'), ['node2']);
});

t.test('transition-delay makes one transition of changes that come close together', async (t) => {
  const scene = await Scene.of({ options: { 'transition-delay': '3s' } });
  await scene.set({ first: 1 });
  t.notMatch(await scene.pass(2), 'Processing graph');
  await scene.set({ second: 1 });
  t.equal((await scene.pass()).match(/Processing graph/g)?.length, 1);
});

t.test('lowering transition-delay ends a wait that has begun', async (t) => {
  const scene = await Scene.of();
  await scene.set({ 'transition-delay': '1h' });
  await scene.pass();
  await scene.set({ first: 1 });
  t.notMatch(await scene.pass(), 'Processing graph');
  await scene.set({ 'transition-delay': 0 });
  t.match(await scene.pass(2), 'Processing graph');
});

t.test('nodes publish their feature set', async (t) => {
  const scene = await Scene.of();
  t.equal(scene.text.match(/name="#feature-set"/g)?.length, 3);
});

t.test('shutdown-escalation=0 means the default, so a shutdown is clean', async (t) => {
  const scene = await Scene.of({ options: { 'shutdown-escalation': 0 } });
  scene.shutDown(1);
  t.match(await scene.pass(), 'node1 exits with 0');
  t.same(scene.fenced, []);
});

t.test('the DC restores a deleted have-watchdog', async (t) => {
  const scene = await Scene.of({ watchdog: 5, options: { 'stonith-watchdog-timeout': 10 }, resources: service('a') });
  await scene.cib.perform({ operation: 'delete', xpath: "//nvpair[@name='have-watchdog']" }, 'cibadmin');
  t.notMatch(await scene.pass(), 'stop operation');
  scene.reality.clear('node1');
  await scene.pass();
  t.same(scene.reality.places('a'), ['node1'], 'a failed resource is recovered');
  t.ok(scene.text.includes('name="have-watchdog" value="true"'));
});

t.test('an agent that cannot read timestamps is also found in a template', async (t) => {
  const template = '<template id="t" class="ocf" provider="linbit" type="drbd"/><primitive id="a" template="t"/>';
  const scene = await Scene.of({ resources: device() + template });
  t.ok(scene.text.includes('crmd="online"'));
});

t.test("root's malformed requests are refused, and change nothing", async (t) => {
  const scene = await Scene.of();
  const bodies = [null, {}, { kind: 'forget' }, { kind: 'fail', resource: 'a' }, { kind: 'purge', removed: 3 }];
  for (const body of [...bodies, { kind: 'forget', resource: 'a\0' }, { kind: 'shutdown', node: {} }])
    await t.rejects(async () => scene.driverOf(1)?.request(body), { code: 'EPROTO' }, JSON.stringify(body));
  t.notMatch(await scene.pass(), /Result of|Shutting down|internal error/);
});

t.test('the controller keeps nothing of the requests and writes that have ended', async (t) => {
  const scene = await Scene.of();
  const driver = scene.driverOf(1);
  for (const node of ['node1', 'node2', 'unknown']) void driver?.request({ kind: 'status', node }).catch(() => {});
  await scene.pass(1);
  t.same(nonEmptyCollections(driver as object), []);
});
