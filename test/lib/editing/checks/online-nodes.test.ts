import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import type { CibClient } from '../../../../lib/clients/cib/client.js';
import { documentClient } from '../../../../lib/clients/cib/document.js';
import { commandChecks, defaultChecks } from '../../../../lib/editing/checks.js';
import { Transaction } from '../../../../lib/editing/transaction.js';
import { pairs } from '../../../harness/cib.js';

const UP = 'in_ccm="true" crmd="online" join="member" expected="member"';
const DOWN = 'in_ccm="false" crmd="offline" join="down" expected="down"';
const cibText = (node: string, state: string): string =>
  `<cib validate-with="pacemaker-3.9" epoch="1" admin_epoch="0" num_updates="0" have-quorum="1">
  <configuration><crm_config/><nodes><node id="1" uname="n1"/>${node}</nodes><resources/><constraints/></configuration>
  <status><node_state id="1" uname="n1" ${UP}/><node_state id="2" uname="n2" ${state}/></status></cib>`;
const STANDBY = pairs('instance_attributes', 'a', { standby: 'on' });

const CASES = [
  ['in standby', STANDBY, UP, 'live', 'error'],
  ['with a capacity', pairs('utilization', 'u', { cpu: '4' }), UP, 'live', 'error'],
  ['without attributes', '', UP, 'live', 'warning'],
  ['after its standby', pairs('instance_attributes', 'a', { standby: 'off' }), UP, 'live', 'warning'],
  ['that is offline', STANDBY, DOWN, 'live', undefined],
  ['in a file', STANDBY, UP, 'file', undefined],
  ['in a shadow copy', STANDBY, UP, 'shadow', undefined],
] as const;

for (const [name, sets, state, backend, level] of CASES) {
  t.test(`deleting a node ${name}`, async (t) => {
    const text = cibText(`<node id="2" uname="n2">${sets}</node>`, state);
    const client: CibClient = { ...documentClient(parseXml(text), 0), backend };
    const edits = { base: parseXml(text), cib: parseXml(cibText('', state)) };
    for (const checks of [defaultChecks({}), commandChecks(defaultChecks({}), undefined)]) {
      const { findings, accepted } = await new Transaction(client, edits, {
        checks,
        now: () => new Date('2026-01-01'),
      }).verify();
      t.same(
        findings.map((each) => `${each.level} ${each.code}`),
        level ? [`${level} removes-online-node`] : [],
      );
      t.notMatch(findings[0]?.text ?? '', /force/);
      t.equal(accepted, level !== 'error');
    }
  });
}

t.test('deleting an UNCLEAN node is refused while it may run a resource', async (t) => {
  const start =
    '<lrm_rsc_op id="a_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x"/>';
  const history = `<lrm id="2"><lrm_resources><lrm_resource id="a" class="lsb" type="a">${start}</lrm_resource></lrm_resources></lrm>`;
  const lost = (node: string, lrm: string): string =>
    cibText(node, 'in_ccm="false" crmd="offline" join="down" expected="member"')
      .replace('<resources/>', '<resources><primitive id="a" class="lsb" type="a"/></resources>')
      .replace('/></status>', `>${lrm}</node_state></status>`);
  for (const lrm of [history, '']) {
    const base = parseXml(lost('<node id="2" uname="n2"/>', lrm));
    const client: CibClient = { ...documentClient(base.clone(), 0), backend: 'live' };
    const settings = { checks: defaultChecks({}), now: () => new Date('2026-01-01') };
    const { findings } = await new Transaction(client, { base, cib: parseXml(lost('', lrm)) }, settings).verify();
    t.equal(
      findings.some(({ text }) => /n2, which is UNCLEAN.*--confirm n2/.test(text)),
      lrm !== '',
    );
  }
});
