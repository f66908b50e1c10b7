import t from 'tap';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { CauseSearch, differencesBetween } from '../../../lib/simulation/causes/search.js';

const ONLINE = 'in_ccm="1700000000" crmd="1700000000" join="member" expected="member"';
const LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"';

const STARTED = `<lrm><lrm_resources><lrm_resource id="web" class="ocf" provider="test" type="Web">
  <lrm_rsc_op id="web_last_0" operation="start" operation_key="web_start_0" interval="0" call-id="5" rc-code="0"
    op-status="0" transition-key="1:1:0:term" transition-magic="0:0;1:1:0:term"
    op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
  </lrm_resource></lrm_resources></lrm>`;

/** `web` prefers node a. */
const input = (stateOfA: string, webOn: string) => ({
  now: Date.UTC(2026, 0),
  cib: parseXml(`<cib validate-with="pacemaker-3.9" have-quorum="1"><configuration><crm_config/>
    <nodes><node id="a" uname="a"/><node id="b" uname="b"/></nodes>
    <resources>
      <primitive id="power" class="stonith" type="fence_test"/><primitive id="web" class="ocf" provider="test" type="Web"/>
    </resources>
    <constraints><rsc_location id="home" rsc="web" node="a" score="100"/></constraints></configuration>
    <status>
      <node_state id="a" uname="a" ${stateOfA}>${webOn === 'a' ? STARTED : ''}</node_state>
      <node_state id="b" uname="b" ${ONLINE}>${webOn === 'b' ? STARTED : ''}</node_state>
    </status></cib>`),
});

const actionsOf = ({ actions }: Cluster): Set<string> =>
  new Set(
    actions
      .filter(({ optional }) => !optional)
      .map(({ task, resource, node }) => `${task} ${resource?.id} ${node?.name}`),
  );

t.test('the return of a lost node causes a failback, also if no input shows the node as fenced', async (t) => {
  const before = input(LOST, 'a');
  const after = input(ONLINE, 'b');
  const search = new CauseSearch(after, differencesBetween(before, after), actionsOf, 20);
  t.match(search.causesOf('stop web b'), [[{ kind: 'membership', node: 'a', presence: 'online' }]]);
});

t.test('a transient attribute is a cause in any of the sets', async (t) => {
  const before = input(ONLINE, 'a');
  const after = input(ONLINE, 'a');
  const attributes = parseXml(`<transient_attributes id="a"><instance_attributes id="custom"/>
    <instance_attributes id="status-a"><nvpair id="s" name="standby" value="on"/></instance_attributes>
    </transient_attributes>`);
  after.cib.child('status')?.child('node_state', 'a')?.append(attributes);
  const search = new CauseSearch(after, differencesBetween(before, after), actionsOf, 20);
  t.match(search.causesOf('stop web a'), [[{ kind: 'attribute', node: 'a', name: 'standby' }]]);
});

t.test('a cleanup causes a failback, also if no input shows the stop after the failure', async (t) => {
  const before = input(ONLINE, 'a');
  const after = input(ONLINE, 'b');
  const state = before.cib.child('status')?.child('node_state', 'a');
  state?.append(
    parseXml(`<transient_attributes id="a"><instance_attributes id="status-a">
      <nvpair id="f" name="fail-count-web#monitor_1000" value="INFINITY"/></instance_attributes></transient_attributes>`),
  );
  const history = state?.child('lrm')?.child('lrm_resources')?.child('lrm_resource');
  history?.append(
    parseXml(`<lrm_rsc_op id="web_last_failure_0" operation="monitor" operation_key="web_monitor_1000" interval="1000"
      call-id="6" rc-code="7" op-status="0" transition-key="2:1:0:term" transition-magic="0:7;2:1:0:term"/>`),
  );
  const search = new CauseSearch(after, differencesBetween(before, after), actionsOf, 20);
  t.match(search.causesOf('stop web b'), [[{ kind: 'cleanup', node: 'a', hadFailed: true }]]);
});

const HOUR_MS = 3_600_000;

/** The later input is an hour newer, and moves `web` with a constraint that has these rules, or none. */
function moved(rules: string) {
  const before = input(ONLINE, 'a');
  const after = { ...input(ONLINE, 'a'), now: before.now + HOUR_MS };
  const location = `<rsc_location id="move" rsc="web" ${rules ? `>${rules}</rsc_location>` : 'node="a" score="-INFINITY"/>'}`;
  after.cib.child('configuration')?.child('constraints')?.append(parseXml(location));
  return { before, after };
}

t.test('a replay that does not read the time is not repeated for the other time', async (t) => {
  const { before, after } = moved('');
  let runs = 0;
  const counted = (cluster: Cluster): Set<string> => {
    runs++;
    return actionsOf(cluster);
  };
  const search = new CauseSearch(after, differencesBetween(before, after), counted, 20);
  t.match(search.causesOf('stop web a'), [[{ kind: 'configuration' }]]);
  t.equal(runs, 2, 'once without the constraint, and once with it');
});

const AFTER_HALF_PAST = `<rule id="late" score="-INFINITY"><expression id="on" attribute="#uname" operation="eq" value="a"/>
  <date_expression id="date" operation="gt" start="2026-01-01 00:30:00Z"/></rule>`;
const FAIL_COUNT = `<transient_attributes id="a"><instance_attributes id="status-a">
  <nvpair id="f" name="fail-count-web#start_0" value="INFINITY"/>
  <nvpair id="l" name="last-failure-web#start_0" value="${Date.UTC(2026, 0) / 1000}"/>
  </instance_attributes></transient_attributes>`;

/** Each makes `web` move half an hour after the first input: by the date of a rule, or by the seconds of a timer. */
const TIMERS = {
  'a date rule': () => ({ ...moved(AFTER_HALF_PAST).after, decision: 'stop web a' }),
  'a failure timeout': () => {
    const { cib } = input(ONLINE, 'b');
    const timeout = '<meta_attributes id="m"><nvpair id="t" name="failure-timeout" value="30min"/></meta_attributes>';
    cib.child('configuration')?.child('resources')?.child('primitive', 'web')?.append(parseXml(timeout));
    cib.child('status')?.child('node_state', 'a')?.append(parseXml(FAIL_COUNT));
    return { cib, decision: 'stop web b' };
  },
};

for (const [name, make] of Object.entries(TIMERS)) {
  t.test(`the time is a cause through ${name}, and an unrelated change is not`, async (t) => {
    const { cib, decision } = make();
    const before = { cib: cib.clone(), now: Date.UTC(2026, 0) };
    const after = { cib, now: before.now + HOUR_MS };
    const unrelated = '<rsc_location id="other" rsc="power" node="b" score="1"/>';
    cib.child('configuration')?.child('constraints')?.append(parseXml(unrelated));
    const causes = new CauseSearch(after, differencesBetween(before, after), actionsOf, 20).causesOf(decision);
    t.same(
      causes.map((each) => each.map(({ kind }) => kind)),
      [['time']],
    );
  });
}
