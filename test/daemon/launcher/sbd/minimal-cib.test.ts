import t from 'tap';
import { unpack } from '../../../../cib/cluster/unpack.js';
import { upgradeConfigured } from '../../../../cib/upgrade/configured.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { minimalCib, nodeHealthIn } from '../../../../lib/clients/sbd/minimal-cib.js';

const NOW = 1_800_000_000_000;

t.test('the minimal CIB has the given health, also after an upgrade by Pacemaker 3', async (t) => {
  for (const state of ['online', 'pending', 'unclean', 'offline'] as const)
    for (const quorate of [true, false])
      for (const hasDc of [true, false]) {
        const health = { hasDc, quorate, state };
        const { root } = await upgradeConfigured(minimalCib(health, 'alice'), {});
        t.same(nodeHealthIn(unpack(root, { now: NOW }), 'alice'), health);
      }
});

const afterStop = (status: number) =>
  parseXml(`<cib have-quorum="1" dc-uuid="2"><configuration>
    <nodes><node id="1" uname="alice"/><node id="2" uname="bob"/></nodes>
    <resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
  </configuration><status>
    <node_state id="1" uname="alice" in_ccm="1700000000" crmd="1700000000" join="member" expected="member">
      <lrm id="1"><lrm_resources><lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
        <lrm_rsc_op id="web_last_0" operation="stop" call-id="1" interval="0" op-status="0" rc-code="${status}"
          transition-key="1:1:0:00000000-0000-0000-0000-000000000000"/>
      </lrm_resource></lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="bob" in_ccm="1700000000" crmd="1700000000" join="member" expected="member"/>
  </status></cib>`);

t.test('a resource failure affects the health of its node, although sbd sees no resources', async (t) => {
  t.same(nodeHealthIn(unpack(afterStop(0), { now: NOW }), 'alice'), {
    hasDc: true,
    quorate: true,
    state: 'online',
  });
  t.same(
    ['alice', 'bob', 'stranger'].map((name) => nodeHealthIn(unpack(afterStop(1), { now: NOW }), name).state),
    ['unclean', 'online', 'offline'],
  );
});

t.test('sbd finds its node under the host name too', async (t) => {
  const cib = minimalCib({ hasDc: true, quorate: true, state: 'online' }, 'Alice', 'db1', 'alice');
  t.same(
    unpack(cib, { now: NOW }).nodes.map(({ name, online }) => `${name} ${online}`),
    ['alice true', 'db1 true'],
  );
});
