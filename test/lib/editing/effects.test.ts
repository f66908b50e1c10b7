/** The warnings about side effects, through each front end. */
import { readFileSync, writeFileSync } from 'node:fs';
import t from 'tap';
import { runCommandLine } from '../../harness/command-line.js';
import { bench } from '../../shell/harness.js';

const UP = 'in_ccm="true" crmd="online" join="member" expected="member"';
const EMPTY = `<cib validate-with="pacemaker-3.9" epoch="1" admin_epoch="0" num_updates="0" have-quorum="1">
  <configuration><crm_config/><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources/><constraints/></configuration>
  <status><node_state id="1" uname="n1" ${UP}/><node_state id="2" uname="n2" ${UP}/></status></cib>`;
const COMMON = 'property stonith-enabled=false; primitive a ocf:x:y; primitive b ocf:x:y; primitive c ocf:x:y';
const SHARED = 'primitive p ocf:x:y params $id=s password=MadeUp1; primitive q ocf:x:y params $id-ref=s';
const PLAIN = 'primitive p ocf:x:y params password=MadeUp1';
/** What `secret stash` does to the CIB. */
const STASH = 'crm --force resource param p set password lrm://';
const TEMPLATE = 'rsc_template t ocf:x:y params x=1 op monitor interval=10; primitive p @t';
const DENIAL = `role r write cib deny xpath:"//primitive[starts-with(@id,'a')]"`;

/** The statements of a running cluster, a command, and all its warnings about side effects. */
const CASES: readonly (readonly [given: string, line: string, ...warnings: string[]])[] = [
  ['order o a b', 'crm resource trace a start', 'this change restarts a, b'],
  ['primitive p ocf:x:y op start timeout=9 op monitor interval=10', 'crm resource trace p'],
  ['primitive p ocf:x:y meta target-role=Stopped', 'crm resource trace p'],
  ['primitive p ocf:x:y op monitor interval=10', 'crm resource trace p monitor'],
  [`${PLAIN}; order o p b`, STASH, 'this change restarts b, p'],
  [PLAIN, 'crm resource param p set password MadeUp2'],
  [`${PLAIN} meta target-role=Stopped`, STASH],
  ['group g a b', 'crm resource stop g'],
  ['', 'pcs node standby --all'],
  ['tag t a b', 'pcs resource unmanage t'],
  ['tag t a b', 'crm resource stop t'],
  ['group g a b meta target-role=Started; location l g 100: n1', 'crm configure delete g'],
  ['group g a b; location l g -inf: n1', 'crm configure delete g'],
  ['clone k a meta interleave=true clone-max=1', 'crm configure delete k'],
  ['', 'crm configure group g a b meta target-role=Stopped'],
  ['', 'crm configure rsc_defaults resource-stickiness=5'],
  [
    'group g a b meta is-managed=false priority=5',
    'pcs resource ungroup g',
    'side effect on a, b: priority=5 no longer applies',
  ],
  ['group g a b meta priority=5', 'pcs resource group add g c', 'side effect on c: priority=5 now applies'],
  ['group g a b; order o g c', 'crm configure modgroup g remove b', 'side effect on b: order o no longer applies'],
  ['group g a b; order o Optional: g c', 'crm configure modgroup g remove b'],
  ...['crm configure modgroup g remove b', 'pcs resource group remove g b'].map(
    (line) => ['group g a b; colocation k inf: g c', line, 'side effect on b: colocation k no longer applies'] as const,
  ),
  ['group g a b; colocation k 5: g c', 'crm configure modgroup g remove b'],
  ['group g a b; colocation k inf: g c', 'crm configure delete g'],
  [
    'tag t a b; location l t -inf: n1',
    'pcs resource clone a --force',
    'side effect on a: location l no longer applies',
  ],
  ['group g a b; order o g c', 'pcs resource ungroup g'],
  [
    'clone k a; order o k c; location l k 5: n1',
    'pcs resource unclone k',
    'side effect on a: order o no longer applies',
    'this change restarts a',
  ],
  [
    'group g a b; tag t g; rsc_ticket k x: t',
    'crm configure modgroup g remove b',
    'side effect on b: rsc_ticket k no longer applies',
  ],
  [`${TEMPLATE}; location l t -inf: n1`, 'crm configure rename p z'],
  [`${TEMPLATE}; location l t -inf: n1`, 'crm configure rename t u'],
  [
    `${TEMPLATE}; location l t -inf: n1`,
    'pcs resource clone p --force',
    'side effect on p: location l no longer applies',
  ],
  [
    'rsc_template t ocf:x:y; rsc_template u ocf:x:y; primitive p @t; primitive q @t; location l t -inf: n1',
    'crm configure filter "sed s/@t/@u/" p',
    'side effect on p: location l no longer applies',
  ],
  ['location l a -inf: n1', 'crm configure group g a b', 'side effect on b: location l now applies'],
  ['location l /^a/ 5: n1', 'crm configure rename a z', 'side effect on z: location l no longer applies'],
  [
    'property symmetric-cluster=false; group g a b; location l g 5: n1',
    'crm configure modgroup g remove b',
    'side effect on b: location l no longer applies',
  ],
  [DENIAL, 'crm configure rename a z', 'side effect on z: the deny permission of role r no longer applies'],
  // Without stickiness, c takes the place of b while that is stopped, and then returns.
  [
    DENIAL,
    'crm configure rename b ab',
    'side effect on ab: the deny permission of role r now applies',
    'this change restarts c',
  ],
  ['role r deny ref:a', 'crm configure rename a z'],
  [TEMPLATE, 'crm configure set t.x 2', 'side effect on p: parameter x changes', 'this change restarts p'],
  [
    TEMPLATE,
    'pcs resource op add p monitor interval=20',
    'side effect on p: operation monitor (interval 10s) of template t no longer applies',
  ],
  [
    'rsc_template t ocf:x:y op monitor interval=10; primitive p @t',
    'crm configure filter "sed s/@t/ocf:x:z/" p',
    'side effect on p: operation monitor (interval 10s) of template t no longer applies',
    'this change restarts p',
  ],
  [TEMPLATE, 'pcs resource op add p monitor interval=10 timeout=5'],
  ...[
    'crm configure set p.password MadeUp2',
    'pcs resource update p password=MadeUp2 --force',
    'crm_resource -r p --set-parameter password -v MadeUp2',
  ].map((line) => [SHARED, line, 'side effect on q: parameter password changes', 'this change restarts p, q'] as const),
];

async function running(directory: string, given: string) {
  const { run, file, output } = bench(directory, { cib: EMPTY });
  if (!(await run('configure', ...`${COMMON}; ${given}`.split('; '), 'commit'))) throw new Error(output());
  const env = { HOME: directory, CIB_file: file, OCF_ROOT: directory, CRM_SYSTEM_CONFIG_FILE: `${directory}/crm.conf` };
  writeFileSync(env.CRM_SYSTEM_CONFIG_FILE, '[core]\nignore_missing_metadata = yes\n');
  const command = (line: string, user?: string) =>
    runCommandLine(line.replace(/^pcs /, `pcs -f ${file} `), { env: { ...env, CIB_user: user } });
  await command(`crm_simulate -x ${file} --in-place`);
  return { command, saved: () => readFileSync(file, 'utf8') };
}

for (const [given, line, ...warnings] of CASES) {
  t.test(`${given}: ${line}`, async (t) => {
    const { code, stderr } = await (await running(t.testdir(), given)).command(line);
    t.equal(code, 0, stderr);
    t.same(stderr.match(/(?<=warning: )(side effect|this change).*/gi) ?? [], warnings);
  });
}

t.test("a template's edit names a member whose group is edited too", async (t) => {
  const { run, output } = bench(t.testdir(), { cib: EMPTY });
  t.ok(await run('configure', ...`${COMMON}; ${TEMPLATE}; group g a p`.split('; '), 'commit'), output());
  t.ok(await run('set t.monitor.timeout 55s', 'set t.params.x 2', 'set g.meta.priority 4', 'commit'));
  t.same(output().match(/side effect.*/g), [
    'side effect on p: parameter x changes',
    'side effect on p: operation monitor (interval 10s) changes',
  ]);
});

t.test("untrace keeps an own operation that equals the template's", async (t) => {
  const { command, saved } = await running(t.testdir(), `${TEMPLATE} op monitor interval=10s`);
  for (const verb of ['trace', 'untrace']) t.equal((await command(`crm resource ${verb} p`)).code, 0);
  t.match(saved(), '<op name="monitor" interval="10s" id="p-monitor-10s"/>');
});

t.test('pcs resource update keeps two new monitors of one role', async (t) => {
  const { command, saved } = await running(t.testdir(), 'primitive p ocf:x:y op monitor interval=10');
  await command('pcs resource update p op monitor interval=20 op monitor interval=30 OCF_CHECK_LEVEL=10 --force');
  t.same(saved().match(/(?<=<op [^>]*interval=")\d+/g), ['20', '30']);
});

t.test('a user who may not read the status can still edit', async (t) => {
  const acls = 'role r write cib deny xpath:/cib/status; acl_target nobody r; property enable-acl=true';
  const { code, stderr } = await (await running(t.testdir(), acls)).command('crm resource trace a start', 'nobody');
  t.equal(code, 0, stderr);
});

t.test("an inherited operation's template is named, and untrace has nothing to do", async (t) => {
  const { command } = await running(t.testdir(), TEMPLATE);
  t.match(await command('pcs resource op delete p monitor'), { code: 1, stderr: /comes from its template 't'/ });
  t.equal((await command('crm resource untrace p monitor')).code, 0);
});

t.test("pcs keeps the template's other monitors", async (t) => {
  const given =
    'rsc_template t ocf:x:y op monitor interval=10 op monitor interval=60 OCF_CHECK_LEVEL=10; primitive p @t';
  for (const [line, intervals] of [
    ['update p op monitor interval=60 timeout=45 --force', ['10', '60']],
    ['op add p monitor interval=120 OCF_CHECK_LEVEL=20', ['10', '60', '120']],
  ] as const) {
    const { command, saved } = await running(t.testdir(), given);
    t.notMatch((await command(`pcs resource ${line}`)).stderr, /side effect|^Error/m);
    t.same(/<primitive id="p".*?<\/primitive>/s.exec(saved())?.[0].match(/(?<=<op [^>]*interval=")\d+/g), intervals);
  }
});

t.test('trace does not ask for a restart that it causes', async (t) => {
  const { command } = await running(t.testdir(), TEMPLATE);
  t.match(await command('crm resource trace p start'), { stdout: /Trace set\n$/, stderr: /restarts p/ });
});

t.test('trace skips a unit, which it would only restart', async (t) => {
  const { command } = await running(t.testdir(), 'primitive p systemd:web');
  t.match(await command('crm resource trace p start'), {
    code: 0,
    stdout: /^$/,
    stderr: /^WARNING: .*not an OCF agent.*journalctl -u web/,
  });
  t.notMatch((await command('crm configure show p')).stdout, 'trace_ra');
});

t.test('a refused change has no side effects', async (t) => {
  const { command } = await running(t.testdir(), SHARED);
  for (const line of ['crm -F configure delete p', 'pcs resource delete p --force']) {
    const { code, stderr } = await command(line);
    t.equal(code, 1, stderr);
    t.notMatch(stderr, /side effect/);
  }
});

t.test('the rename of a remote node says that its port changes', async (t) => {
  const given = 'primitive far ocf:pacemaker:remote; primitive f stonith:x params pcmk_host_list=far';
  const { stdout } = await (await running(t.testdir(), given)).command('crm -F configure rename far edge');
  t.match(stdout, /f now fences the port edge; to keep the old one, add edge:far/);
});

t.test("pcs refuses the interval of a template's monitor for another role", async (t) => {
  const { command } = await running(t.testdir(), TEMPLATE.replace(';', ' op monitor interval=60;'));
  t.match(await command('pcs resource op add p monitor interval=10 role=Promoted'), {
    code: 1,
    stderr: /already specified for another role/,
  });
  const both = 'pcs resource update p op monitor interval=10 role=Promoted op monitor interval=11 --force';
  t.match(await command(both), { code: 0 }, 'unless the command replaces that monitor too');
});

t.test('trace succeeds if ACLs hide the status', async (t) => {
  const directory = t.testdir();
  const given = 'property enable-acl=true; role r write xpath:/cib/configuration; acl_target u r';
  const { saved } = await running(directory, given);
  writeFileSync(`${directory}/acl.xml`, saved());
  const env = { HOME: directory, CIB_file: `${directory}/acl.xml`, CIB_user: 'u' };
  t.match(await runCommandLine('crm resource trace a start', { env }), { code: 0, stdout: /Trace set/ });
});

t.test('pcs cannot regroup an unfinished copy', async (t) => {
  const { command } = await running(t.testdir(), 'group g a b; copy g h');
  for (const line of ['ungroup h', 'group remove h h-a', 'group add h c', 'group add g h-a'])
    t.match(await command(`pcs resource ${line}`), { code: 1, stderr: /h is an unfinished copy/ }, line);
});
