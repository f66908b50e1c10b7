import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf, type Situation } from './placed.js';

const AGENT = 'class="ocf" provider="pacemaker" type="Stateful"';
const pair = (name: string, value: string, id = name) => `<nvpair id="${id}" name="${name}" value="${value}"/>`;

const state = (id: number, exit: number) => `
  <node_state id="${id}" uname="node${id}" in_ccm="true" crmd="online" join="member" expected="member">
    <transient_attributes id="${id}"><instance_attributes id="status-${id}">
      ${pair('master-db', '10', `score-${id}`)}
    </instance_attributes></transient_attributes>
    <lrm id="${id}"><lrm_resources><lrm_resource id="db" ${AGENT}>
      <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" transition-key="1:1:7:a"
        transition-magic="0:${exit};1:1:7:a" call-id="1" rc-code="${exit}" op-status="0" interval="0"
        op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
    </lrm_resource></lrm_resources></lrm>
  </node_state>`;

const PRIMITIVE = `<primitive id="db" ${AGENT}/>`;

/** Three instances run. The last one found is on node3, which is in maintenance. */
function promotions(exitOnNode3: number, { cloneMax = '2', child = PRIMITIVE, safeguards = true } = {}): number {
  const cib = parseXml(`<cib validate-with="pacemaker-4.0" epoch="1" have-quorum="1" dc-uuid="1">
    <configuration>
      <crm_config><cluster_property_set id="options">${pair('stonith-enabled', 'false')}</cluster_property_set></crm_config>
      <nodes>
        <node id="1" uname="node1"/>
        <node id="2" uname="node2"/>
        <node id="3" uname="node3"><instance_attributes id="n3">${pair('maintenance', 'on')}</instance_attributes></node>
      </nodes>
      <resources><clone id="databases">
        <meta_attributes id="meta">${pair('promotable', 'true')}${pair('clone-max', cloneMax)}</meta_attributes>
        ${child}
      </clone></resources>
      <constraints><rsc_location id="ban" rsc="databases" node="node3" score="-INFINITY"/></constraints>
    </configuration>
    <status>${state(1, 0)}${state(2, 0)}${state(3, exitOnNode3)}</status>
  </cib>`);
  const { graph } = schedule(cib, { now: Date.UTC(2026, 0, 1), safeguards });
  return graph?.synapses.filter(({ action }) => action.task === 'promote' && !action.pseudo).length ?? 0;
}

t.test('a surplus instance in maintenance counts against promoted-max', async (t) => {
  t.equal(promotions(8), 0, 'nothing is promoted beside it');
  t.equal(promotions(0), 1, 'unless it is unpromoted');
});

t.test('a promoted group on a node in maintenance counts against promoted-max', async (t) => {
  const group = { cloneMax: '3', child: `<group id="stack">${PRIMITIVE}</group>` };
  t.equal(promotions(8, group), 0, 'nothing is promoted beside it');
  t.equal(promotions(0, group), 1, 'unless it is unpromoted');
  t.equal(promotions(8, { ...group, safeguards: false }), 1, 'Pacemaker promotes a second instance');
});

/** The promotions and demotions of a transition. All nodes have a promotion score. */
function roleChanges(situation: Situation): string[] | undefined {
  const scores = { 'master-a': '10', 'master-b': '10' };
  const cib = parseXml(cibOf({ attributes: { n1: scores, n2: scores, n3: scores }, ...situation }));
  const { graph } = schedule(cib, { now: Date.UTC(2026, 0, 1), safeguards: true });
  return graph?.synapses.flatMap(({ action: { task, pseudo, resource } }) =>
    !pseudo && /^(promote|demote)$/.test(task) ? `${task} ${resource?.xml.id}` : [],
  );
}

const promotable = (child: string, options = {}): string =>
  `<clone id="c">${meta('c', { promotable: 'true', ...options })}${child}</clone>`;
const groupWith = (first: string): string => `<group id="g">${first}${primitive('b')}</group>`;
const TICKET = '<rsc_ticket id="t" rsc="c" rsc-role="Promoted" ticket="site" loss-policy="demote"/>';

t.test('an unmanaged primary counts once, even if it is not eligible for promotion', async (t) => {
  const base = { transient: { n3: { maintenance: 'on' } }, active: { a: 'n3 promoted' } };
  const group = groupWith(primitive('a'));
  t.same(roleChanges({ ...base, resources: promotable(group) }), [], 'a partly promoted group');
  const optIn = {
    options: { 'symmetric-cluster': 'false' },
    constraints: '<rsc_location id="l" rsc="c" node="n1" score="0"/>',
  };
  t.same(roleChanges({ ...base, ...optIn, resources: promotable(primitive('a')) }), [], 'its node is not allowed');
  t.equal(promotions(8, { child: `<group id="stack">${PRIMITIVE}</group>` }), 0, 'a group beyond clone-max');
  t.same(roleChanges({ ...base, resources: promotable(primitive('a'), { 'promoted-max': 2 }) }), ['promote a']);
});

t.test('the loss of a ticket demotes the managed members of a partly unmanaged group', async (t) => {
  const resources = promotable(groupWith(primitive('a', meta('a', { 'is-managed': 'false' }))));
  t.same(roleChanges({ resources, constraints: TICKET, active: { a: 'n3 promoted', b: 'n3 promoted' } }), ['demote b']);
});

t.test('promoted-max applies to managed instances of an unmanaged clone', async (t) => {
  const resources = promotable(primitive('a', meta('a', { 'is-managed': 'true' })), { 'is-managed': 'false' });
  t.same(roleChanges({ resources, active: { a: 'n3 promoted' } }), []);
});

t.test('a bundle is promoted only with its ticket', async (t) => {
  const resources = `<bundle id="c"><docker image="i" replicas="2" promoted-max="1"/><network control-port="3121"/>
    ${primitive('a', meta('a', { 'container-attribute-target': 'host' }))}</bundle>`;
  const status = '<tickets><ticket_state id="site" granted="true"/></tickets>';
  t.same(roleChanges({ resources, constraints: TICKET, status }), ['promote a']);
  t.same(roleChanges({ resources, constraints: TICKET }), []);
});
