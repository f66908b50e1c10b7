import t from 'tap';
import { Execution } from '../../../cib/cluster/history/operation.js';
import { parameterDigest } from '../../../cib/cluster/operations/digest.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { actionAttributes } from '../../../lib/scheduler/graph/attributes.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { pairs, primitive } from '../../harness/cib.js';
import { type Incident, incidentCib } from './history.js';

const AGENT = 'class="ocf" provider="heartbeat" type="Dummy"';

const state = (node: string, task: string, exit: number, status: number): string =>
  `<node_state id="${node}" uname="${node}" in_ccm="true" crmd="online" join="member" expected="member">
    <lrm><lrm_resources><lrm_resource id="db" ${AGENT}>
      <lrm_rsc_op id="db_last_0" operation="${task}" interval="0" rc-code="${exit}" op-status="${status}" call-id="1"
        transition-key="1:1:${task === 'monitor' ? 7 : 0}:term" op-digest="${parameterDigest(new Map())}"/>
    </lrm_resource></lrm_resources></lrm></node_state>`;

/** The actions for `db` and the fencing, after the last operation on n1 has succeeded and that on n2 has failed. */
function actions(succeeded: string, failed: string, status: number): string[] | undefined {
  const cib = `<cib have-quorum="1" validate-with="none"><configuration>
    <nodes><node id="n1" uname="n1"/><node id="n2" uname="n2"/></nodes>
    <resources><primitive id="power" class="stonith" type="fence_x"/><primitive id="db" ${AGENT}/></resources>
    </configuration><status>${state('n1', succeeded, 0, Execution.done)}${state('n2', failed, 1, status)}</status></cib>`;
  return schedule(parseXml(cib), { now: 1e12, safeguards: true })
    .graph?.synapses.filter(({ action }) => !action.pseudo && action.resource?.id !== 'power')
    .map(({ action }) => `${action.task} ${action.node?.name}`)
    .sort();
}

t.test('a node that lacks a secret', async (t) => {
  t.same(actions('start', 'monitor', Execution.noSecrets), ['stop n2'], 'does not restart the running resource');
  t.same(actions('start', 'stop', Execution.noSecrets), [], 'is not fenced for a failed stop');
  t.same(actions('stop', 'monitor', Execution.noSecrets), ['start n1', 'stop n2']);
  t.same(actions('stop', 'stop', Execution.noSecrets), [], 'may run the resource, so no other node starts it');
});

t.test('other failures', async (t) => {
  t.same(actions('start', 'monitor', Execution.done), ['start n2', 'stop n1', 'stop n2']);
  t.same(actions('stop', 'stop', Execution.done), ['start n1', 'stonith n2']);
});

t.test('in a group that runs on another node', async (t) => {
  const changes = (...operations: NonNullable<Incident['operations']>): string[] | undefined => {
    const cib = incidentCib({
      resources: `<group id="g">${['disk', 'db', 'ip'].map((id) => primitive(id)).join('')}</group>${primitive('app')}`,
      constraints:
        '<rsc_order id="o" first="g" then="app"/><rsc_colocation id="c" rsc="app" with-rsc="g" score="INFINITY"/>',
      active: { disk: 'n1', db: 'n1', ip: 'n1', app: 'n1' },
      operations,
    });
    for (const entry of cib.walk())
      if (entry.id === 'db_last_failure_0') entry.set('op-status', `${Execution.noSecrets}`);
    const cluster = schedule(cib, { now: 1e12, safeguards: true });
    t.equal(stallOf(cluster), undefined);
    return cluster.graph?.synapses
      .filter(({ action }) => !action.pseudo && action.task !== 'monitor')
      .map(({ action }) => `${action.key} ${action.node?.name}`);
  };
  const probed = changes(['db', 'monitor', 'n2', 1]);
  t.same(probed, ['db_stop_0 n2'], 'the later members keep running');
  t.same(changes(['db', 'monitor', 'n2', 1], ['db', 'stop', 'n2', 0]), [], 'the stop is not repeated');
  t.same(changes(['db', 'stop', 'n2', 1]), [], 'a failed stop leaves the dependants running');
});

t.test('the state of the node that lacks the secret', async (t) => {
  const changes = (task: string, incident: Partial<Incident>): string[] | undefined => {
    const cib = incidentCib({
      options: { 'fencing-enabled': 'true' },
      nodes: ['n1', 'n2'],
      constraints: '<rsc_location id="l" rsc="db" node="n1" score="1"/>',
      resources: `${primitive('db')}<primitive id="power" class="stonith" type="fence_x"/>`,
      active: { db: 'n1' },
      operations: [['db', task, 'n2', 1]],
      ...incident,
    });
    for (const entry of cib.walk())
      if (entry.id === 'db_last_failure_0') entry.set('op-status', `${Execution.noSecrets}`);
    return schedule(cib, { now: 1e12, safeguards: true })
      .graph?.synapses.filter(({ action }) => !action.pseudo && !/^power|_monitor_/.test(action.key))
      .map(({ action }) => `${action.task} ${action.node?.name}`);
  };
  const down = (expected: string) => ({ n2: { in_ccm: 'false', crmd: 'offline', join: 'down', expected } });
  t.same(changes('stop', { states: down('down') }), [], 'it is not fenced after a clean shutdown');
  for (const task of ['monitor', 'stop'])
    t.same(changes(task, { states: down('member') }), ['stonith n2'], 'its loss does not restart the resource');
  t.same(changes('stop', { states: down('down'), active: {} }), ['start n1', 'stonith n2'], 'a recovery needs fencing');
  t.same(changes('monitor', { attributes: { n2: { maintenance: 'true' } } }), [], 'maintenance mode allows no stop');
});

t.test('maintenance mode on the node that lacks the secret stops no dependant elsewhere', async (t) => {
  for (const task of ['monitor', 'stop']) {
    const cib = incidentCib({
      resources: `<group id="g">${primitive('db')}${primitive('ip')}</group>`,
      active: { db: 'n1', ip: 'n1' },
      operations: [['db', task, 'n2', 1]],
      attributes: { n2: { maintenance: 'true' } },
    });
    for (const entry of cib.walk())
      if (entry.id === 'db_last_failure_0') entry.set('op-status', `${Execution.noSecrets}`);
    const actions = schedule(cib, { now: 1e12, safeguards: true }).graph?.synapses.map(({ action }) => action);
    const changes = actions?.filter(({ pseudo, task }) => !pseudo && task !== 'monitor').map(({ key }) => key);
    t.same(changes, [], task);
  }
});

t.test('the stop after the failed probe is a precaution if other nodes leave no place for this one', async (t) => {
  const isPrecaution = (resources: string, active: NonNullable<Incident['active']>[], lost = ''): boolean => {
    const nodes = ['n1', 'n2', 'n3'].map((name) => (name === lost ? `!${name}` : name));
    const cib = incidentCib({ nodes, resources, operations: [['db', 'monitor', 'n3', 1]] });
    for (const each of active) {
      const running = incidentCib({ nodes, resources, active: each });
      const [history] = [...running.walk()].filter(({ name }) => name === 'lrm_resource');
      const lists = [...cib.walk()].filter(({ name }) => name === 'lrm_resources');
      lists.find(({ parent }) => parent?.id === history?.parent?.parent?.id)?.append(history?.clone() as Element);
    }
    for (const entry of cib.walk())
      if (entry.id === 'db_last_failure_0') entry.set('op-status', `${Execution.noSecrets}`);
    const stops = schedule(cib, { now: 1e12, safeguards: true })
      .graph?.synapses.map(({ action }) => action)
      .filter(({ task, node, pseudo }) => task === 'stop' && node && !pseudo);
    const marked = stops?.filter((stop) => actionAttributes(stop, true).has('CRM_meta_precautionary_stop')) ?? [];
    t.ok(stops?.some(({ node }) => node?.name === 'n3') && marked.every(({ node }) => node?.name === 'n3'));
    return marked.length > 0;
  };
  const clone = (meta: Record<string, string>): string =>
    `<clone id="c">${pairs('meta_attributes', 'm', meta)}${primitive('db')}</clone>`;
  const promotable = clone({ promotable: 'true' });
  t.ok(isPrecaution(primitive('db'), [{ db: 'n1' }]));
  t.notOk(isPrecaution(primitive('db'), []), 'it runs nowhere else');
  t.notOk(isPrecaution(primitive('db'), [{ db: 'n1' }], 'n1'), 'it ran on a node that is lost');
  t.ok(isPrecaution(clone({}), []), 'every node may run an instance');
  t.notOk(isPrecaution(clone({ 'clone-max': '2' }), [{ db: 'n1' }]), 'an instance is missing');
  t.ok(isPrecaution(clone({ 'clone-max': '2' }), [{ db: 'n1' }, { db: 'n2' }]));
  t.notOk(isPrecaution(promotable, [{ db: 'n1' }, { db: 'n2' }]), 'it may be the primary');
  t.ok(isPrecaution(promotable, [{ db: 'n1 promoted' }]));
  t.notOk(isPrecaution(clone({ promotable: 'true', 'promoted-max': '2' }), [{ db: 'n1 promoted' }]));
});

t.test('a node that lacks the secret gets no monitor of the stopped role, which would fail too', async (t) => {
  const cib = incidentCib({
    resources: `<primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
      <operations><op id="m" name="monitor" interval="11s" role="Stopped"/></operations></primitive>`,
    active: { db: 'n1' },
    operations: [['db', 'monitor', 'n2', 1]],
  });
  for (const entry of cib.walk())
    if (entry.id === 'db_last_failure_0') entry.set('op-status', `${Execution.noSecrets}`);
  const actions = schedule(cib, { now: 1e12, safeguards: true }).graph?.synapses.map(({ action }) => action);
  t.same(
    actions?.filter(({ key }) => key === 'db_monitor_11000').map(({ node }) => node?.name),
    ['n3'],
  );
});

/** The actions that change a resource, after the probe of `db` on n1 has lacked its secret. */
function afterProbeOnN1(
  incident: Incident,
  elsewhere: readonly NonNullable<Incident['active']>[],
  sent = '',
): string[] | undefined {
  const cib = incidentCib({ ...incident, operations: [['db', 'monitor', 'n1', 1]] });
  const listsIn = (root: Element): Element[] => [...root.walk()].filter(({ name }) => name === 'lrm_resources');
  for (const active of elsewhere)
    for (const [at, list] of listsIn(incidentCib({ ...incident, active })).entries())
      for (const history of list.elements()) listsIn(cib)[at]?.append(history.clone());
  for (const entry of cib.walk()) {
    if (entry.id === 'db_last_failure_0') entry.set('op-status', `${Execution.noSecrets}`);
    if (entry.name === 'lrm_resource' && entry.id === 'vm') entry.set('type', 'remote');
  }
  if (sent) cib.child('status')?.append(parseXml(sent));
  const cluster = schedule(cib, { now: 1e12, safeguards: true });
  t.equal(stallOf(cluster), undefined);
  return cluster.graph?.synapses
    .filter(({ action }) => !action.pseudo && action.task !== 'monitor')
    .map(({ action }) => `${action.task} ${action.node?.name}`);
}

t.test('a node that lacks the secret takes no place in a clone', async (t) => {
  const meta = pairs('meta_attributes', 'm', { promotable: 'true', 'clone-max': '2', notify: 'true' });
  const incident = {
    resources: `<clone id="c">${meta}${primitive('db')}</clone>`,
    attributes: { n3: { 'master-db': '10' } },
  };
  t.same(afterProbeOnN1(incident, [{ db: 'n2' }, { db: 'n3 promoted' }]), ['stop n1']);
  const sent = '<in_flight id="1:1:0:dc" operation="stop" resource="db" node="n1" host="n1"/>';
  t.same(afterProbeOnN1(incident, [{ db: 'n2' }, { db: 'n3 promoted' }], sent), [], 'a running stop is not repeated');
});

t.test('a virtual machine and its guest node keep running elsewhere', async (t) => {
  const resources = primitive('db', pairs('meta_attributes', 'm', { 'remote-node': 'vm' }));
  t.same(afterProbeOnN1({ resources }, [{ db: 'n2', vm: 'n2' }]), ['stop n1']);
});
