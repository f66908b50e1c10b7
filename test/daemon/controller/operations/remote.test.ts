import t from 'tap';
import { meta } from '../../../harness/cib.js';
import { DEAF, type Fault } from '../../../simulator/agents.js';
import { device, monitor, prefers, Scene, service } from '../scene.js';

/** `a` runs on the remote node `far`, which node1 is connected to. */
const withRemote = (interval = '10s', fails: Fault = () => false) =>
  Scene.of({
    resources: `${device()}${service('a')}<primitive id="far" class="ocf" provider="pacemaker" type="remote">${monitor('far', interval)}</primitive>`,
    constraints: prefers('a', 'far') + prefers('far', 'node1'),
    fails,
  });

t.test('a remote node that has shut down cleanly is connected and probed again', async (t) => {
  const scene = await withRemote();
  scene.reality.shutdowns.get('far')?.();
  t.match(await scene.pass(), /stop operation for a on far.*start operation for far.*probe operation for a on far/s);
  t.same(scene.reality.places('a'), ['far']);
});

t.test('in maintenance mode, a remote node shuts down with its resources running', async (t) => {
  const scene = await withRemote();
  await scene.set({ 'maintenance-mode': 'true' });
  await scene.pass();
  scene.reality.shutdowns.get('far')?.();
  t.match(await scene.pass(), 'Result of stop operation for far');
  await scene.set({ 'maintenance-mode': 'false' });
  t.notMatch(await scene.pass(), 'stop operation for a');
  t.same(scene.fenced, []);
});

t.test('a remote node is unaffected when its connection moves', async (t) => {
  const scene = await withRemote();
  scene.writeAttributes([{ node: 'far', name: 'kept', value: '1' }]);
  await scene.modify('<rsc_location id="far-node1" node="node2"/>');
  t.match(await scene.pass(), 'migrate_from operation for far');
  t.match(scene.text, /id="far"[^>]*in_ccm="true".*name="kept"/s);
});

t.test('the transition does not wait for an action on a lost remote node', async (t) => {
  const scene = await withRemote('2s', (node, { action }) => node === 'far' && action === 'stop' && 'hangs');
  await scene.modify('<rsc_location id="a-far" node="node2"/>');
  await scene.pass(1);
  scene.reality.set('far', DEAF, 'started');
  await scene.pass(8);
  t.match(scene.fenced, [{ node: 'far' }]);
});

t.test('a remote node is reconnected after a manual fencing', async (t) => {
  const scene = await withRemote('1h');
  scene.reality.clear('far');
  scene.announce({ target: 'far', action: 'reboot', origin: 'node2', client: 'stonith_admin' });
  t.match(await scene.pass(), 'Result of start operation for far');
  t.same(scene.fenced, []);
});

t.test('the resources of a remote node can be cleaned up from any node', async (t) => {
  const scene = await withRemote();
  void scene.running.get(2)?.driver?.request({ kind: 'forget', resource: 'a', node: 'node1', remote: 'far' });
  t.match(await scene.pass(), 'Result of probe operation for a on far');
});

t.test('a guest node is down with its host', async (t) => {
  const scene = await Scene.of({
    resources: device() + service('a') + service('vm', meta('vm', { 'remote-node': 'guest' })),
    constraints:
      prefers('a', 'guest') +
      ['node2', 'node3'].map((node) => prefers('vm', node).replace('100', '-INFINITY')).join(''),
  });
  t.same(scene.reality.places('a'), ['guest']);
  scene.crash(1);
  scene.reality.clear('guest');
  await scene.pass();
  t.match(scene.reality.places('a'), [/^node/]);
  t.notMatch(scene.text, '<lrm id="guest"');
});

t.test('a remote node that has restarted loses its attributes when it is connected again', async (t) => {
  const scene = await withRemote();
  await scene.modify(`<primitive id="far">${meta('far', { 'target-role': 'Stopped' })}</primitive>`);
  await scene.pass();
  scene.writeAttributes([{ node: 'far', name: 'stale', value: '1' }]);
  await scene.pass();
  t.match(scene.text, 'name="stale"');
  await scene.modify(meta('far', { 'target-role': 'Started' }));
  t.match(await scene.pass(), 'start operation for far');
  t.notMatch(scene.text, 'name="stale"');
});
