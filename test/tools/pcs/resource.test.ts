/** Messages and CIB changes of `pcs resource`. */
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { cibWith } from '../../harness/cib.js';
import { CibFile } from '../../harness/cib-file.js';
import { loadedCluster } from '../../harness/loaded-cluster.js';
import { pcs as runPcs } from '../../harness/pcs.js';

const cib = new CibFile({});
t.teardown(() => cib.remove());
t.beforeEach(() => cib.reset({}));

/** Agents of a test provider. */
const AGENTS: Readonly<Record<string, string>> = {
  Plain:
    '<parameters/><actions><action name="monitor" interval="10s" timeout="20s"/><action name="start" timeout="5s"/></actions>',
  Needy: `<parameters><parameter name="ip" required="1" unique-group="address"><content type="string"/></parameter>
    <parameter name="port" reloadable="1" unique-group="address"><content type="string"/></parameter>
    <parameter name="old"><deprecated><replaced-with name="ip"/></deprecated><content type="string"/></parameter></parameters>
    <actions><action name="monitor" interval="10s" depth="10"/></actions>`,
};
const env = { PATH: process.env['PATH'], OCF_ROOT: join(cib.directory, 'ocf') };
const provider = join(env.OCF_ROOT, 'resource.d', 'test');
mkdirSync(provider, { recursive: true });
for (const [name, description] of Object.entries(AGENTS)) {
  const metadata = `<resource-agent name="${name}"><version>1.1</version>${description}</resource-agent>`;
  writeFileSync(join(provider, name), `#!/bin/sh\ncat <<'END'\n${metadata}\nEND\n`);
  chmodSync(join(provider, name), 0o755);
}

const pcs = (line: string) => cib.pcs(line, { env });
/** Ids in document order. */
const ids = (name = '[a-z]+'): string[] =>
  [
    ...(/<resources>[\s\S]*<\/resources>/.exec(cib.text)?.[0] ?? '').matchAll(new RegExp(`<${name} id="([^"]*)"`, 'g')),
  ].map(([, id]) => id as string);

const PLAIN = 'ocf:test:Plain --no-default-ops';

t.test('a resource has the operations that its agent advises', async (t) => {
  t.match(await pcs('resource create a Plain op monitor interval=5s OCF_CHECK_LEVEL=10'), {
    code: 0,
    stderr: "Assumed agent name 'ocf:test:Plain' (deduced from 'Plain')\n",
  });
  t.match(cib.text, /<op id="a-monitor-interval-5s" name="monitor" interval="5s">\s*<instance_attributes/);
  t.match(cib.text, /<op id="a-start-interval-0s" name="start" interval="0s" timeout="5s"\/>/);
});

t.test('placement in groups, clones and bundles', async (t) => {
  await pcs(`resource create a ${PLAIN} group g --future`);
  await pcs(`resource create b ${PLAIN} group g --future`);
  await pcs(`resource create c ${PLAIN} group g after a --future`);
  await pcs(`resource create d ${PLAIN} clone meta interleave=true --future`);
  t.same(ids('(?:group|clone|primitive)'), ['g', 'a', 'c', 'b', 'd-clone', 'd']);
  t.match(await pcs(`resource create e ${PLAIN} group g after nobody --future`), {
    code: 1,
    stderr: /^Error: 'nobody' does not exist\n/,
  });
});

const WRONG: Readonly<Record<string, string>> = {
  'resource create x nothing:a': "Error: Invalid resource agent name 'nothing:a'.",
  'resource create 1x Plain':
    "Error: invalid resource name '1x', '1' is not a valid first character for a resource name",
  'resource create x ocf:test:Needy':
    "Error: resource option 'ip' or 'old' (deprecated) has to be specified, use --force to override",
  'resource create x ocf:test:Needy old=1':
    "Warning: resource option 'old' is deprecated and might be removed in a future release, therefore it should not be used, use 'ip' instead",
  'resource create x ocf:test:Needy ip=1 more=2':
    "Error: invalid resource option 'more', allowed options are: 'ip', 'old', 'port', use --force to override",
  'resource create x ocf:test:Plain op monitor interval=soon':
    "Error: 'soon' is not a valid interval value, use time interval (e.g. 1, 2s, 3m, 4h, ...)",
  'resource create x ocf:test:Plain op':
    "Error: When using 'op' you must specify an operation name and at least one option",
  'resource bundle create b container lxc image=x':
    "Error: 'lxc' is not a valid container type value, use 'docker', 'podman'",
  'resource bundle create b container docker network control-port=0':
    "Error: '0' is not a valid control-port value, use a port number (1..65535)",
  'resource bundle create b container docker image=x storage-map source-dir=/a':
    "Error: required storage-map option 'target-dir' is missing",
  'resource ban nobody': "Error: bundle / clone / group / resource 'nobody' does not exist",
  'resource create x ocf:test:Plain clone promotable':
    'Error: you can specify only one of clone, promotable, bundle or --group',
};

for (const [line, message] of Object.entries(WRONG)) {
  t.test(line, async (t) => {
    const before = cib.text;
    const { stderr } = await pcs(line);
    t.ok(stderr.includes(message), stderr);
    if (message.startsWith('Error')) t.equal(cib.text, before, 'nothing is changed');
  });
}

t.test('unique parameter groups', async (t) => {
  await pcs('resource create a ocf:test:Needy ip=1 port=2');
  t.match(await pcs('resource create b ocf:test:Needy ip=1 port=3'), { code: 0 });
  t.match(await pcs('resource create c ocf:test:Needy ip=1 port=2'), {
    code: 1,
    stderr: /^Error: Value '1', '2' of options 'ip', 'port' \(group 'address'\) is not unique across/,
  });
});

/** Commands to run in sequence, and the resulting output of `resource config`. */
const STORIES: Readonly<Record<string, readonly [lines: readonly string[], cmd: string]>> = {
  'groups and their members': [
    [
      'resource create a Plain',
      'resource create b Plain',
      'resource group add g a b',
      'resource group add g b --before a',
    ],
    'pcs resource group add g \\\n  b a',
  ],
  'removing the last member removes the group': [
    ['resource create a Plain', 'resource group add g a', 'resource group remove g a'],
    'pcs resource create --no-default-ops --force -- a ocf:test:Plain',
  ],
  'clone and unclone': [
    ['resource create a Plain', 'resource clone a many meta interleave=true', 'resource meta many interleave= x=1'],
    'pcs resource clone --force a many \\\n  meta x=1',
  ],
  'bundle update': [
    [
      'resource create a Plain',
      'resource bundle create b container docker image=x network control-port=3 port-map port=80',
      'resource bundle update b container replicas=2 port-map remove b-port-map-80 storage-map add source-dir=/s target-dir=/t',
    ],
    'container docker \\\n    image=x replicas=2 \\\n  network control-port=3 \\\n  storage-map source-dir=/s target-dir=/t',
  ],
  'disable and unmanage': [
    ['resource create a Plain --disabled', 'resource enable a', 'resource unmanage a'],
    'meta is-managed=false',
  ],
  'update replaces an operation': [
    [
      'resource create a Plain',
      'resource update a op monitor interval=3s',
      'resource op add a monitor interval=9s --force',
    ],
    'monitor interval=3s id=a-monitor-interval-3s',
  ],
};

for (const [name, [lines, cmd]] of Object.entries(STORIES)) {
  t.test(name, async (t) => {
    for (const line of lines) t.match(await pcs(line), { code: 0 }, line);
    const { stdout } = await pcs('resource config --output-format=cmd');
    t.ok(stdout.includes(cmd), stdout);
    t.match(await pcs('resource config'), { code: 0, stdout: /^(?:Resource|Group|Clone): / });
    const { primitives } = JSON.parse((await pcs('resource config --output-format=json')).stdout);
    t.ok(primitives.some(({ id }: { readonly id: string }) => id === 'a'));
  });
}

t.test('the default interval does not select the monitor to update', async (t) => {
  await pcs('resource create a Plain op monitor interval=10s --no-default-ops');
  await pcs('resource op add a monitor interval=60s OCF_CHECK_LEVEL=10');
  t.match(await pcs('resource update a op monitor timeout=40s'), {
    code: 1,
    stderr: /\(10s, 60s\): specify the interval/,
  });
  t.match(cib.text, 'OCF_CHECK_LEVEL');
  t.match(await pcs('resource update a op monitor interval=10s timeout=40s'), { code: 0 });
  t.match(cib.text, /timeout="40s".*OCF_CHECK_LEVEL/s);
});

t.test('deleting a resource deletes its references', async (t) => {
  for (const line of ['create a Plain', 'create b Plain', 'clone a']) await pcs(`resource ${line}`);
  await pcs('constraint order a-clone then b');
  t.match(await pcs('resource remove a'), {
    code: 0,
    stderr: /Removing dependant elements:\n {2}Clone: 'a-clone'\n {2}Order constraint: 'order-a-clone-b-mandatory'\n/,
  });
  t.same(ids('(?:clone|primitive)'), ['b']);
  t.notMatch(cib.text, /rsc_order/);
});

t.test('resource relations', async (t) => {
  for (const line of ['create a Plain', 'create b Plain', 'group add g a']) await pcs(`resource ${line}`);
  await pcs('constraint order b then g');
  t.match(await pcs('resource relations b'), {
    stdout: 'b\n`- order\n   |  start b then start g\n   `- g\n      `- inner resource(s)\n         `- a\n',
  });
});

t.test('why a resource does not run', async (t) => {
  await pcs('resource create a Plain --disabled');
  t.match(await pcs('resource why a'), { code: 0, stdout: /^a is stopped[\s\S]*target-role of a is Stopped/ });
});

t.test('an agent as JSON has its reloadable parameters and check levels', async (t) => {
  t.has(JSON.parse((await runPcs('resource get_resource_agent_info ocf:test:Needy', { env })).stdout), {
    parameters: [{ reloadable: false }, { reloadable: true }],
    default_actions: [{ OCF_CHECK_LEVEL: '10' }],
  });
});

t.test('unique parameters include primitives with a template', async (t) => {
  const resources = '<template id="T" class="ocf" provider="test" type="Needy"/><primitive id="a" template="T"/>';
  const file = join(t.testdir({ 'cib.xml': cibWith({ resources }) }), 'cib.xml');
  await runPcs(`-f ${file} resource update a ip=1`, { env });
  t.match(await runPcs(`-f ${file} resource create b ocf:test:Needy ip=1`, { env }), { stderr: /not unique.*'a'/ });
});

t.test('an agent that rejects the dummy value of a secret does not call the resource misconfigured', async (t) => {
  const parameters = ['key', 'port'].map((name) => `<parameter name="${name}"><content type="string"/></parameter>`);
  const metadata = `<resource-agent name="Keyed"><parameters>${parameters.join('')}</parameters>
    <actions><action name="validate-all"/></actions></resource-agent>`;
  const script = `#!/bin/sh\n[ "$1" = meta-data ] || exit 6\ncat <<'END'\n${metadata}\nEND\n`;
  writeFileSync(join(provider, 'Keyed'), script, { mode: 0o755 });
  await pcs('resource create a ocf:test:Keyed key=lrm://');
  const { code, stderr } = await pcs('resource update a port=1');
  t.match({ code, stderr }, { code: 0, stderr: /^Warning: Skipping agent self-validation: .* dummy values/ });
});

t.test('op delete finds an operation by the words that added it', async (t) => {
  await pcs(`resource create a ${PLAIN}`);
  const monitor = 'a monitor interval=5s';
  for (const level of ['OCF_CHECK_LEVEL=10', '']) {
    await pcs(`resource op add ${monitor} OCF_CHECK_LEVEL=10`);
    t.match(await pcs(`resource op delete ${monitor} OCF_CHECK_LEVEL=20`), { code: 1 });
    t.match(await pcs(`resource op delete ${monitor} ${level}`), { code: 0 });
    t.notMatch(cib.text, 'interval="5s"');
  }
});

t.test('the status lists a cloned fence device with the fence devices', async (t) => {
  const device = '<clone id="powers"><primitive id="power" class="stonith" type="fence_none"/></clone>';
  cib.reset({ nodes: '<node id="1" uname="n1"/>', resources: device });
  await pcs(`resource create a ${PLAIN} clone`);
  const listing = (title: string): string => `  * Clone Set: ${title}:\n    * Stopped: [ n1 ]\n`;
  t.equal((await pcs('stonith status')).stdout, listing('powers [power]'));
  t.equal((await pcs('resource status')).stdout, listing('a-clone [a]'));
});

t.test('a misspelt meta attribute is named even where pcs does not validate it', async (t) => {
  await pcs(`resource create a ${PLAIN} clone`);
  for (const [line, advice] of [
    ['resource meta a-clone migration-treshold=3', "'migration-treshold' (did you mean migration-threshold?)"],
    ['resource update a-clone meta interleaf=true', "'interleaf' (did you mean interleave?)"],
    ['resource update a meta priorty=1', "'priorty' (did you mean priority?)"],
    ['resource defaults update resource-stickyness=5', "'resource-stickyness' (did you mean resource-stickiness?)"],
  ] as const)
    t.match(await pcs(line), { code: 0, stderr: `Warning: Unknown meta attribute ${advice}\n` }, line);
  t.notMatch((await pcs('resource meta a-clone owner=shop notify=true priorty=')).stderr, 'Unknown');
});

t.test('pcs resource disable --safe --no-strict allows a switchover, but no demotion', async (t) => {
  const { cluster } = await loadedCluster(
    t,
    `primitive x ocf:pacemaker:Dummy`,
    `primitive y ocf:pacemaker:Dummy`,
    'primitive pg ocf:pacemaker:Stateful',
    'clone pgs pg meta promotable=true',
    'location x-home x inf: n2',
    'location first pgs role=Promoted 10: n1',
    'location second pgs role=Promoted 5: n2',
    'colocation with-x 1000: pgs:Promoted x',
  );
  t.match(await cluster.run('pcs resource disable x --safe --no-strict --brief'), { status: 0 });
  await cluster.run('crm -w configure colocation with-y inf: pgs:Promoted y');
  t.match(await cluster.run('pcs resource disable y --safe --no-strict --brief'), { status: 1, output: /pg/ });
});
