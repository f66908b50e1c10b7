/** pcs purges a remote node as soon as it has deleted the connection, whose history lasts until the next transition. */
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { cibWith } from '../../harness/cib.js';

function isFenced(task: string, exit: number, safeguards: boolean): boolean {
  const key = '1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx';
  const entry = `<lrm_rsc_op id="far_last_0" operation_key="far_${task}_0" operation="${task}" transition-key="${key}"
    transition-magic="0:${exit};${key}" call-id="3" rc-code="${exit}" op-status="0" interval="0"/>`;
  const history = `<lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">${entry}</lrm_resource>`;
  const cib = cibWith({
    nodes: '<node id="1" uname="n1"/>',
    resources: '<primitive id="power" class="stonith" type="fence_dummy"/>',
    status: `<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>${history}</lrm_resources></lrm></node_state>`,
  });
  const { actions } = schedule(parseXml(cib).set('have-quorum', '1'), { now: 1e12, safeguards });
  return actions.some((action) => action.task === 'stonith' && action.node?.name === 'far');
}

t.equal(isFenced('stop', 0, true), false, 'a node whose connection has stopped is not fenced');
t.equal(isFenced('monitor', 7, true), false, 'nor is one whose connection was only probed');
t.equal(isFenced('stop', 1, true), true, 'a failed stop is still fenced');
t.equal(isFenced('stop', 0, false), true, 'Pacemaker fences it');
