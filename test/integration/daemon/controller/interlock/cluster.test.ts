import t from 'tap';
import { parseXml } from '../../../../../cib/xml/parse.js';
import { device, prefers, Scene, service } from '../../../../daemon/controller/scene.js';
import { meta, pairs } from '../../../../harness/cib.js';

const REFUSED = /Interlock refused/g;
const location = (id: string, node: string, score: string | number, more = ''): string =>
  `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="${score}" ${more}/>`;
const clone = (settings: Record<string, string | number>): string =>
  `<clone id="k">${meta('k', settings)}${service('a')}</clone>`;
const promotionScores = [1, 2, 3].map((id) => location('k', `node${id}`, 40 - 10 * id, 'role="Promoted"')).join('');

async function refresh(scene: Scene, id: number, remote?: string): Promise<void> {
  void scene.running.get(id)?.driver?.request({ kind: 'forget', resource: 'a', remote });
}

async function setNode(scene: Scene, id: number, attributes: Record<string, string>): Promise<void> {
  const input = parseXml(`<node id="${id}">${pairs('instance_attributes', `n${id}`, attributes)}</node>`);
  await scene.cib.perform({ operation: 'modify', section: 'nodes', input, options: { canCreate: true } });
}

/** The scheduler forgets that `a` runs on node1, may not probe it there, and wants it on node2. */
async function mislead(scene: Scene): Promise<void> {
  await scene.set({ 'maintenance-mode': 'true' });
  await scene.modify(location('a', 'node1', -1, 'resource-discovery="never"'));
  await scene.pass(5);
  await refresh(scene, 1);
  await scene.pass(5);
  await scene.set({ 'maintenance-mode': 'false' });
}

const MISLED = { constraints: prefers('a', 'node1') + location('a', 'node2', 50) };

t.test('a refresh releases a holding, and no probe runs where it is forbidden', async (t) => {
  const scene = await Scene.of(MISLED);
  await mislead(scene);
  scene.reality.set('node1', 'a', undefined);
  t.notMatch(await scene.pass(5), /Interlock refused|operation for a on node1/);
  t.same([scene.reality.places('a'), scene.fenced], [['node2'], []]);
});

t.test('a remote node that was renamed in maintenance mode holds nothing', async (t) => {
  const connection = (id: string) => `<primitive id="${id}" class="ocf" provider="pacemaker" type="remote"/>`;
  const resources = (id: string) => device() + service('a') + connection(id);
  const scene = await Scene.of({ resources: resources('old'), constraints: prefers('a', 'old') });
  await scene.set({ 'maintenance-mode': 'true' });
  await scene.pass(5);
  scene.reality.disconnections.get('old')?.();
  await scene.pass(5);
  scene.reality.clear('old');
  scene.reality.set('new', 'a', 'started');
  const input = parseXml(`<resources>${resources('new')}</resources>`);
  await scene.cib.perform({ operation: 'replace', section: 'resources', input });
  await scene.cib.perform({ operation: 'delete', xpath: "/cib/status/node_state[@id='old']" });
  await scene.set({ 'maintenance-mode': 'false' });
  await scene.pass();
  await scene.modify(location('a', 'old', 0).replace('node="old" score="0"', 'node="node2" score="INFINITY"'));
  await scene.pass();
  t.notMatch(scene.log.join('\n'), REFUSED);
  t.same(scene.reality.places('a'), ['node2']);
});

type Setting = NonNullable<Parameters<typeof Scene.of>[0]>;

/** What the configuration allows, and where `a` then runs. */
const ALLOWED: Readonly<Record<string, readonly [Setting, (scene: Scene) => unknown, places: string]>> = {
  'start-interlock=false': [{ ...MISLED, options: { 'start-interlock': 'false' } }, mislead, 'node1 node2'],
  'stonith-enabled=false': [{ ...MISLED, options: { 'stonith-enabled': 'false' } }, (scene) => scene.crash(1), 'node2'],
  'requires=quorum, while fencing fails': [
    { ...MISLED, resources: device() + service('a', meta('a', { requires: 'quorum' })), fences: () => false },
    (scene) => scene.crash(1),
    'node2',
  ],
  ...Object.fromEntries(
    Object.entries({ stop_start: 'node1', stop_unexpected: 'node1', stop_only: '', block: 'node1 node2' }).map(
      ([policy, places]) => [
        `multiple-active=${policy}`,
        [
          { resources: device() + service('a', meta('a', { 'multiple-active': policy })) },
          (scene: Scene) => {
            scene.reality.set('node2', 'a', 'started');
            return refresh(scene, 2);
          },
          places,
        ],
      ],
    ),
  ),
  'a failed stop with on-fail=ignore': [
    {
      ...MISLED,
      resources:
        device() + service('a').replace('</operations>', '<op id="s" name="stop" interval="0" on-fail="ignore"/>$&'),
      fails: (_, { resource, action }) => resource === 'a' && action === 'stop',
    },
    (scene) => setNode(scene, 1, { standby: 'true' }),
    'node1 node2',
  ],
  'a node that shut down in maintenance mode, and whose history was removed': [
    MISLED,
    async (scene) => {
      await setNode(scene, 1, { maintenance: 'true' });
      await scene.pass(5);
      scene.shutDown(1);
      await scene.pass(5);
      scene.crash(1);
      await scene.cib.perform({ operation: 'delete', xpath: "/cib/status/node_state[@id='1']/lrm" });
    },
    'node2',
  ],
  'an instance of an anonymous clone moves': [
    { resources: device() + clone({ 'clone-max': 2 }), constraints: prefers('k', 'node1') + prefers('k', 'node2') },
    (scene) => setNode(scene, 1, { standby: 'true' }),
    'node2 node3',
  ],
  'clone-max drops below the instances on nodes in maintenance mode': [
    { resources: device() + clone({ 'clone-max': 3 }), constraints: prefers('k', 'node1') },
    async (scene) => {
      for (const id of [2, 3]) await setNode(scene, id, { maintenance: 'true' });
      await scene.modify(meta('k', { 'clone-max': 1 }));
    },
    'node2 node3',
  ],
  'a clone becomes a primitive': [
    { resources: device() + clone({}), constraints: '' },
    async (scene) => {
      const input = parseXml(`<resources>${device()}${service('a')}</resources>`);
      await scene.cib.perform({ operation: 'replace', section: 'resources', input });
      await setNode(scene, 1, { standby: 'true' });
      await setNode(scene, 3, { standby: 'true' });
    },
    'node2',
  ],
};

for (const [name, [setting, act, places]] of Object.entries(ALLOWED))
  t.test(`nothing is refused: ${name}`, async (t) => {
    const scene = await Scene.of(setting);
    await act(scene);
    await scene.pass(20);
    t.notMatch(scene.log.join('\n'), REFUSED);
    t.equal(scene.reality.places('a').sort().join(' '), places);
  });

for (const settings of [{}, { 'promoted-max': 2 }, { 'globally-unique': 'true' }])
  t.test(`nothing is refused: a primary moves, with ${JSON.stringify(settings)}`, async (t) => {
    const resources = device() + clone({ promotable: 'true', ...settings });
    const scene = await Scene.of({ resources, constraints: promotionScores });
    await setNode(scene, 1, { standby: 'true' });
    t.match(
      await scene.pass(),
      /demote operation for \S+ on node1: OK[\s\S]*promote operation for \S+ on node[23]: OK/,
    );
    t.notMatch(scene.log.join('\n'), REFUSED);
  });

t.test('nothing is refused: the host of a guest node is lost', async (t) => {
  const scene = await Scene.of({
    resources: device() + service('vm', meta('vm', { 'remote-node': 'guest' })) + service('a'),
    constraints: prefers('vm', 'node1') + location('a', 'guest', 1000),
  });
  t.same(scene.reality.places('a'), ['guest']);
  await scene.modify(location('a', 'guest', '-INFINITY'));
  scene.crash(1);
  scene.reality.clear('guest');
  t.notMatch(await scene.pass(30), REFUSED, "the host's fencing ends the guest's holdings");
  t.match(scene.reality.places('a').join(), /^node[23]$/);
});
