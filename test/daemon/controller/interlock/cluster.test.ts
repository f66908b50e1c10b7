import t from 'tap';
import { refusalsIn, refusalWarnings } from '../../../../cib/document/refusals.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { meta, pairs } from '../../../harness/cib.js';
import { device, prefers, Scene, service } from '../scene.js';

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

t.test('a second start is refused, and the probe of the holder leads to an orderly move', async (t) => {
  const scene = await Scene.of(MISLED);
  let most = 0;
  scene.reality.onChange(() => (most = Math.max(most, scene.reality.places('a').length)));
  await mislead(scene);
  const log = await scene.pass(5);
  t.match(log, /Interlock refused[\s\S]*probe operation for a on node1: OK[\s\S]*stop operation for a on node1: OK/);
  t.same([log.match(REFUSED)?.length, most, scene.reality.places('a')], [1, 1, ['node2']]);
  t.notMatch(scene.text, 'fail-count');
  t.match(
    scene.events.filter(({ kind }) => kind === 'refusal'),
    [{ resource: 'a', target: 'node2', holders: ['node1'] }],
  );
  t.match(refusalWarnings(refusalsIn(scene.cib.root)), [
    /^At \S+Z the interlock refused the start of a on node2: the resource may still be active on node1$/,
    /attrd_updater --node node2 /,
  ]);
});

t.test('a holder on which the resource was stopped by hand is released by its probe', async (t) => {
  const scene = await Scene.of(MISLED);
  await mislead(scene);
  scene.reality.set('node1', 'a', undefined);
  t.match(await scene.pass(3), /Interlock refused[\s\S]*probe operation for a on node1: Not running/);
  t.same(scene.reality.places('a'), ['node2']);
});

t.test('a lost holder that the scheduler does not fence is fenced, or confirmed to be down', async (t) => {
  const scene = await Scene.of({ ...MISLED, fences: () => false });
  await scene.set({ 'startup-fencing': 'false', 'stonith-max-attempts': 1 });
  scene.crash(1);
  await scene.pass();
  // Neither the new DC nor the CIB knows of the node, but the interlock's state has passed on.
  for (const id of [2, 3]) {
    const node = scene.running.get(id)?.driver?.controller.nodes.get(1);
    if (node) node.expected = undefined;
  }
  await scene.cib.perform({ operation: 'delete', xpath: "/cib/status/node_state[@id='1']" });
  const log = await scene.pass(35);
  t.same([log.match(REFUSED)?.length, scene.reality.places('a')], [1, []]);
  t.match(log, 'node1 will be fenced: the interlock');
  t.ok((log.match(/Processing graph/g)?.length ?? 0) < 12, 'the DC does not loop');
  scene.announce({ target: 'node1', action: 'off', origin: 'node2', client: 'stonith_admin' });
  await scene.pass(2);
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
  const holders = () => scene.running.get(2)?.driver?.controller.interlock.holdings.nodesOf('a');
  t.same(holders(), ['guest']);
  await scene.modify(location('a', 'guest', '-INFINITY'));
  scene.crash(1);
  scene.reality.clear('guest');
  t.notMatch(await scene.pass(30), REFUSED, "the host's fencing ends the guest's holdings");
  t.match(scene.reality.places('a').join(), /^node[23]$/);
  t.match(holders()?.join(), /^[23]$/);
});
