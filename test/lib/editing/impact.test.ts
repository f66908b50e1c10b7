import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { predict } from '../../../lib/editing/impact/predict.js';
import { meta, primitive } from '../../harness/cib.js';
import { cibOf } from '../scheduler/placed.js';

const NOW = Date.UTC(2026, 0, 1);

/** A promotable clone as schemas up to 3.x have it, found running by a probe. */
const cib = (maintenance: boolean) =>
  parseXml(`<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config><cluster_property_set id="options">
      <nvpair id="fencing" name="stonith-enabled" value="false"/>
      <nvpair id="maintenance" name="maintenance-mode" value="${maintenance}"/>
    </cluster_property_set></crm_config>
    <nodes><node id="1" uname="node1"/></nodes>
    <resources><master id="databases"><primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></master></resources>
    <constraints/>
  </configuration>
  <status><node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
    <transient_attributes id="1"><instance_attributes id="status-1">
      <nvpair id="score" name="master-db" value="10"/>
    </instance_attributes></transient_attributes>
    <lrm id="1"><lrm_resources><lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
      <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" transition-key="1:1:7:a" transition-magic="0:8;1:1:7:a" call-id="1" rc-code="8" op-status="0" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
    </lrm_resource></lrm_resources></lrm>
  </node_state></status>
</cib>`);

t.test('a configuration of an older schema is understood', async (t) => {
  const { effects, interrupts, unknown } = await predict(cib(true), cib(false), NOW);
  t.equal(unknown, undefined);
  t.same(effects, [], 'the promoted instance keeps its role');
  t.notOk(interrupts);
});

t.test('a plan says that a promotion may follow from scores that agents have yet to set', async (t) => {
  const after = cib(false);
  const clone = `<master id="queues"><primitive id="queue" class="ocf" provider="pacemaker" type="Stateful"/></master>`;
  after.child('configuration')?.child('resources')?.append(parseXml(clone));
  const { effects, unknown } = await predict(cib(false), after, NOW);
  t.match(effects, [{ what: 'Start', subject: 'queue:0' }]);
  t.equal(unknown, 'agents will set promotion scores for queues; promotions and their dependants may follow');
});

t.test('a plan is that of the installed scheduler', async (t) => {
  const after = cib(false);
  after.child('configuration')?.child('resources')?.append(parseXml('<primitive id="new" class="lsb" type="new"/>'));
  const planOf = (actions: string) =>
    predict(cib(false), after, NOW, {
      simulate: async (input) =>
        `<result><actions>${serialize(input).includes('"new"') ? actions : ''}</actions></result>`,
    });
  const start = '<rsc_action action="start" resource="new" node="node1"/>';
  const ours = await predict(cib(false), after, NOW);
  t.strictSame(await planOf(start), ours, 'where it agrees');
  const other = await planOf(`${start}<rsc_action action="restart" resource="db:0" role="Master" source="node1"/>`);
  t.match(other, {
    effects: [{ what: 'Restart', subject: 'db:0' }, ours.effects[0]],
    interrupts: true,
    byPacemaker: true,
  });
  const failed = await predict(cib(false), after, NOW, {
    simulate: () => Promise.reject(new CibError('EIO', 'broken')),
  });
  t.strictSame(failed, { ...ours, unknown: 'the installed Pacemaker may decide otherwise (broken)' });
});

t.test('a plan includes the actions that a change unblocks', async (t) => {
  const before = cib(false).set('have-quorum', '0');
  before.child('configuration')?.child('resources')?.append(parseXml('<primitive id="new" class="lsb" type="new"/>'));
  const ignore = '<nvpair id="quorum" name="no-quorum-policy" value="ignore"/>';
  const after = parseXml(serialize(before).replace('<nvpair', `${ignore}<nvpair`));
  const { effects } = await predict(before, after, NOW);
  t.match(effects, [{ what: 'Start', subject: 'new', blocked: false, cause: /no-quorum-policy/ }]);
});

t.test('unfencing interrupts nothing', async (t) => {
  const before = serialize(cib(false))
    .replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"')
    .replace(/<master .*<\/master>|<lrm .*<\/lrm>/gs, '');
  const resources = `<primitive id="disk" class="stonith" type="fence_scsi">
    <meta_attributes id="meta"><nvpair id="provides" name="provides" value="unfencing"/></meta_attributes>
  </primitive><primitive id="new" class="lsb" type="new"/></resources>`;
  const impact = await predict(parseXml(before), parseXml(before.replace('</resources>', resources)), NOW);
  t.match(impact, { effects: [{ what: 'Fence (on)' }], interrupts: false });
});

const STATEFUL = `<clone id="dbs">${primitive('db')}${meta('dbs', { promotable: 'true' })}</clone>`;

t.test('a switchover by a time rule leaves a primary', async (t) => {
  const later = `<rsc_location id="l" rsc="dbs"><rule id="r" role="Promoted" score="100">
    <expression id="e" attribute="#uname" operation="eq" value="n2"/>
    <date_expression id="d" operation="gt" start="2026-01-01 01:00:00Z"/></rule></rsc_location>`;
  const transient = { n1: { 'master-db': '10' }, n2: { 'master-db': '5' } };
  const withRule = (constraints: string) =>
    parseXml(
      cibOf({ nodes: ['n1', 'n2'], resources: STATEFUL, constraints, transient, active: { db: 'n1 promoted' } }),
    );
  const { timed } = await predict(withRule(''), withRule(later), NOW);
  t.match(timed, [{ effects: [{ what: 'Demote', role: 'Promoted', staysDown: undefined }] }]);
});
