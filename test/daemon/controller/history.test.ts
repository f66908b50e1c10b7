/** How operations are run and recorded, where a mistake makes the scheduler restart or duplicate a resource. */
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import { meta, pairs } from '../../harness/cib.js';
import { EPOCH_MS } from '../../simulator/host.js';
import { device, monitor, Scene, service } from './scene.js';

const MIGRATING = device() + service('a', meta('a', { 'allow-migrate': 'true' }));
const moveTo = (scene: Scene, node: string) => scene.modify(`<rsc_location id="a-node1" node="${node}"/>`);

function recorder() {
  const actions: ResourceAction[] = [];
  const fails = (_: string, action: ResourceAction) => {
    actions.push(action);
    return false;
  };
  return { actions, fails };
}

t.test('after a change of agent, the old agent stops the service', async (t) => {
  const { actions, fails } = recorder();
  const scene = await Scene.of({ fails });
  await scene.modify('<primitive id="a" type="Other"/>');
  await scene.pass();
  const changes = actions.filter(({ resource, action }) => resource === 'a' && action !== 'monitor');
  const steps = changes.map(({ action, agent }) => `${action} ${agent.type}`);
  t.same([steps[1], steps.at(-1)], ['stop Dummy', 'start Other']);
});

t.test('recurring monitors of a fence device use a valid pcmk_monitor_timeout', async (t) => {
  for (const [value, expected] of Object.entries({ '90s': 90_000, '-5': 20_000, soon: 20_000 })) {
    const { actions, fails } = recorder();
    const parameters = pairs('instance_attributes', 'p', { pcmk_monitor_timeout: value });
    await Scene.of({ fails, resources: device(parameters + monitor('fence')) + service('a') });
    t.equal(actions.find(({ resource, interval }) => resource === 'fence' && interval > 0)?.timeout, expected, value);
  }
});

t.test('a redirected migration on a path used before leaves one copy', async (t) => {
  let migrations = 0;
  const scene: Scene = await Scene.of({
    resources: MIGRATING,
    fails(_, { action }) {
      if (action === 'migrate_to' && ++migrations === 3) void moveTo(scene, 'node3');
      return false;
    },
  });
  for (const node of ['node2', 'node1', 'node2']) {
    await moveTo(scene, node);
    await scene.pass();
  }
  t.same(scene.reality.places('a'), ['node3']);
});

t.test('cleanup after a failed migration only probes', async (t) => {
  const scene = await Scene.of({ resources: MIGRATING, fails: (_, { action }) => action === 'migrate_from' });
  await moveTo(scene, 'node2');
  await scene.pass();
  void scene.running.get(2)?.driver?.request({ kind: 'forget', resource: 'a' });
  const log = await scene.pass();
  t.match(log, 'Result of probe operation for a on node2: OK');
  t.notMatch(log, 'Result of stop');
});

t.test('a recovered monitor failure survives a resync, and counts once', async (t) => {
  const scene = await Scene.of();
  scene.reality.set('node1', 'a', undefined);
  await scene.pass();
  await scene.cib.perform({ operation: 'delete', xpath: "//node_state[@id='1']/lrm" }, 'cibadmin');
  t.notMatch(await scene.pass(), 'Result of stop');
  t.match(scene.text, 'a_last_failure_0');
  t.match(scene.text, 'name="fail-count-a#monitor_10000" value="1"');
});

t.test('a remote node raises node alerts, and is not fenced when its connection is stopped', async (t) => {
  const role = (value: string) => meta('far', { 'target-role': value });
  const remote = `<primitive id="far" class="ocf" provider="pacemaker" type="remote">${role('Started')}</primitive>`;
  const scene = await Scene.of({ resources: device() + service('a') + remote });
  const input = parseXml('<alert id="mail" path="/mail"/>');
  await scene.cib.perform({ operation: 'modify', section: 'alerts', input, options: { canCreate: true } }, 'cibadmin');
  for (const value of ['Stopped', 'Started']) {
    await scene.pass();
    await scene.modify(role(value));
  }
  await scene.pass();
  const alerts = scene.reality.alerts.filter((a) => a['CRM_alert_kind'] === 'node' && a['CRM_alert_node'] === 'far');
  t.same([...new Set(alerts.map((alert) => alert['CRM_alert_desc']))], ['lost', 'member']);
  t.same(scene.fenced, []);
});

t.test('the target is probed when the source of an unfinished migration loses its history', async (t) => {
  const scene = await Scene.of({ resources: MIGRATING });
  scene.reality.onMigrated = () => {
    scene.crash(1);
    scene.announce({ target: 'node1', action: 'off', origin: 'node2', client: 'stonith_admin' });
    void moveTo(scene, 'node3');
  };
  await moveTo(scene, 'node2');
  await scene.pass();
  t.same(scene.reality.places('a'), ['node3']);
});

t.test('a node that shuts down during a refresh leaves nothing running', async (t) => {
  for (const node of [1, 2, 3]) {
    const scene = await Scene.of({ options: { 'transition-delay': '1s' } });
    await moveTo(scene, `node${node}`);
    await scene.pass();
    void scene.running.get(node)?.driver?.request({ kind: 'forget', resource: 'a' });
    scene.shutDown(node);
    await scene.pass();
    t.notOk(scene.running.has(node));
    t.notOk(scene.reality.of(`node${node}`).has('a'));
  }
});

t.test('without quorum, a failed probe starts nothing under the freeze policy', async (t) => {
  let isBroken = false;
  const scene = await Scene.of({
    options: { 'no-quorum-policy': 'freeze' },
    fails: (node, { action }) => isBroken && node === 'node3' && action === 'monitor',
  });
  scene.shutDown(3);
  await scene.pass();
  scene.crash(1);
  scene.crash(2);
  await scene.cib.perform({ operation: 'delete', xpath: '//node_state', options: { multiple: true } }, 'cibadmin');
  isBroken = true;
  scene.start(3);
  const log = await scene.pass(40);
  t.match(log, 'Result of stop operation for a');
  t.notMatch(log, 'start operation for a');
});

t.test('no instance is promoted while another is still being probed', async (t) => {
  const promoted = (node: string, score: number) =>
    `<rsc_location id="${node}" rsc="c" node="${node}" role="Promoted" score="${score}"/>`;
  const scene = await Scene.of({
    nodes: 2,
    options: { 'transition-delay': '1s' },
    resources: `${device()}<clone id="c">${meta('c', { promotable: 'true' })}${service('a')}</clone>`,
    constraints: promoted('node1', 20) + promoted('node2', 10),
  });
  void scene.running.get(1)?.driver?.request({ kind: 'forget', resource: 'a' });
  await scene.modify(`<node id="1">${pairs('instance_attributes', 'n', { standby: 'on' })}</node>`);
  t.same((await scene.pass()).match(/Result of demote|execution of promote/g), [
    'Result of demote',
    'execution of promote',
  ]);
});

async function sceneWithAlert(inside: (now: number) => string = () => ''): Promise<Scene> {
  const scene = await Scene.of();
  const input = parseXml(`<alert id="mail" path="/mail">${inside(EPOCH_MS + scene.timeline.now)}</alert>`);
  await scene.cib.perform({ operation: 'modify', section: 'alerts', input, options: { canCreate: true } }, 'cibadmin');
  await scene.pass();
  return scene;
}

const alertedResults = ({ reality }: Scene): string[] =>
  reality.alerts
    .filter((alert) => alert['CRM_alert_rsc'] === 'a')
    .map((alert) => ['node', 'task', 'rc', 'target_rc'].map((name) => alert[`CRM_alert_${name}`]).join(' '));

t.test('an injected failure raises one alert', async (t) => {
  const scene = await sceneWithAlert();
  const agent = { standard: 'ocf', provider: 'pacemaker', type: 'Dummy' };
  void scene.running.get(1)?.driver?.request({ kind: 'fail', resource: 'a', agent });
  await scene.pass();
  t.same(alertedResults(scene).slice(0, 2), ['node1 asyncmon 1 0', 'node1 stop 0 0']);
});

t.test('a date rule mutes an alert only until it expires', async (t) => {
  const scene = await sceneWithAlert(
    (now) => `<meta_attributes id="muted">
      <rule id="rule"><date_expression id="until" operation="lt" end="${new Date(now + 60_000).toISOString().slice(0, 19)}Z"/></rule>
      <nvpair id="off" name="enabled" value="false"/></meta_attributes>`,
  );
  await moveTo(scene, 'node2');
  await scene.pass(60);
  t.same(alertedResults(scene), []);
  await moveTo(scene, 'node3');
  await scene.pass();
  t.same(alertedResults(scene).slice(0, 2), ['node2 stop 0 0', 'node3 start 0 0']);
});

t.test('a restored scheduler input does not keep resources running without quorum', async (t) => {
  const scene = await Scene.of();
  const input = parseXml('<cib no-quorum-panic="1" execution-date="7"/>');
  await scene.cib.perform({ operation: 'modify', input }, 'cibadmin');
  for (const node of [2, 3]) scene.crash(node);
  t.notMatch(await scene.pass(60), 'Could not calculate');
  t.same(scene.reality.places('a'), []);
});
