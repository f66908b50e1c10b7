import t from 'tap';
import { Execution } from '../../../cib/cluster/history/operation.js';
import { parameterDigest } from '../../../cib/cluster/operations/digest.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';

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
  t.same(actions('start', 'stop', Execution.noSecrets), [], 'is not fenced for a failed stop');
  t.same(actions('stop', 'stop', Execution.noSecrets), [], 'may run the resource, so no other node starts it');
});

t.test('other failures', async (t) => {
  t.same(actions('start', 'monitor', Execution.done), ['start n2', 'stop n1', 'stop n2']);
  t.same(actions('stop', 'stop', Execution.done), ['start n1', 'stonith n2']);
});
