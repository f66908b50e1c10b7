import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { cibWith, meta, pairs } from '../../harness/cib.js';

const NOW = Date.UTC(2026, 0, 1);
const AGENT = 'id="vm" class="lsb" type="vm"';

const entry = (id: string, task: string, call: number, exit: number, expected: number, more = ''): string =>
  `<lrm_rsc_op id="vm_${id}_0" operation="${task}" interval="0" call-id="${call}" rc-code="${exit}" op-status="0"
    transition-key="1:${call}:${expected}:term" transition-magic="0:${exit};1:${call}:${expected}:term" ${more}/>`;

const state = (id: string, entries: string, more = ''): string =>
  `<node_state id="${id}" uname="${id}" in_ccm="true" crmd="online" join="member" expected="member">
    <lrm><lrm_resources><lrm_resource ${AGENT} ${more}>${entries}</lrm_resource></lrm_resources></lrm></node_state>`;

/** The controller of n1 has died during a migration to n2. Probes have found that it has ended since. */
function decide(preferred: string) {
  const cib = parseXml(
    cibWith({
      crm_config: pairs('cluster_property_set', 'o', { 'fencing-enabled': 'false' }),
      nodes: '<node id="n1" uname="n1"/><node id="n2" uname="n2"/>',
      resources: `<primitive ${AGENT}>${meta('vm', { 'allow-migrate': 'true' })}</primitive>`,
      constraints: `<rsc_location id="l" rsc="vm" node="${preferred}" score="5000"/>`,
    }),
  ).set('have-quorum', '1');
  const left = entry('migrate_to', 'migrate_to', 1, 0, 0, 'on_node="n1" migrate_source="n1" migrate_target="n2"');
  cib.child('status')?.append(parseXml(state('n1', left + entry('last', 'monitor', 2, 7, 7, 'on_node="n1"'))));
  cib
    .child('status')
    ?.append(parseXml(state('n2', entry('last', 'monitor', 3, 0, 7, 'on_node="n2"'), 'migration-source="n1"')));
  const { graph, recheckBy } = schedule(cib, { now: NOW, safeguards: true });
  const actions = graph?.synapses.map(({ action }) => `${action.task} ${action.node?.name}`).sort();
  return { actions, calculatesAgain: recheckBy > 0 };
}

t.same(decide('n1'), { actions: ['start n2', 'stop n2'], calculatesAgain: true }, 'it moves on from the target');
t.same(decide('n2'), { actions: ['start n2', 'stop n2'], calculatesAgain: false });
