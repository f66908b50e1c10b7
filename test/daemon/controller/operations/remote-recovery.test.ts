import t from 'tap';
import { unpack } from '../../../../cib/cluster/unpack.js';
import type { ControllerClient } from '../../../../lib/clients/controller/controller.js';
import { Cleaner, type HistoryDaemons } from '../../../../lib/editing/operations/cleanup/cleaner.js';
import { meta } from '../../../harness/cib.js';
import { DEAF } from '../../../simulator/agents.js';
import { device, monitor, prefers, Scene, service } from '../scene.js';

/** In each, `a` runs on the node `far-0`. */
const LAYOUTS = {
  bundle: `<bundle id="far"><podman image="i"/><network control-port="3123"/>${service('a')}</bundle>`,
  guest: service('a') + service('vm', meta('vm', { 'remote-node': 'far-0' })),
  remote: `${service('a')}<primitive id="far-0" class="ocf" provider="pacemaker" type="remote">${monitor('far')}</primitive>`,
};

const sceneOf = (layout: keyof typeof LAYOUTS): Promise<Scene> =>
  Scene.of({ resources: device() + LAYOUTS[layout], constraints: layout === 'bundle' ? '' : prefers('a', 'far-0') });

/**
 * Does what `crm_resource` does on node3.
 * @returns what the cluster logs afterwards
 */
async function run(scene: Scene, command: 'cleanup' | 'refresh', only?: string): Promise<string> {
  const cluster = unpack(scene.cib.root.clone(), { now: 0 });
  const forget: ControllerClient['forget'] = async (resource, scope) => {
    if ((only ?? resource) === resource)
      await scene.running.get(3)?.driver?.request({ kind: 'forget', resource, ...scope });
  };
  const daemons = {
    controller: { forget },
    attributes: { clearFailures: async () => {} },
  } as unknown as HistoryDaemons;
  const cleaner = new Cleaner(daemons, cluster, []);
  if (command === 'cleanup') await cleaner.cleanFailures(cluster.nodes, undefined, {});
  else await cleaner.refreshAll(cluster.nodes, undefined);
  const log = await scene.pass();
  await cleaner.finish();
  return log;
}

const RESTART = /(?:start|stop) operation/;

for (const layout of ['bundle', 'guest', 'remote'] as const) {
  t.test(`${layout}: a refresh restarts nothing`, async (t) => {
    const scene = await sceneOf(layout);
    for (const resource of ['far-0', 'vm', 'far-podman-0'])
      t.notMatch(await run(scene, 'refresh', resource), RESTART, resource);
    const log = await run(scene, 'refresh');
    t.notMatch(log, RESTART);
    t.match(log, 'probe operation for a on far-0');
    t.same([scene.reality.places('a'), scene.fenced], [['far-0'], []]);
  });

  t.test(`${layout}: cleaning up a recovered connection restarts nothing`, async (t) => {
    const scene = await sceneOf(layout);
    scene.reality.set('far-0', DEAF, 'started');
    while (!scene.text.includes('far-0_last_failure_0')) await scene.pass(0.5);
    scene.reality.clear('far-0');
    await scene.pass();
    t.same(scene.reality.places('a'), ['far-0']);
    t.notMatch(await run(scene, 'cleanup'), RESTART);
    t.notMatch(scene.text, 'far-0_last_failure_0');
  });
}

/**
 * Erases the history of the container's host, as a respawned controller does.
 * @returns the log
 */
async function loseHistory(scene: Scene, container: string): Promise<string> {
  const [host] = scene.reality.places(container);
  await scene.cib.perform({ operation: 'delete', xpath: `/cib/status/node_state[@uname='${host}']/lrm` });
  return scene.pass();
}

t.test('a container without history does not count as fenced until it has been stopped', async (t) => {
  const log = await loseHistory(await sceneOf('bundle'), 'far-podman-0');
  t.match(log, /Result of stop operation for far-podman-0.*start operation for far-podman-0/s);
});

t.test('a virtual machine without history is probed, and keeps its resources', async (t) => {
  const scene = await sceneOf('guest');
  t.notMatch(await loseHistory(scene, 'vm'), RESTART);
  t.same(scene.reality.places('a'), ['far-0']);
});

t.test('a container that is stopped from outside is drained and restarted', async (t) => {
  const scene = await sceneOf('bundle');
  scene.reality.shutdowns.get('far-0')?.();
  const steps = [...(await scene.pass()).matchAll(/Result of (start|stop) operation for (\S+)/g)];
  t.same(steps.map(([, action, resource]) => `${action} ${resource}`).slice(0, 5), [
    'stop a',
    'stop far-0',
    'stop far-podman-0',
    'start far-podman-0',
    'start far-0',
  ]);
});

t.test('a virtual machine keeps running when its remote daemon restarts', async (t) => {
  const scene = await sceneOf('guest');
  scene.reality.shutdowns.get('far-0')?.();
  const log = await scene.pass();
  t.match(log, 'start operation for far-0');
  t.notMatch(log, 'stop operation for vm');
});
