import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import type { Explanation } from '../../../../lib/services/explain/explanation.js';
import { explain } from '../../../../lib/why/explain.js';
import { explanationText } from '../../../../lib/why/text.js';
import { meta, primitive } from '../../../harness/cib.js';
import { cibOf, type Situation } from '../../scheduler/placed.js';

const why = (xml: string, id: string, node?: string): Explanation =>
  explain(schedule(parseXml(xml), { now: Date.UTC(2026, 0, 1), explain: true }), id, node);

const site = ({ constraints = '', ...more }: Partial<Situation>, ldapMeta = ''): string =>
  cibOf({
    resources: `<group id="ldap">${ldapMeta}${primitive('fs')}${primitive('server')}</group>
      <group id="mail">${primitive('spool')}${primitive('smtp')}${primitive('imap')}</group>`,
    constraints: `<rsc_order id="o" first="ldap" then="mail"/>${constraints}`,
    ...more,
  });

const entry = (id: string, task: string, call: number, code: number): string =>
  `<lrm_rsc_op id="server_${id}_0" operation_key="server_${task}_0" operation="${task}" interval="0" call-id="${call}"
    rc-code="${code}" op-status="0" transition-key="1:1:0:x" transition-magic="0:${code};1:1:0:x"/>`;
const COUNT = { 'fail-count-server#start_0': 'INFINITY' };
const FAILED = site({ active: { fs: 'n1' }, transient: { n1: COUNT, n2: COUNT, n3: COUNT } }).replaceAll(
  '<lrm_resources>',
  `<lrm_resources><lrm_resource id="server" class="ocf" provider="pacemaker" type="Dummy">
    ${entry('last', 'stop', 10, 0)}${entry('last_failure', 'start', 9, 2)}</lrm_resource>`,
);
const FAILURE =
  'server cannot run on n1, n2, n3: start failed there (Invalid parameter): a failed start bans it from the node (start-failure-is-fatal)';
const BAN = `<rsc_location id="ban" rsc="server"><rule id="r" score="-INFINITY">
  <expression id="e" attribute="#uname" operation="defined"/></rule></rsc_location>`;

for (const [name, xml, cause] of [
  ['a failed member', FAILED, FAILURE],
  ['a banned member', site({ active: { fs: 'n1' }, constraints: BAN }), /^server cannot run on n1.*: location/],
  ['a stopped group', site({}, meta('ldap', { 'target-role': 'Stopped' })), 'target-role of fs is Stopped'],
] as const) {
  for (const id of ['mail', 'spool', 'imap']) {
    t.test(`${id} is traced to ${name}`, async (t) => {
      const explanation = why(xml, id);
      t.match(explanation.causes[0], cause);
      t.ok(explanation.chain.some(({ other }) => other === 'ldap'));
      t.notMatch(explanationText(explanation), 'which is not possible');
    });
  }
}

t.test('a member that failed everywhere is listed once for each node', async (t) => {
  const explanation = why(FAILED, 'ldap');
  t.same(explanation.causes, [FAILURE]);
  const text = explanationText(explanation);
  t.equal(text.match(/n\d: -INFINITY \(server\)/g)?.length, 3);
  t.equal(text.match(/-INFINITY {2}start failed/g)?.length, 3);
  t.equal(explanation.remedy?.command, 'crm resource cleanup server');
});

const RUNNING = { fs: 'n1', server: 'n1', spool: 'n1', smtp: 'n1', imap: 'n1' };

for (const member of ['spool', 'smtp', 'imap']) {
  t.test(`a group is kept from a node by the ban of its member ${member}`, async (t) => {
    const constraints = `<rsc_location id="ban" rsc="${member}" node="n2" score="-INFINITY"/>`;
    const { causes, remedy } = why(site({ active: RUNNING, constraints }), 'mail', 'n2');
    t.same(causes, [`${member} cannot run on n2: location constraint ban`]);
    t.equal(remedy, undefined, 'the ban is a protection');
  });
}

t.test('a group is kept from a node by the fail count of a later member', async (t) => {
  const { causes } = why(site({ active: RUNNING, transient: { n2: COUNT } }), 'ldap', 'n2');
  t.match(causes, [/^server cannot run on n2: .*fail/]);
});
