import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../daemon/scheduler/schedule.js';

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
