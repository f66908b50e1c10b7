import t from 'tap';
import { unpack } from '../../../cib/cluster/unpack.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { Cleaner, failuresOn, type HistoryDaemons } from '../../../lib/editing/operations/cleanup/cleaner.js';
import { cibWith, pairs, primitive } from '../../harness/cib.js';

const WEB = 'class="ocf" provider="pacemaker" type="Dummy"';
const CONNECTION = 'class="ocf" provider="pacemaker" type="remote"';

const started = (id: string, agent: string): string => `<lrm><lrm_resources><lrm_resource id="${id}" ${agent}>
  <lrm_rsc_op id="${id}_last_0" operation_key="${id}_start_0" operation="start" interval="0" call-id="1" rc-code="0"
    op-status="0" transition-key="1:1:0:term" transition-magic="0:0;1:1:0:term"/></lrm_resource></lrm_resources></lrm>`;

/**
 * In maintenance mode, `web` runs on `n1` and on `far`, which `n2` has connected.
 * @returns where `web` is refreshed
 */
async function refreshed(hostState: string): Promise<string[]> {
  const online = 'in_ccm="true" crmd="online" join="member" expected="member"';
  const status = `
    <node_state id="1" uname="n1" ${online}>${started('web', WEB)}</node_state>
    <node_state id="2" uname="n2" ${hostState} expected="member">${started('far', CONNECTION)}</node_state>
    <node_state id="far" uname="far" remote_node="true" in_ccm="true" node_in_maintenance="1">${started('web', WEB)}
    </node_state>`;
  const cib = cibWith({
    crm_config: pairs('cluster_property_set', 'o', { 'maintenance-mode': 'true' }),
    nodes: '<node id="1" uname="n1"/><node id="2" uname="n2"/>',
    resources: `${primitive('web')}<primitive id="far" ${CONNECTION}/>`,
    status,
  });
  const cluster = unpack(parseXml(cib), { now: Date.UTC(2026, 0), noCounts: true });
  const places: string[] = [];
  const forget = async (resource: string, { node, remote }: { node: string; remote?: string }) => {
    if (resource === 'web') places.push(remote ?? node);
  };
  const daemons = { controller: { forget }, attributes: { clearFailures: async () => {} } };
  await new Cleaner(daemons as unknown as HistoryDaemons, cluster, []).refreshAll(cluster.nodes, undefined);
  return places.sort();
}

t.test('a refresh of everything leaves out a remote node whose host is lost', async (t) => {
  t.same(await refreshed('in_ccm="true" crmd="online" join="member"'), ['far', 'n1']);
  t.same(await refreshed('in_ccm="false" crmd="offline" join="down"'), ['n1']);
});

t.test('any instance of an anonymous clone selects its failures on a node', async (t) => {
  const online = 'in_ccm="true" crmd="online" join="member" expected="member"';
  const failed = started('web', WEB).replace('rc-code="0"', 'rc-code="1"').replace('0:0;', '0:1;');
  const cib = cibWith({
    nodes: '<node id="1" uname="n1"/><node id="2" uname="n2"/>',
    resources: `<clone id="webs">${primitive('web')}</clone>`,
    status: `<node_state id="1" uname="n1" ${online}>${started('web', WEB)}</node_state>
      <node_state id="2" uname="n2" ${online}>${failed}</node_state>`,
  });
  const cluster = unpack(parseXml(cib), { now: Date.UTC(2026, 0), noCounts: true });
  const all = { operation: undefined, interval: undefined };
  const counts = cluster.resources[0]?.children.map((each) =>
    cluster.nodes.map((node) => failuresOn(cluster, node, all, each).length).join(),
  );
  t.same(counts, ['0,1', '0,1']);
});
