/** What the controllers log in everyday situations. Operators, `crm history` and CTS search for these lines. */
import t from 'tap';
import { meta, pairs } from '../../harness/cib.js';
import { matchGolden } from '../../harness/golden.js';
import { Random } from '../../simulator/random.js';
import { device, monitor, prefers, Scene, service } from './scene.js';

/** Each delay is average, so that one message more or less does not change the order of all later ones. */
class Steady extends Random {
  override next(): number {
    return 0.5;
  }
}

type Setting = NonNullable<Parameters<typeof Scene.of>[0]>;
type Step = (scene: Scene) => unknown;

const AGENT = { standard: 'ocf', provider: 'pacemaker', type: 'Dummy' };
const ban = (id: string, node: string) => prefers(id, node).replace('100', '-INFINITY');
const ask = (scene: Scene, request: object) => void scene.driverOf(1)?.request(request);
const moveTo = (node: string) => (scene: Scene) => scene.modify(`<rsc_location id="a-node1" node="${node}"/>`);
const REMOTE = `<primitive id="far" class="ocf" provider="pacemaker" type="remote">${monitor('far')}</primitive>`;

const STORIES: readonly (readonly [Setting, Readonly<Record<string, Step>>])[] = [
  [
    {},
    {
      'a monitor fails': (scene) => scene.reality.set('node1', 'a', undefined),
      'the resource is refreshed': (scene) => ask(scene, { kind: 'forget', resource: 'a' }),
      'a client asks for the state': (scene) => ask(scene, { kind: 'status', node: 'node2' }),
      'the DC crashes': (scene) => scene.crash(1),
      'it returns': (scene) => scene.start(1),
      'it shuts down': (scene) => scene.shutDown(1),
      'the DC shuts down, and quorum is lost': (scene) => scene.shutDown(2),
    },
  ],
  [
    { options: { 'stonith-max-attempts': 2 }, fences: () => false, constraints: prefers('a', 'node3') },
    {
      'fencing fails': (scene) => scene.crash(3),
      'a node leaves': (scene) => scene.shutDown(2),
      'after a join, fencing is tried again as often': (scene) => scene.start(2),
      'an operator confirms it': (scene) =>
        scene.announce({ target: 'node3', action: 'off', origin: 'node2', client: 'stonith_admin' }),
    },
  ],
  [
    {
      resources:
        device() + service('a', meta('a', { 'allow-migrate': 'true' }) + pairs('instance_attributes', 'p', { x: 1 })),
      fails: (node, { action, resource }) => node === 'node3' && resource === 'a' && action !== 'monitor',
    },
    {
      'a resource migrates': moveTo('node2'),
      'a parameter changes': (scene) => scene.modify(pairs('instance_attributes', 'p', { x: 2 })),
      'a migration and the stop after it fail': moveTo('node3'),
    },
  ],
  [
    { resources: device() + service('a') + REMOTE, constraints: prefers('a', 'far') + prefers('far', 'node2') },
    {
      'a failure is injected on a remote node': (scene) =>
        ask(scene, { kind: 'fail', node: 'node2', remote: 'far', resource: 'a', agent: AGENT }),
      'the connection to it is lost': (scene) => scene.reality.disconnections.get('far')?.(),
      'it shuts down': (scene) => scene.reality.shutdowns.get('far')?.(),
    },
  ],
  [
    {
      resources: device() + service('a') + service('vm', meta('vm', { 'remote-node': 'guest' })),
      constraints: prefers('a', 'guest') + ban('vm', 'node1') + prefers('vm', 'node3'),
    },
    {
      'the host of a guest node crashes'(scene) {
        scene.crash(3);
        scene.reality.clear('guest');
      },
    },
  ],
];

/** By node, without times, and without the ids of actions and calls, which are the scheduler's and the executor's. */
const sectionOf = (title: string, log: string): string => {
  const lines = log
    .split('\n')
    .map((line) => line.replace(/^ *[\d.]+ /, '').replaceAll(/\b(call|action)([= ])\d+/gi, '$1$2N'));
  const nodeOf = (line: string) => line.split(' ')[0] ?? '';
  return [`# ${title}`, ...lines.toSorted((a, b) => nodeOf(a).localeCompare(nodeOf(b))), ''].join('\n');
};

t.test('the log', async (t) => {
  const sections: string[] = [];
  for (const [setting, steps] of STORIES) {
    let terms = 0;
    let boots = 0;
    const uuid = () => `${String(++terms).padStart(8, '0')}-0000-0000-0000-000000000000`;
    const scene = await Scene.of({
      ...setting,
      random: new Steady(0),
      adapt: () => ({ uuid, boot: `boot${++boots}` }),
    });
    if (sections.length === 0) sections.push(sectionOf('three nodes start', scene.log.join('\n')));
    for (const [title, step] of Object.entries(steps)) {
      const before = scene.log.length;
      await step(scene);
      await scene.pass(20);
      sections.push(sectionOf(title, scene.log.slice(before).join('\n')));
    }
  }
  matchGolden(t, 'controller-log.txt', sections.join('\n'));
});
