/** Previewing and applying changes in the web UI. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { openCib } from '../../../lib/clients/cib/open.js';
import { maskedData } from '../../../lib/command/mask.js';
import { applyChange, plan } from '../../../web/change/plan.js';
import { Previews } from '../../../web/change/previews.js';
import { type ChangeRequest, isChangeRequest } from '../../../web/change/request.js';
import { maskOf } from '../../../web/mask.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { cibWith, meta, pairs, primitive } from '../../harness/cib.js';

const NOW = Date.UTC(2026, 0, 1);
const planner = { previews: new Previews(), now: () => NOW, mayGrant: true };
const state = (id: number) =>
  `<node_state id="${id}" uname="n${id}" in_ccm="true" crmd="online" join="member" expected="member"/>`;
const CIB = cibWith({
  crm_config: pairs('cluster_property_set', 'options', { 'stonith-enabled': 'true' }),
  nodes: '<node id="1" uname="n1"/><node id="2" uname="n2"/>',
  resources: `<primitive id="power" class="stonith" type="fence_lab"/>
    <group id="g">${meta('g', { 'target-role': 'Stopped' })}${primitive('a')}${primitive('b')}</group>`,
  status: state(1) + state(2),
}).replace('<cib ', '<cib have-quorum="1" dc-uuid="1" ');

/** A CIB file instead of a live cluster. */
async function cluster(t: Tap, cib = CIB): Promise<LiveClient> {
  const file = `${t.testdir({ 'cib.xml': cib })}/cib.xml`;
  return (await openCib({ CIB_file: file }, 'test')) as LiveClient;
}
type Tap = Pick<typeof t, 'testdir' | 'teardown'>;

/**
 * Install `ocf:test:NAME`, which leaves `NAME.ran` if it is run for more than its metadata.
 * @returns OCF_ROOT
 */
function useAgent(t: Tap, name: string, parameters = ''): string {
  const script = `#!/bin/sh
    [ "$1" = meta-data ] || exec touch "$0.ran"
    echo '<resource-agent name="${name}"><version>1.1</version><parameters>${parameters}</parameters>
      <actions><action name="validate-all" timeout="20s"/></actions></resource-agent>'`;
  const directory = mkdtempSync(join(tmpdir(), 'metronome-agents-'));
  mkdirSync(`${directory}/resource.d/test`, { recursive: true });
  writeFileSync(`${directory}/resource.d/test/${name}`, script, { mode: 0o755 });
  const { env } = process;
  process.env = { ...env, OCF_ROOT: directory, XDG_CACHE_HOME: directory };
  t.teardown(() => {
    process.env = env;
    rmSync(directory, { recursive: true });
  });
  return directory;
}

const commands = (...lines: readonly string[]): ChangeRequest => ({ kind: 'commands', lines });

/** A command with its predicted effects or its error. */
const CASES: readonly (readonly [line: string, effects: readonly string[], problem?: RegExp])[] = [
  ['resource enable g', ['Start a', 'Start b']],
  ["resource meta g priority='5'", []],
  ['resource disable nosuch', [], /nosuch/],
  ['resource nonsense', [], /./],
  ['resource disable g --bogus', [], /--bogus not recognized/],
  ['resource meta g password=******', [], /matches no single stored value/],
  ["resource disable 'g", [], /quotation/],
  ['cluster destroy', [], /not available in the web UI/],
  ['cluster cib-push /etc/passwd', [], /not available in the web UI/],
  ['resource refresh', [], /not available in the web UI/],
  ['resource cleanup g --force', [], /not available in the web UI/],
  ['stonith fence n2', ['Fence (reboot) n2', 'Start power']],
  ['stonith fence n2 --off', ['Fence (off) n2', 'Start power']],
  ['resource cleanup', []],
  ['status resources', []],
  ['resource disable g -f /etc/passwd', [], /not available in the web UI/],
  ['resource disable g --wait', [], /not available in the web UI/],
  ['resource update a x=1 --agent-validation', [], /not available in the web UI/],
];

/** A preview quotes the words that a shell would interpret, and only those. */
const REQUOTED: Readonly<Record<string, string>> = {
  "resource meta g priority='5'": 'resource meta g priority=5',
  'resource meta g password=******': "resource meta g 'password=******'",
};

for (const [line, effects, problem] of CASES) {
  t.test(`pcs ${line}`, async (t) => {
    const client = await cluster(t);
    const before = await client.queryText({ operation: 'query' });
    const preview = await plan(client, commands(line), planner);
    t.same(preview.commands, [`pcs ${REQUOTED[line] ?? line}`]);
    if (problem) t.match(preview.problem, problem);
    else t.equal(preview.problem, undefined);
    t.same(
      preview.effects.map(({ what, subject }) => `${what} ${subject}`),
      effects,
    );
    t.equal(await client.queryText({ operation: 'query' }), before, 'nothing is changed');
  });
}

t.test('only the approved plan is applied', async (t) => {
  const client = await cluster(t);
  const configuration = () => client.queryText({ operation: 'query' });
  const request = commands('resource enable g', 'property set no-quorum-policy=freeze');
  const { digest } = await plan(client, request, planner);
  const other = await applyChange(client, request, { digest: 'another' }, planner);
  t.equal(other.plan?.digest, digest, 'the plan is shown again');
  t.match(await configuration(), 'Stopped');
  t.match(await applyChange(client, request, { digest }, planner), { revision: /^\d+\.\d+\.0$/ });
  t.notMatch(await configuration(), 'Stopped');
  t.match(await configuration(), 'freeze');
});

/** Commit commands as another user of the page would. */
async function apply(client: LiveClient, request: ChangeRequest, force = false): Promise<void> {
  const { digest, problem } = await plan(client, request, planner);
  if (problem !== undefined || (await applyChange(client, request, { digest, force }, planner)).plan)
    throw new Error(problem);
}

const ADDRESS = (id: string): string => `resource create ${id} ocf:test:Address ip=10.0.0.1 --force`;

/** Verification errors, and the commands that cause them. */
const VERIFICATION_ERRORS: readonly (readonly [error: RegExp, ...lines: string[]])[] = [
  [/cycle/, 'resource enable g', 'constraint order power then g', 'constraint order g then power'],
  [/unique/, ADDRESS('one'), ADDRESS('two')],
  [/Missing/, 'resource create lost ocf:test:Missing --force'],
  [/no fencing resources/, 'stonith delete power --force'],
];

t.test('the errors of the verification are shown, and stop a change unless it is forced', async (t) => {
  useAgent(t, 'Address', '<parameter name="ip" unique="1"><content type="string"/></parameter>');
  for (const [error, ...lines] of VERIFICATION_ERRORS) {
    const client = await cluster(t);
    const before = await client.queryText({ operation: 'query' });
    const { errors, needsForce, digest } = await plan(client, commands(...lines), planner);
    t.match(errors?.join('\n'), error);
    t.ok(needsForce, `${error}`);
    await t.rejects(applyChange(client, commands(...lines), { digest }, planner), /Verification failed/);
    t.equal(await client.queryText({ operation: 'query' }), before);
    await apply(client, commands(...lines), true);
    t.not(await client.queryText({ operation: 'query' }), before);
  }
});

t.test('the previewed edits are merged with later changes', async (t) => {
  const client = await cluster(t);
  const later = async (mine: string, theirs: string) => {
    const { digest } = await plan(client, commands(mine), planner);
    await apply(client, commands(theirs));
    return (await applyChange(client, commands(mine), { digest }, planner)).plan;
  };
  t.equal(await later('resource meta g priority=1', 'resource meta g resource-stickiness=2'), undefined);
  t.match(await client.queryText({ operation: 'query' }), /resource-stickiness.*priority/s);
  await t.rejects(later('resource meta g priority=2', 'resource meta g priority=3'), /conflict/);
  await t.rejects(later('resource delete b', 'constraint location b prefers n1'), /conflict/);
  await apply(client, commands('resource enable g'));
  const again = await later('constraint order power then g', 'constraint order g then power');
  t.match(again?.errors?.join('\n'), /cycle/, 'an error caused by the merge is shown before the commit');
});

t.test('an undo is verified like any other change', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'metronome-undo-'));
  t.teardown(() => rmSync(directory, { recursive: true, force: true }));
  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGTERM'));
  const client = await daemon.connect();
  t.teardown(() => client.close());
  const create = async (xml: string, confirmWithin?: number): Promise<ChangeRequest> => {
    const { version } = await client.call({
      operation: 'create',
      section: 'resources',
      input: parseXml(xml),
      confirmWithin,
    });
    return { kind: 'undo', revision: Object.values(version).join('.') };
  };
  const device = await create('<primitive id="power" class="stonith" type="fence_lab"/>');
  const resource = await create(primitive('a'), 600_000);
  t.match(await plan(client, device, planner), { needsForce: true, errors: [/no fencing resources/] });
  t.match(await plan(client, resource, planner), { warnings: [/overlaps the unconfirmed commit .* in primitive a/] });
  await apply(client, resource);
  t.notMatch(await client.queryText({ operation: 'query' }), 'id="a"');
});

t.test('the preview of fencing a node lists its effects', async (t) => {
  const preview = await plan(await cluster(t), { kind: 'operation', name: 'fence', subject: 'n2' }, planner);
  t.same(preview.commands, ['pcs stonith fence n2']);
  t.match(preview.effects, [{ what: /Fence/, subject: 'n2' }]);
});

t.test('a user who cannot read the nodes cannot fence them', async (t) => {
  const cib = cibWith({
    crm_config: pairs('cluster_property_set', 'options', { 'enable-acl': 'true' }),
    nodes: '<node id="1" uname="n1"/>',
    acls: `<acl_role id="r"><acl_permission id="all" kind="read" xpath="/cib"/>
      <acl_permission id="none" kind="deny" xpath="//node"/></acl_role><acl_target id="ann"><role id="r"/></acl_target>`,
  });
  const client = await openCib({ CIB_file: `${t.testdir({ cib })}/cib`, CIB_user: 'ann' }, 'test');
  const preview = await plan(client as LiveClient, { kind: 'operation', name: 'fence', subject: 'n1' }, planner);
  t.match(preview.problem, /Permission denied/);
});

t.test('a preview runs no agent with the entered parameters', async (t) => {
  const directory = useAgent(t, 'Spy');
  const client = await cluster(t);
  t.equal((await plan(client, commands('resource create s ocf:test:Spy'), planner)).problem, undefined);
  t.notOk(existsSync(`${directory}/resource.d/test/Spy.ran`));
});

t.test('malformed change requests are rejected', async (t) => {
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

t.test("changing ACLs needs pcsd's grant permission", async (t) => {
  const client = await cluster(t);
  const writer = { ...planner, mayGrant: false };
  const request = commands('acl role create r write id b');
  t.match((await plan(client, request, writer)).problem, /grant permission/);
  for (const line of ['acl enable', 'property set enable-acl=false'])
    t.match((await plan(client, commands(line), writer)).problem, /grant permission/, line);
  const approval = { digest: (await plan(client, request, planner)).digest, force: true };
  await t.rejects(applyChange(client, request, approval, writer), /grant permission/);
  t.ok((await applyChange(client, request, approval, planner)).revision);
  t.equal((await plan(client, commands('resource delete b'), writer)).problem, undefined);
});

t.test('editing a value with a masked part keeps the stored secret', async (t) => {
  const client = await cluster(t);
  await apply(client, commands('resource update a options=user=x,password=s3cr,vers=2 --force'), true);
  await apply(client, commands('resource update a options=user=x,password=******,vers=3 --force'), true);
  t.ok((await client.queryText({ operation: 'query' }))?.includes('user=x,password=s3cr,vers=3'));
});

t.test("a form's value keeps a masked part, and no answer has a new password", async (t) => {
  const client = await cluster(t);
  const form = (name: string, value: string): ChangeRequest => ({
    kind: 'commands',
    lines: [],
    values: [{ object: 'a', scope: 'params', name, value }],
  });
  await apply(client, form('options', 'password=s3cr,vers=2'), true);
  await apply(client, form('options', 'password=******,vers=3'), true);
  t.match(await client.queryText({ operation: 'query' }), 'password=s3cr,vers=3');
  t.match((await plan(client, form('options', 'password=*****7'), planner)).problem, /mask .* was edited/);
  t.match((await plan(client, form('options', 'password******,vers=3'), planner)).problem, /mask .* was edited/);
  t.notMatch(JSON.stringify(await plan(client, form('passwd', 'MadeUp1'), planner)), 'MadeUp1');
});

t.test('--force is offered only where it helps', async (t) => {
  const client = await cluster(t);
  const offered = async (line: string) => (await plan(client, commands(line), planner)).alternative?.lines;
  t.same(await offered('resource create lost ocf:test:Missing'), ['resource create lost ocf:test:Missing --force']);
  t.equal(await offered('resource create a ocf:test:Missing'), undefined, 'the id is in use');
});

t.test('a finding that pcs has for files is shown once', async (t) => {
  const line = 'resource meta a migration-threshold=many';
  const { remarks, errors = [], warnings = [] } = await plan(await cluster(t), commands(line), planner);
  t.equal([...remarks, ...errors, ...warnings].filter((text) => text.includes('many')).length, 1);
});

t.test('a preview omits the warnings that apply only to a CIB file', async (t) => {
  const lines = ['resource delete b', 'resource move-with-constraint a n1', 'constraint location a avoids n2'];
  const { problem, remarks } = await plan(await cluster(t), commands(...lines), planner);
  t.same([problem, remarks], [undefined, ['Removing references:', "Resource 'b' from:", "Group: 'g'"]]);
});

t.test("the preview of a group's cleanup includes its members", async (t) => {
  const failures = pairs('instance_attributes', 'counts', { 'fail-count-a#start_0': 'INFINITY' });
  const failed = state(1).replace(
    '/>',
    `><transient_attributes id="1">${failures}</transient_attributes></node_state>`,
  );
  const cib = CIB.replace('Stopped', 'Started')
    .replace(state(1) + state(2), failed)
    .replace('<node id="2" uname="n2"/>', '');
  const { effects } = await plan(await cluster(t, cib), { kind: 'operation', name: 'cleanup', subject: 'g' }, planner);
  t.same(
    effects.map(({ what, subject }) => `${what} ${subject}`),
    ['Start a', 'Start b'],
  );
});

t.test('the preview of an operation on a missing target is an error', async (t) => {
  const client = await cluster(t);
  for (const name of ['cleanup', 'restart', 'fence'] as const)
    t.match(
      (await plan(client, { kind: 'operation', name, subject: 'gone' }, planner)).problem,
      /'gone' not found/,
      name,
    );
  t.match((await plan(client, { kind: 'operation', name: 'fence', subject: 'N2' }, planner)).effects, [
    { subject: 'n2' },
  ]);
});

t.test('fencing is previewed as disruptive even while it is disabled', async (t) => {
  const client = await cluster(t, CIB.replace('value="true"', 'value="false"'));
  t.match(await plan(client, { kind: 'operation', name: 'fence', subject: 'n2' }, planner), {
    interrupts: true,
    effects: [{ what: 'Fence (reboot)', subject: 'n2', blocked: false }],
  });
});

t.test('a user can edit although the ACLs hide a resource that a constraint names', async (t) => {
  const cib = cibWith({
    crm_config: pairs('cluster_property_set', 'options', { 'enable-acl': 'true', 'stonith-enabled': 'false' }),
    resources: primitive('a') + primitive('hidden'),
    constraints: '<rsc_order id="o" first="hidden" then="a"/>',
    acls: `<acl_role id="r"><acl_permission id="all" kind="write" xpath="/cib"/>
      <acl_permission id="none" kind="deny" reference="hidden"/></acl_role><acl_target id="ann"><role id="r"/></acl_target>`,
  });
  const file = `${t.testdir({ cib })}/cib`;
  const client = (await openCib({ CIB_file: file, CIB_user: 'ann' }, 'test')) as LiveClient;
  const request = commands('resource meta a priority=7');
  const { problem, remarks, digest } = await plan(client, request, planner);
  t.same([problem, remarks], [undefined, []]);
  await applyChange(client, request, { digest }, planner);
  await client.close();
  t.match(readFileSync(file, 'utf8'), /validate-with="pacemaker-.*name="priority" value="7".*<primitive id="hidden"/s);
});

t.test('a review shows no password', async (t) => {
  const client = await cluster(t);
  for (const rest of [
    'password=MadeUp1 --force',
    'password = MadeUp1',
    "'x password=MadeUp1",
    'password=MadeUp1 --wait',
  ]) {
    const request = commands(`resource update a ${rest}`);
    t.notMatch(JSON.stringify(maskedData(await plan(client, request, planner), maskOf(request).hide)), 'MadeUp1', rest);
  }
});
