/** Passwords in the CIB: who reads a mask, and that writing one back changes nothing. */

import t from 'tap';
import { accessOf } from '../../../cib/acl/access.js';
import { parameterDigest } from '../../../cib/cluster/operations/digest.js';
import { Cib } from '../../../cib/document/cib.js';
import { masksWithoutValue } from '../../../cib/operations/masks.js';
import { perform } from '../../../cib/operations/perform.js';
import type { Request } from '../../../cib/operations/request.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { pairs, primitive } from '../../harness/cib.js';

const PARAMETERS = {
  password: 'MadeUp1',
  url: 'db://me:MadeUp2@host',
  token: 'lrm://',
  port: '1',
  hook: 'https://chat/MadeUp3',
  check: 'mysql -pMadeUp4',
};
const DIGEST = parameterDigest(new Map(Object.entries(PARAMETERS)));

const TEXT = `<cib validate-with="none" have-quorum="1" admin_epoch="0" epoch="1" num_updates="0"><configuration>
  <crm_config>${pairs('cluster_property_set', 'o', { 'enable-acl': 'true', 'stonith-enabled': 'false' })}</crm_config>
  <nodes><node id="1" uname="n1"/></nodes>
  <resources>${primitive('db', pairs('instance_attributes', 'p', PARAMETERS))}</resources><constraints/>
  <acls>
    <acl_role id="read"><acl_permission id="r" kind="read" xpath="/cib"/></acl_role>
    <acl_role id="port"><acl_permission id="wp" kind="write" xpath="//nvpair[@name='port']"/></acl_role>
    <acl_role id="own"><acl_permission id="wd" kind="write" reference="db"/></acl_role>
    <acl_target id="operator"><role id="read"/><role id="port"/></acl_target>
    <acl_target id="owner"><role id="read"/><role id="own"/></acl_target>
  </acls></configuration><status>
  <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><lrm><lrm_resources>
    <lrm_resource id="db" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="db_last_0" operation="start"
      interval="0" rc-code="0" op-status="0" call-id="1" transition-key="1:1:0:term" op-digest="${DIGEST}"/>
  </lrm_resource></lrm_resources></lrm></node_state></status></cib>`;

function open() {
  const cib = new Cib(parseXml(TEXT));
  const call = async (user: string, request: Request): Promise<string> => {
    const access = (_: Cib, origin: { user: string; client: string }) => accessOf(cib, origin, 0);
    const { output } = await perform(cib, { ...request, origin: { user, client: 'test' } }, { now: 0, access });
    return output ? serialize(output) : '';
  };
  const replace = (user: string, text: string) =>
    call(user, { operation: 'replace', section: 'resources', input: parseXml(text) });
  return { call, replace, stored: () => serialize(cib.root.child('configuration')!.child('resources')!) };
}

t.test('a user who may not write a password reads a mask', async (t) => {
  const { call } = open();
  const seen = await call('operator', { operation: 'query' });
  t.notMatch(seen, new RegExp(`MadeUp|${DIGEST}`));
  t.match(seen, /"\*{6}".*db:\/\/me:\*{6}@host.*lrm:\/\//s);
  await t.rejects(call('operator', { operation: 'query', xpath: "//nvpair[starts-with(@value, 'Made')]" }));
  t.match(await call('owner', { operation: 'query' }), /MadeUp1.*MadeUp2/s);
  const actions = schedule(parseXml(seen), { now: 1e12, safeguards: true }).graph?.synapses;
  t.same(
    actions?.map(({ action }) => action.task),
    [],
    'the masks predict no restart',
  );
});

t.test('a mask keeps the value that it stands for', async (t) => {
  const original = open().stored();
  const masked = await open().call('operator', { operation: 'query', section: 'resources' });
  const EDITS: readonly (readonly [user: string, from: string | RegExp, to: string])[] = [
    ['root', '', ''],
    ['operator', 'value="1"', 'value="2"'],
    ['root', '@host', '@other'],
    ['root', /id="p/g, 'id="q'],
  ];
  for (const [user, from, to] of EDITS) {
    const { replace, stored } = open();
    await replace(user, masked.replace(from, to));
    t.equal(stored(), original.replace(from, to), `${user}: ${from}`);
  }
  await t.rejects(open().replace('root', masked.replace('//me:', '//you:')), { code: 'EINVAL' });
});

t.test('a mask that would be stored is found', async (t) => {
  const of = (name: string, value: string) =>
    parseXml(primitive('db', pairs('instance_attributes', 'p', { [name]: value })));
  for (const [name, stored, written, isFound] of [
    ['url', 'pg://host/db', 'pg://me:******@host/db', true],
    ['options', 'ro', 'ro,password=******', true],
    ['url', 'pg://me:x@host/db', 'pg://me:*****@host/db', true],
    ['password', 'x', '*****', true],
    ['password', 'x', '***y***', true],
    ['password', 'x', '******y', true],
    ['password', 'x', 'new ****** one', true],
    ['check', 'curl -u me:x', 'curl -u me:******', false],
    ['webhook', 'https://host/x', 'https://host/******', false],
    ['check', 'mysql -px', 'mysql -p******', false],
    ['url', 'pg://me:x@host/db', 'pg://me:******@other/db', false],
    ['url', 'pg://me:x@host/db', 'pg://me:ab***cd@host/db', false],
    ['password', 'x', '******', false],
    ['password', '*****', '*****', false],
    ['banner', 'x', '*****', false],
  ] as const)
    t.equal(masksWithoutValue(of(name, stored), of(name, written)).length > 0, isFound, `${stored} to ${written}`);
});
