import t from 'tap';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { explain } from '../../../lib/why/explain.js';
import { explanationText } from '../../../lib/why/text.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf, type Situation } from './placed.js';

const SCORES = { 'master-a': '5', 'master-a:0': '5' };
const MAINTENANCE = { transient: { n3: { maintenance: 'on' } } };

/** The history has three replicas, of which the last is promoted. */
function bundle(replicas: number, more: Partial<Situation> = {}, guests = ['c-0', 'c-1', 'c-2']): Cluster {
  const resources = `<bundle id="c"><docker image="i" replicas="${replicas}" promoted-max="1"/>
    <network control-port="3121"/>${primitive('a', meta('a', { 'container-attribute-target': 'host' }))}</bundle>`;
  const active = Object.fromEntries(
    [0, 1, 2].flatMap((i) => [
      [`c-docker-${i}`, `n${i + 1}`],
      [`c-${i}`, `n${i + 1}`],
      [`a:${i}`, i === 2 ? 'c-2 promoted' : `c-${i}`],
    ]),
  );
  const nodes = ['n1', 'n2', 'n3', ...guests];
  const xml = cibOf({ resources, active, nodes, attributes: { n1: SCORES }, ...more })
    .replace(/<node id="\d" uname="c-\d"><\/node>/g, '')
    .replace(/id="\d" uname="(c-\d)"/g, 'id="$1" uname="$1" remote_node="true"')
    .replace(/(<lrm_resource id="c-(\d)".*)"Dummy"/g, '$1"remote" container="c-docker-$2"')
    .replace(/(<lrm_resource id="c-docker.*)provider=.*"Dummy"/g, '$1provider="heartbeat" type="docker"')
    .replace(/"a:\d/g, '"a');
  return scheduled(xml);
}

function uniqueClone(more: Partial<Situation> = {}, promotedMax = 1): Cluster {
  const options = { promotable: 'true', 'globally-unique': 'true', 'clone-max': 2, 'promoted-max': promotedMax };
  const resources = `<clone id="c">${meta('c', options)}${primitive('a')}</clone>`;
  const active = { 'a:0': 'n1', 'a:1': 'n2', 'a:2': 'n3 promoted' };
  return scheduled(cibOf({ resources, active, attributes: { n1: SCORES }, ...more }));
}

const scheduled = (xml: string): Cluster =>
  schedule(parseXml(xml), { now: Date.UTC(2026, 0, 1), safeguards: true, explain: true });

const actionsOf = ({ graph }: Cluster, task: string): Action[] =>
  graph?.synapses.map(({ action }) => action).filter((action) => action.task === task && !action.pseudo) ?? [];

t.test('an orphaned primary that cannot be demoted counts against promoted-max', async (t) => {
  for (const more of [MAINTENANCE, { options: { 'stop-removed-resources': 'false' } }]) {
    for (const cluster of [bundle(2, more), bundle(1, more), uniqueClone(more)]) {
      t.equal(actionsOf(cluster, 'promote').length, 0);
      t.match(explanationText(explain(cluster, 'c')), /an orphaned instance may be promoted on (c-2|n3)/);
    }
    t.equal(actionsOf(uniqueClone(more, 2), 'promote').length, 1, 'it counts once');
  }
});

t.test('a promotion waits for the demotion of an orphaned primary', async (t) => {
  for (const cluster of [bundle(2), bundle(1), uniqueClone()]) {
    const inputs = new Map(cluster.graph?.synapses.map(({ action, inputs }) => [action, inputs]));
    const awaited = new Set(actionsOf(cluster, 'promote'));
    for (const action of awaited) for (const input of inputs.get(action) ?? []) awaited.add(input);
    t.same(
      actionsOf(cluster, 'demote').map((demote) => awaited.has(demote)),
      [true],
    );
    t.equal(stallOf(cluster)?.text, undefined);
  }
});

t.test('removing a replica keeps the history of the others', async (t) => {
  for (const cluster of [bundle(2), bundle(1, MAINTENANCE), bundle(2, {}, ['c-2', 'c-0', 'c-1'])]) {
    t.equal(actionsOf(cluster, 'delete').filter(({ resource }) => resource?.id === 'a').length, 0);
    t.equal(cluster.resourcesById.get('a:0')?.activeNodes[0]?.name, 'c-0');
  }
});

t.test('why explains a bundle by its replica on the node', async (t) => {
  for (const id of ['c', 'a']) {
    const explanation = explain(bundle(3), id, 'n2', { remedy: false });
    t.equal(explanation.runs, true);
    t.match(explanationText(explanation), /^\w is running on n2/);
  }
  t.equal(explain(bundle(4), 'c').runs, true, 'a spare replica is no obstacle');
});
