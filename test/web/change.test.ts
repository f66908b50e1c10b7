/** Changes as the page asks for them: what would come of them, and that only what was agreed to is done. */
import { chmodSync, existsSync } from 'node:fs';
import t from 'tap';
import type { LiveClient } from '../../daemon/clients/cib/client.js';
import { openCib } from '../../daemon/clients/cib/open.js';
import { carryOut, plan } from '../../web/change/plan.js';

import { type ChangeRequest, isChangeRequest } from '../../web/change/request.js';
import { cibWith, meta, pairs, primitive } from '../harness/cib.js';

const NOW = Date.UTC(2026, 0, 1);
const now = () => NOW;
const state = (id: number) =>
  `<node_state id="${id}" uname="n${id}" in_ccm="true" crmd="online" join="member" expected="member"/>`;
const CIB = cibWith({
  crm_config: pairs('cluster_property_set', 'options', { 'stonith-enabled': 'true' }),
  nodes: '<node id="1" uname="n1"/><node id="2" uname="n2"/>',
  resources: `<primitive id="power" class="stonith" type="fence_lab"/>
    <group id="g">${meta('g', { 'target-role': 'Stopped' })}${primitive('a')}${primitive('b')}</group>`,
  status: state(1) + state(2),
}).replace('<cib ', '<cib have-quorum="1" dc-uuid="1" ');

/** A file in the place of a cluster. */
async function cluster(t: Tap): Promise<LiveClient> {
  const file = `${t.testdir({ 'cib.xml': CIB })}/cib.xml`;
  return (await openCib({ CIB_file: file }, 'test')) as LiveClient;
}
type Tap = Pick<typeof t, 'testdir'>;

const commands = (...lines: readonly string[]): ChangeRequest => ({ kind: 'commands', lines });

/** A command, and what it would do, or why it cannot. */
const CASES: readonly (readonly [line: string, effects: readonly string[], problem?: RegExp])[] = [
  ['resource enable g', ['Start a', 'Start b']],
  ["resource meta g priority='5'", []],
  ['resource disable nosuch', [], /nosuch/],
  ['resource nonsense', [], /./],
  ["resource disable 'g", [], /quotation/],
  ['cluster destroy', [], /not available in the web UI/],
  ['cluster cib-push /etc/passwd', [], /not available in the web UI/],
  ['resource cleanup', [], /not available in the web UI/],
  ['resource disable g -f /etc/passwd', [], /not available in the web UI/],
  ['resource disable g --wait', [], /not available in the web UI/],
  ['resource update a x=1 --agent-validation', [], /not available in the web UI/],
];

for (const [line, effects, problem] of CASES) {
  t.test(`pcs ${line}`, async (t) => {
    const client = await cluster(t);
    const before = await client.queryText({ operation: 'query' });
    const made = await plan(client, commands(line), now);
    t.same(made.commands, [`pcs ${line}`]);
    if (problem) t.match(made.problem, problem);
    else t.equal(made.problem, undefined);
    t.same(
      made.effects.map(({ what, subject }) => `${what} ${subject}`),
      effects,
    );
    t.equal(await client.queryText({ operation: 'query' }), before, 'nothing is changed');
  });
}

t.test('only what was agreed to is done', async (t) => {
  const client = await cluster(t);
  const configuration = () => client.queryText({ operation: 'query' });
  const request = commands('resource enable g', 'property set no-quorum-policy=freeze');
  const { digest } = await plan(client, request, now);
  const other = await carryOut(client, request, 'another', now);
  t.equal(other?.digest, digest, 'the plan is shown again');
  t.match(await configuration(), 'Stopped');
  t.equal(await carryOut(client, request, digest, now), undefined);
  t.notMatch(await configuration(), 'Stopped');
  t.match(await configuration(), 'freeze');
});

t.test('fencing a node is foreseen with what moves away', async (t) => {
  const made = await plan(await cluster(t), { kind: 'operation', name: 'fence', subject: 'n2' }, now);
  t.same(made.commands, ['pcs stonith fence n2']);
  t.match(made.effects, [{ what: /Fence/, subject: 'n2' }]);
});

t.test('who sees no nodes cannot fence them either', async (t) => {
  const cib = cibWith({
    crm_config: pairs('cluster_property_set', 'options', { 'enable-acl': 'true' }),
    nodes: '<node id="1" uname="n1"/>',
    acls: `<acl_role id="r"><acl_permission id="all" kind="read" xpath="/cib"/>
      <acl_permission id="none" kind="deny" xpath="//node"/></acl_role><acl_target id="ann"><role id="r"/></acl_target>`,
  });
  const client = await openCib({ CIB_file: `${t.testdir({ cib })}/cib`, CIB_user: 'ann' }, 'test');
  const made = await plan(client as LiveClient, { kind: 'operation', name: 'fence', subject: 'n1' }, now);
  t.match(made.problem, /Permission denied/);
});

t.test('no agent is run with parameters that somebody has only typed', async (t) => {
  const Spy = `#!/bin/sh
    [ "$1" = meta-data ] || exec touch "$0.ran"
    echo '<resource-agent name="Spy"><version>1.1</version><parameters/>
      <actions><action name="validate-all" timeout="20s"/></actions></resource-agent>'`;
  const folder = t.testdir({ cib: CIB, 'resource.d': { test: { Spy } } });
  chmodSync(`${folder}/resource.d/test/Spy`, 0o755);
  const { env } = process;
  process.env = { ...env, OCF_ROOT: folder, XDG_CACHE_HOME: folder };
  t.teardown(() => {
    process.env = env;
  });
  const client = await openCib({ CIB_file: `${folder}/cib` }, 'test');
  t.equal((await plan(client as LiveClient, commands('resource create s ocf:test:Spy'), now)).problem, undefined);
  t.notOk(existsSync(`${folder}/resource.d/test/Spy.ran`));
});

t.test('what is no change is none', async (t) => {
  const nonsense = [
    undefined,
    {},
    { kind: 'commands' },
    { kind: 'commands', lines: [] },
    { kind: 'commands', lines: [['a']] },
    { kind: 'undo', revision: '1; rm' },
    { kind: 'operation', name: 'constructor', subject: 'a' },
    { kind: 'operation', name: 'fence', subject: '--help' },
  ];
  for (const each of nonsense) t.notOk(isChangeRequest(each), JSON.stringify(each));
});
