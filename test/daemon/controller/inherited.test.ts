import t from 'tap';
import { meta } from '../../harness/cib.js';
import { Scene, service } from './scene.js';

t.test('a new coordinator starts nothing on a resource that is being stopped', async (t) => {
  const scene = await Scene.of({
    options: { 'stonith-enabled': 'false' },
    resources: `<group id="g">${meta('g', { 'target-role': 'Started' })}${service('a')}${service('b')}</group>`,
    constraints: '<rsc_location id="there" rsc="g" node="node1" score="100"/>',
    fails: (_, { resource, action }) => resource === 'a' && action === 'stop' && 'hangs',
  });
  const [coordinator = 0] = [...scene.running].find(([, { driver }]) => driver?.controller.state === 'S_IDLE') ?? [];
  t.not(coordinator, 1, 'another node coordinates');
  await scene.modify(meta('g', { 'target-role': 'Stopped' }));
  await scene.pass(2);
  await scene.modify(meta('g', { 'target-role': 'Started' }));
  scene.crash(coordinator);
  t.match(await scene.pass(10), 'Taking over DC');
  t.same(scene.reality.places('b'), []);
});
