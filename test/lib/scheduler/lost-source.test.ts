import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';

const entry = (id: string, task: string, call: number, exit: number, more = ''): string => {
  const status = call < 0 ? -1 : 0;
  return `<lrm_rsc_op id="${id}" operation="${task}" operation_key="vm_${task}_0" interval="0" call-id="${call}"
    rc-code="${exit}" op-status="${status}" transition-key="1:1:${exit === 7 ? 7 : 0}:term" ${more}/>`;
};

const state = (id: number, isUp: boolean, entries: string, mark = ''): string =>
  `<node_state id="${id}" uname="n${id}" in_ccm="${isUp}" crmd="${isUp ? 'online' : 'offline'}" join="member"
    expected="member"><lrm><lrm_resources><lrm_resource id="vm" class="lsb" type="vm" ${mark}>${entries}</lrm_resource>
    </lrm_resources></lrm></node_state>`;

const PROBED = entry('vm_last_0', 'monitor', 1, 7);
const MIGRATING = entry('vm_migrate_to_0', 'migrate_to', -1, 193, 'migrate_source="n1" migrate_target="n2"');
const SOURCE = state(1, false, entry('vm_last_0', 'start', 1, 0) + MIGRATING);
const TARGET = state(2, true, PROBED, 'migration-source="1"');

const cibOf = (states: string): string => `<cib have-quorum="1" validate-with="none"><configuration>
  <nodes>${[1, 2, 3].map((id) => `<node id="${id}" uname="n${id}"/>`).join('')}</nodes>
  <resources><primitive id="power" class="stonith" type="fence_x"/><primitive id="vm" class="lsb" type="vm"/></resources>
  <constraints><rsc_location id="l" rsc="vm" node="n3" score="100"/></constraints>
  </configuration><status>${states}${state(3, true, PROBED)}</status></cib>`;

t.test("a migration's target is stopped if its source is lost, in either order of their histories", async (t) => {
  for (const states of [SOURCE + TARGET, TARGET + SOURCE]) {
    const synapses = schedule(parseXml(cibOf(states)), { now: 1e12 }).graph?.synapses ?? [];
    const actions = synapses.map(({ action }) => action);
    const stop = synapses.find(({ action }) => action.task === 'stop' && action.node?.name === 'n2');
    t.ok(
      stop?.inputs.some(({ task }) => task === 'stonith'),
      'the migration can no longer complete',
    );
    const real = actions.filter(({ resource, pseudo }) => resource?.id === 'vm' && !pseudo);
    t.same(real.map(({ task, node }) => `${task} ${node?.name}`).sort(), ['start n3', 'stop n2']);
  }
});

t.test('a remote source is not taken for lost because its history is unpacked last', async (t) => {
  const connection = `<lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
    <lrm_rsc_op id="far_last_0" operation="start" operation_key="far_start_0" interval="0" call-id="2" rc-code="0"
    op-status="0" transition-key="2:1:0:term"/></lrm_resource>`;
  const host = state(1, true, entry('vm_last_0', 'start', 1, 0)).replace('</lrm_resources>', `${connection}$&`);
  const remote = '<node_state id="far" uname="far" remote_node="true" in_ccm="true"/>';
  const cib = cibOf(host + state(2, true, PROBED, 'migration-source="far"') + remote)
    .replace('</resources>', '<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>$&')
    .replace('node="n3"', 'node="n1"');
  const synapses = schedule(parseXml(cib), { now: 1e12 }).graph?.synapses ?? [];
  const stops = synapses.filter(({ action }) => action.key === 'vm_stop_0').map(({ action }) => action.node?.name);
  t.notOk(stops.includes('n2'));
});

t.test("a probe from before the target's last stop does not finish a migration", async (t) => {
  const during = (transition: number, term: string, node: string): string =>
    `on_node="${node}" transition-magic="0:0;1:${transition}:0:${term}"`;
  const source =
    entry('vm_migrate_to_0', 'migrate_to', 5, 0, `migrate_source="n1" migrate_target="n2" ${during(5, 'b', 'n1')}`) +
    entry('vm_last_0', 'stop', 6, 0, during(6, 'b', 'n1'));
  const stop = entry('vm_last_0', 'stop', 2, 0, during(2, 'b', 'n2'));
  const probe = entry('vm_last_failure_0', 'monitor', 1, 0, during(1, 'a', 'n2')).replace(':0:term', ':7:term');
  const foundStopped = entry('vm_last_0', 'monitor', 2, 7, during(2, 'b', 'n2'));
  for (const target of [stop, probe + stop, foundStopped, probe + foundStopped]) {
    const cib = parseXml(cibOf(state(1, true, source) + state(2, true, target)));
    const synapses = schedule(cib, { now: 1e12, safeguards: true }).graph?.synapses ?? [];
    t.ok(synapses.some(({ action }) => action.key === 'vm_stop_0' && action.node?.name === 'n2'));
  }
});

t.test("the source's pending entry suffices, however the source is lost", async (t) => {
  const history = (id: string, agent: string, failedTask?: string): string => {
    const failure = failedTask ? entry('vm_last_failure_0', failedTask, 3, 1) : '';
    const entries = (entry('vm_last_0', 'start', 2, 0) + failure).replaceAll('"vm_', `"${id}_`);
    return `<lrm_resource id="${id}" ${agent}>${entries}</lrm_resource>`;
  };
  const lsb = 'class="lsb" type="vm"';
  const remote = 'class="ocf" provider="pacemaker" type="remote"';
  const adding = (node: string, more: string): string => node.replace('</lrm_resources>', `${more}$&`);
  const source = state(1, true, entry('vm_last_0', 'start', 1, 0) + MIGRATING);
  const guest = source.replace('id="1"', 'id="guest" remote_node="true"').replaceAll('"n1"', '"guest"');
  const host = (isUp: boolean, box?: string, connection?: string): string =>
    adding(state(1, isUp, PROBED), history('box', lsb, box) + history('guest', remote, connection));
  const failedStop = history('other', lsb, 'stop');
  const resources = `<primitive id="other" ${lsb}/><primitive id="box" ${lsb}><meta_attributes id="m">
    <nvpair id="r" name="remote-node" value="guest"/></meta_attributes></primitive>`;
  const cases: readonly (readonly [title: string, states: string, fenced?: string])[] = [
    ['a healthy node', source],
    ['a healthy guest', host(true) + guest],
    ['a failed container', host(true, 'monitor') + guest, 'guest'],
    ['a failed connection', host(true, undefined, 'monitor') + guest, 'guest'],
    ['a lost host', host(false) + guest, 'guest'],
    ['a failed stop in the guest', host(true) + adding(guest, failedStop), 'guest'],
    ['a failed stop on a cluster node', adding(source, failedStop), 'n1'],
  ];
  for (const [title, states, fenced] of cases) {
    const cib = cibOf(state(2, true, PROBED) + states).replace('</resources>', `${resources}$&`);
    const synapses = schedule(parseXml(cib), { now: 1e12, safeguards: true }).graph?.synapses ?? [];
    const stop = synapses.find(({ action }) => action.key === 'vm_stop_0' && action.node?.name === 'n2');
    const waits = stop?.inputs.some(({ task, node }) => task === 'stonith' && node?.name === fenced);
    t.equal(waits, fenced === undefined ? undefined : true, title);
  }
});
