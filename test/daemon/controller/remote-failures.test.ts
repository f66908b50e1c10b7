import t from 'tap';
import { meta } from '../../harness/cib.js';
import { device, monitor, prefers, Scene, service } from './scene.js';

const role = (id: string, value: string) => meta(id, { 'target-role': value });
const remote = (inside = '') =>
  `<primitive id="far" class="ocf" provider="pacemaker" type="remote">${inside}</primitive>`;

t.test('a remote node whose connection no node may host is fenced once', async (t) => {
  const scene = await Scene.of({
    resources: device() + service('a') + remote(role('far', 'Started') + monitor('far')),
    constraints: prefers('a', 'far'),
    fails: (node, { action }) => node === 'far' && action === 'stop',
  });
  await scene.modify(role('far', 'Stopped'));
  while (scene.fencingRequests.length === 0 && scene.timeline.now < 30_000) await scene.pass(0.01);
  scene.reality.disconnections.get('far')?.();
  await scene.pass();
  t.same(
    scene.fencingRequests.map(({ target }) => target),
    ['far'],
  );
  t.match(scene.reality.places('a').join(), /^node\d$/);
});

t.test('an action fails at once when its connection is lost, also without a monitor', async (t) => {
  const scene = await Scene.of({
    resources: device() + service('a', role('a', 'Stopped')) + remote(),
    constraints: prefers('a', 'far'),
    fails: (node, { action }) => node === 'far' && action === 'start' && 'hangs',
  });
  await scene.modify(role('a', 'Started'));
  await scene.pass(2);
  scene.reality.disconnections.get('far')?.();
  t.match(await scene.pass(1), /Result of start operation for a on far: .*Lost connection/);
});

t.test('a remote node that is left without connection and history is fenced', async (t) => {
  const bans = ['node2', 'node3'].map((node) => prefers('far', node).replace('100', '-INFINITY'));
  const scene = await Scene.of({
    resources: device() + service('a') + remote(),
    constraints: prefers('a', 'far') + bans.join(''),
  });
  scene.crash(1);
  scene.announce({ target: 'node1', action: 'off', origin: 'node2', client: 'stonith_admin' });
  await scene.cib.perform({ operation: 'delete', xpath: "//node_state[@id='far']/lrm" });
  await scene.pass();
  t.match(scene.fenced, [{ node: 'far' }]);
  t.equal(scene.reality.places('a').length, 1);
});

t.test('a lost connection is a failure while one of its monitors remains', async (t) => {
  const monitors = monitor('far').replace('</', '<op id="slow" name="monitor" interval="30s"/></');
  const scene = await Scene.of({
    resources: device() + service('a') + remote(monitors),
    constraints: prefers('a', 'far'),
  });
  await scene.modify('<op id="slow" enabled="false"/>');
  await scene.pass();
  scene.reality.disconnections.get('far')?.();
  await scene.pass();
  t.match(scene.fenced, [{ node: 'far' }]);
});
