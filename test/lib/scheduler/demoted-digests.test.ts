import t from 'tap';
import { digestOf } from '../../../cib/cluster/history/entry.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, pairs, primitive } from '../../harness/cib.js';
import { onlineCib } from '../../harness/stepped-cluster.js';

const DEMOTE = `<operations><op id="o" name="demote" interval="0">${pairs('instance_attributes', 'own', { fast: 1 })}</op></operations>`;
const KEPT = 'digests-from="promote;4:2:0:a"';

/** The actions for a demoted instance that is configured with port=2. */
function tasks(
  recordedPort: string,
  more: string,
  safeguards = true,
  operations = DEMOTE,
  own: [string, string][] = [],
): string[] | undefined {
  const db = primitive('db', pairs('instance_attributes', 'p', { port: 2 }) + operations);
  const agent = /class=.*?type="\w+"/.exec(db)?.[0];
  const cib = parseXml(
    onlineCib({ resources: `<clone id="c">${meta('c', { promotable: 'true', 'clone-max': 1 })}${db}</clone>` }),
  );
  const history = `<lrm id="n1"><lrm_resources><lrm_resource id="db" ${agent}>
    <lrm_rsc_op id="db_last_0" operation_key="db_demote_0" operation="demote" transition-key="4:2:0:a"
      transition-magic="0:0;4:2:0:a" call-id="9" rc-code="0" op-status="0" interval="0"
      op-digest="${digestOf(new Map([['port', recordedPort], ...own]))}" ${more}/></lrm_resource></lrm_resources></lrm>`;
  cib.child('status')?.child('node_state', 'n1')?.append(parseXml(history));
  const { graph } = schedule(cib, { now: Date.UTC(2026, 0, 1), safeguards });
  return graph?.synapses.flatMap(({ action: { task, pseudo } }) => (pseudo || task === 'monitor' ? [] : task)).sort();
}

t.test('a demoted instance gets new parameters if its entry has kept the earlier digests', async (t) => {
  t.same(tasks('1', KEPT), ['start', 'stop']);
  t.same(tasks('1', `${KEPT} op-force-restart="" op-restart-digest="${digestOf(new Map())}"`), ['reload-agent']);
  t.same(tasks('2', KEPT), [], 'the parameters of the demote operation are no change');
  t.same(tasks('1', KEPT, false), [], 'Pacemaker ignores every demotion');
});

t.test("Pacemaker's entry of a demotion shows the parameters that have changed since", async (t) => {
  for (const more of ['', 'digests-from="promote;3:1:0:a"']) {
    t.same(tasks('1', more), ['start', 'stop']);
    t.same(tasks('2', more, true, ''), []);
    t.same(tasks('2', more), [], 'a new parameter of the demote operation is no change');
    t.same(tasks('2', more, true, DEMOTE, [['fast', '1']]), [], 'nor is one that it had');
  }
});

t.test('a new parameter of the promote operation does not restart a demoted instance', async (t) => {
  const promote = DEMOTE.replace('demote', 'promote');
  t.same(tasks('2', KEPT, true, promote), []);
  t.same(tasks('1', KEPT, true, promote), ['start', 'stop']);
});
