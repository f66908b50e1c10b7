/** Previews of a shadow copy and of single commands on a live CIB. The oracle is the commit that follows. */

import assert from 'node:assert';
import { appendFileSync } from 'node:fs';
import t from 'tap';
import { cibadmin } from '../../../../../tools/cibadmin/main.js';
import { crmShadow } from '../../../../../tools/crm_shadow/main.js';
import { invoke } from '../../../../harness/invoke.js';
import { bench, SMALL } from '../../../../shell/harness.js';
import { startSite } from './site.js';

const { home, env, crm, copy, refused } = await startSite(t);
const whole = async () => (await invoke(cibadmin, ['--query'], { env })).stdout;

const DONE = 'call-id="2" rc-code="0" op-status="0" interval="0" crm_feature_set="3.19.0"';
const KEY = '2:1:0:00000000-0000-0000-0000-000000000000';
const WEB = `<lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy"><lrm_rsc_op id="web_last_0" operation="start" operation_key="web_start_0" transition-key="${KEY}" transition-magic="0:0;${KEY}" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" ${DONE}/></lrm_resource>`;

async function runWebOn(active: string): Promise<void> {
  const states = ['n1', 'n2'].map(
    (name, at) =>
      `<node_state id="${at + 1}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="${at + 1}"><lrm_resources>${name === active ? WEB : ''}</lrm_resources></lrm></node_state>`,
  );
  const args = ['--replace', '--scope', 'status', '--xml-text', `<status>${states.join('')}</status>`];
  assert.equal((await invoke(cibadmin, args, { env })).code, 0);
}

async function shell(line: string, more: Parameters<typeof bench>[1] = {}) {
  const { run, output, session, result } = bench(home, { now: 1_000_000, ...more, env: { ...env, ...more.env } });
  await run(line);
  await session.close();
  return { status: result().status, output: output() };
}

await crm('configure property stonith-enabled=false no-quorum-policy=ignore');
for (const line of [
  'node 1: n1',
  'node 2: n2',
  'rsc_defaults resource-stickiness=100',
  'primitive web ocf:heartbeat:Dummy',
])
  await crm(`configure ${line}`);
await runWebOn('n1');
await crm('cib new s');
await copy('configure location away web -inf: n2');

t.test('the plan of a copy is for the present status, and changes nothing', async (t) => {
  const diff = '+ location away web -inf: n2\n';
  t.same(await shell('cib plan s', { answers: [] }), {
    status: 2,
    output: `${diff}Nothing will be started, stopped or moved.\nWARNING: new single point of failure: if n1 fails, web would not be recovered\nPlan id: cbbb9cd4d566 (for \`crm --if-plan\`)\n`,
  });
  t.notMatch(await copy('status'), /WARNING/);
  await runWebOn('n2');
  const before = await whole();
  const move = /\* Move +web from n2 to n1/;
  t.match(await shell('cib plan s'), { status: 2, output: move });
  t.match(await shell('cib commit s --dry-run'), { status: 0, output: move });
  t.match(await copy('configure impact'), move);
  const tool = await invoke(crmShadow, ['--commit', 's', '--merge', '--dry-run'], { env });
  t.match(tool, { code: 2, stdout: /rsc_location id="away"[\s\S]*Move +web from n2 to n1/ });
  for (const line of ['status', 'resource why web', 'configure simulate', 'audit'])
    t.match(
      (await shell(line, { env: { CIB_shadow: 's' } })).output,
      /WARNING: this uses the status in shadow copy 's', not the cluster's/,
      line,
    );
  t.notMatch(await copy('cib diff'), /lrm/);
  t.equal(await whole(), before);
  t.match(await crm('cib commit s'), move);
  t.same(await shell('cib plan s'), { status: 0, output: 'Nothing to change.\n' });
});

t.test('a plan fails if the commit would', async (t) => {
  await copy('configure property batch-limit=3');
  await crm('configure property batch-limit=4');
  t.match(await shell('cib plan s'), { status: 1, output: /conflicts with the cluster/ });
  t.equal((await invoke(crmShadow, ['--commit', 's', '--merge', '--dry-run'], { env })).code, 1);
  t.match(await shell('cib plan s mine'), { status: 2, output: /\+ batch-limit=3/ });
  await crm('cib reset s');
  await shell('configure property stonith-enabled=true', { env: { CIB_shadow: 's' }, options: { force: true } });
  t.match(await shell('cib plan s'), { status: 1, output: /verification failed[\s\S]*\+ stonith-enabled=true/ });
  t.equal((await shell('cib plan s force')).status, 2);
  await refused('cib commit s');
});

t.test('a dry run of a command reaches no daemon', async (t) => {
  const before = await whole();
  for (const [line, printed] of [
    ['resource stop web', /\+ meta target-role=Stopped[\s\S]*Stop +web on n2/],
    ['configure delete web', /web is running on n2[\s\S]*- primitive web/],
    ['node standby n1 reboot', /\+ transient attribute of n1: standby=on/],
    ['resource refresh web', /probed again.*\nNothing to change/],
    ['node status-attr n1 set api_password hidden', /api_password=\*{6}\n/],
    ['cluster health --local -f', /cannot be previewed/],
    ['cib undo', /expected a revision/],
    [`cib undo 0.${/ epoch="(\d+)"/.exec(before)?.[1]}.0`, /- batch-limit=4/],
    ['resource restart web', /Plan id/],
    ['cluster stop', /already stopped/],
    ['cluster enable', /cannot be previewed/],
  ] as const)
    t.match((await shell(line, { options: { dryRun: true } })).output, printed, line);
  const { output } = await shell('resource stop web', { options: { dryRun: true, format: 'json' } });
  t.match(JSON.parse(output.slice(output.indexOf('{'))).result, {
    changes: [{ id: 'web' }],
    impact: { interrupts: true },
  });
  t.equal(await whole(), before);
});

t.test('a script does not commit edits that it only previewed', async (t) => {
  const before = await whole();
  const { run, session, output } = bench(home, { env });
  t.ok(await run('configure', 'set web.priority 7', 'commit --dry-run', 'quit'));
  await session.close();
  t.match(output(), /\+ meta priority=7[\s\S]*not committed, because `commit` was a dry run/);
  t.equal(await whole(), before);
});

t.test('nor edits that it only planned', async (t) => {
  const before = await whole();
  const { run, session, output } = bench(home, { env });
  t.ok(await run('configure', 'set web.priority 7', 'plan', 'quit'));
  await session.close();
  t.match(output(), /\+ meta priority=7[\s\S]*not committed, because `commit` did not follow `plan`/);
  t.equal(await whole(), before);
});

t.test('a dry run fails without the right to change the status', async (t) => {
  const acls =
    '<acls><acl_role id="r"><acl_permission id="p" kind="read" xpath="/cib"/></acl_role><acl_target id="nobody"><role id="r"/></acl_target></acls>';
  const cib = SMALL.replace('</configuration>', `${acls}</configuration>`).replace(
    'stonith-enabled" value="false"',
    'enable-acl" value="true"',
  );
  const { run, output } = bench(t.testdir(), { cib, env: { CIB_user: 'nobody' } });
  t.notOk(await run('node standby alpha reboot --dry-run'));
  t.match(output(), /would be refused: Permission denied/);
});

t.test('--no cancels if only the input is a terminal', async (t) => {
  await crm('cib reset s');
  await copy('resource stop web');
  const { run, session } = bench(home, { env, now: 1_000_000, options: { no: true } });
  Object.assign(session.console, { isTyped: true });
  t.notOk(await run('cib commit s'));
  await session.close();
  t.notMatch(await whole(), /Stopped/);
});

t.test('crm_shadow advises a merge', async (t) => {
  t.match(await invoke(crmShadow, ['--commit', 's'], { env }), { code: 64, stderr: /use --merge/ });
});

t.test('configure plan shows the staged edits, and keeps them', async (t) => {
  const before = await whole();
  const { run, session, output, result } = bench(home, { env, now: 1_000_000 });
  t.ok(await run('configure', 'plan'));
  t.same([result().status, output()], [0, 'Nothing to change.\n']);
  for (const line of ['plan', 'cib plan']) {
    t.ok(await run('set web.meta.target-role Stopped', line));
    t.equal(result().status, 2);
    t.match(output(), /\+ meta target-role=Stopped[\s\S]*Stop +web on n2/);
  }
  t.notOk(await run('property stonith-enabled=true', 'plan'));
  t.match(output(), /verification failed/);
  t.ok(await run('impact'));
  t.match(output(), /WARNING: verification would fail/);
  t.ok(session.openWorkspace?.isChanged);
  await session.close();
  t.equal(await whole(), before);
});

t.test('during a trial, a preview has the refusal and the warning of its command', async (t) => {
  await crm('cib reset s');
  await copy('configure property batch-limit=8');
  await crm('cib commit s confirm 5');
  await copy('configure property migration-limit=2');
  const pending = /another change is awaiting confirmation/;
  for (const line of ['cib commit s confirm 5', 'cib restore 0.3.0 confirm 5']) {
    t.match(await shell(`${line} --dry-run`), { status: 1, output: pending }, line);
    t.match(await refused(line), pending);
  }
  const warningOf = async (line: string) => /WARNING: .*/.exec((await shell(line)).output)?.[0];
  const previewed = await warningOf('configure property batch-limit=9 --dry-run');
  t.ok(previewed);
  t.equal(previewed, await warningOf('configure property batch-limit=9'));
});

t.test('a user who cannot read the name of the schema gets no message about it', async (t) => {
  for (const line of [
    'role own write ref:web read xpath:/cib/status',
    'acl_target nobody own',
    'property enable-acl=true',
  ])
    await crm(`configure ${line}`);
  const asOwner = (line: string) => shell(line, { env: { CIB_user: 'nobody' } });
  t.match(await asOwner('resource stop web --dry-run'), { status: 0, output: /target-role=Stopped/ });
  t.same(await asOwner('resource stop web'), { status: 0, output: '' });
});

t.test("a reader's plan of files reports the drift, and that the reader could not apply them", async (t) => {
  for (const line of ['role all read cib', 'acl_target daemon all', `save ${home}/all.crm`, 'set web.priority 3'])
    await crm(`configure ${line}`);
  t.match(await shell(`configure apply ${home}/all.crm --plan`, { env: { CIB_user: 'daemon' } }), {
    status: 2,
    output: /WARNING: this user's `apply` would be refused: Permission denied/,
  });
});

t.test("a reader's plan of invalid files is refused for their errors, as the commit is", async (t) => {
  appendFileSync(`${home}/all.crm`, 'order loop Mandatory: web db\norder back Mandatory: db web\nprimitive db Dummy\n');
  for (const option of ['', '--plan']) {
    const result = await shell(`configure apply ${home}/all.crm ${option}`, { env: { CIB_user: 'daemon' } });
    t.match(result, { status: 1, output: /ERROR: ordering cycle/ });
    t.notMatch(result.output, /Permission denied/);
  }
});
