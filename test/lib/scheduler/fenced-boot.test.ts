import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';

const NOW_SECONDS = 1_800_000_000;
const AGENT = 'class="ocf" provider="pacemaker" type="Dummy"';

/** The node has rejoined in the boot that was fenced from its disk, and this was the service's last operation. */
function decide(operation: string) {
  const cib = parseXml(`<cib validate-with="pacemaker-4.0" epoch="1" have-quorum="1" dc-uuid="1">
    <configuration>
      <crm_config/>
      <nodes><node id="1" uname="node1"/></nodes>
      <resources>
        <primitive id="disk" class="stonith" type="fence_scsi">
          <meta_attributes id="meta"><nvpair id="provides" name="provides" value="unfencing"/></meta_attributes>
        </primitive>
        <primitive id="web" ${AGENT}/>
      </resources>
      <constraints/>
    </configuration>
    <status>
      <fenced_boot id="1" boot-id="a"/>
      <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member" boot-id="a">
        <lrm id="1"><lrm_resources><lrm_resource id="web" ${AGENT}>
          <lrm_rsc_op id="web_last_0" operation_key="web_${operation}_0" operation="${operation}" transition-key="1:1:0:a"
            transition-magic="0:0;1:1:0:a" call-id="1" rc-code="0" op-status="0" interval="0"
            op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
        </lrm_resource></lrm_resources></lrm>
      </node_state>
    </status>
  </cib>`);
  const { graph, recheckBy } = schedule(cib, { now: NOW_SECONDS * 1000, safeguards: true });
  return { unfences: graph?.synapses.some(({ action }) => action.task === 'stonith'), recheckBy };
}

t.test('a fenced boot is unfenced in a transition that follows its stops at once', async (t) => {
  t.same(decide('start'), { unfences: false, recheckBy: NOW_SECONDS + 1 });
  t.same(decide('stop'), { unfences: true, recheckBy: 0 });
});
