import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import type { SteppedCluster } from '../../harness/stepped-cluster.js';
import { shop } from './cluster.js';

const idOf = async (cluster: SteppedCluster, line: string): Promise<string> =>
  /^Plan id: (\w+)/m.exec((await cluster.run(`crm --dry-run ${line}`)).output)?.[1] ?? '';

t.test('a plan outlasts an unrelated change, but not a further interruption', async (t) => {
  const cluster = shop(t);
  const line = 'configure set db.params.fake 1';
  const id = await idOf(cluster, line);
  await cluster.run('crm -w configure order late Mandatory: db other');
  const before = cluster.configuration;
  for (const options of ['', '--force ']) {
    const refused = await cluster.run(`crm ${options}--if-plan ${id} ${line}`);
    t.match(refused, { status: 1, output: /\+ params fake=1.*Restart +other.*the plan is now \w+, not/s });
  }
  t.equal(cluster.configuration, before);
  await cluster.run('crm -w configure delete late');
  await cluster.run('crm -w resource stop other');
  t.equal((await cluster.run(`crm --if-plan ${id} ${line}`)).status, 0);
  t.match(await cluster.run(`crm --if-plan ${id} ${line}`), { status: 1, output: /Nothing to change/ });
});

t.test('an apply can be repeated with its id, until the cluster differs again', async (t) => {
  const cluster = shop(t);
  const directory = mkdtempSync(join(tmpdir(), 'apply-'));
  t.teardown(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'cluster.crm');
  await cluster.run(`crm configure save ${file}`);
  appendFileSync(file, '\nprimitive wiki ocf:pacemaker:Dummy\n');
  const line = `configure apply ${file} --if-plan ${await idOf(cluster, `configure apply ${file}`)}`;
  t.match(await cluster.run(`crm -w ${line}`), { status: 0, output: /\+ primitive wiki/ });
  for (const options of ['', '--dry-run', '--follow'])
    t.match(await cluster.run(`crm ${options} ${line}`), { status: 0 }, options);
  await cluster.run('crm -w configure set wiki.meta.priority 1');
  for (const options of ['', '--dry-run'])
    t.match(await cluster.run(`crm ${options} ${line}`), { status: 1, output: /the plan is now/ }, options);
});

t.test('the id does not depend on when a lifetime begins', async (t) => {
  const cluster = shop(t);
  const id = await idOf(cluster, 'resource move web n2 1h');
  cluster.seconds.set('stop other', 90);
  await cluster.run('crm -w resource stop other');
  t.equal((await cluster.run(`crm --if-plan ${id} resource move web n2 1h`)).status, 0);
});

t.test('a removal keeps its approval if another change arrives while it stops the resource', async (t) => {
  const cluster = shop(t);
  const id = await idOf(cluster, 'configure delete db');
  const step = async (kind: string) => {
    if (kind === 'sleep') await cluster.run('crm configure set other.meta.priority 1');
  };
  t.match(await cluster.run(`crm --if-plan ${id} configure delete db`, { step }), { status: 0 });
  t.notMatch(cluster.configuration, 'id="db"');
});

t.test('--no-interrupt refuses what maintenance mode defers, and what has no plan', async (t) => {
  const cluster = shop(t);
  for (const line of ['node fence n2', 'cluster stop'])
    t.match(await cluster.run(`crm -F --no-interrupt ${line}`), { status: 1, output: /cannot cover/ }, line);
  for (const line of ['resource restart web', 'node standby n1 reboot'])
    t.match(await cluster.run(`crm --no-interrupt ${line}`), { status: 1, output: /would interrupt/ }, line);
  t.match(await cluster.run('crm --no-interrupt --dry-run resource stop db'), { status: 1, output: /be refused/ });
  t.match(await cluster.run('crm --no-interrupt maintenance on'), { status: 0 });
  const { output } = await cluster.run('crm -o json --no-interrupt configure set db.params.fake 1');
  t.match(JSON.parse(output), {
    plan: { plan_id: /^\w{12}$/, changes: [{ id: 'db' }] },
    status: { code: 1, errors: [/would later interrupt db, web/] },
  });
  cluster.finish();
  t.same(cluster.actions, []);
});

t.test('--rollback-on-failure refuses a change of the status', async (t) => {
  const cluster = shop(t);
  const refused = await cluster.run('crm --rollback-on-failure node standby n1 reboot');
  t.match(refused, { status: 1, output: /nothing was changed/ });
  t.ok(cluster.isIdle);
});

t.test('a safeguard after the command protects it too', async (t) => {
  const cluster = shop(t);
  const before = cluster.configuration;
  for (const line of ['resource stop web --no-interrupt', 'configure delete web --if-plan 1'])
    t.match(await cluster.run(`crm ${line}`), { status: 1, output: /nothing was changed/ }, line);
  t.equal(cluster.configuration, before);
});

t.test('--rollback-on-failure refuses to manage resources again', async (t) => {
  for (const [suspend, resume] of [
    ['resource unmanage web', 'resource manage web'],
    ['node maintenance n1', 'node ready n1'],
    ['configure rsc_defaults is-managed=false', 'configure rsc_defaults is-managed=true'],
  ]) {
    const cluster = shop(t);
    await cluster.run(`crm -w ${suspend}`);
    t.match(await cluster.run(`crm --rollback-on-failure ${resume}`), { status: 1, output: /manage resources again/ });
  }
});

t.test('--no-interrupt holds if a concurrent edit conflicts with the plan of a tool', async (t) => {
  for (let at = 0, requests = 1; at < requests; at++) {
    const cluster = shop(t);
    requests = 0;
    const step = async () => {
      if (requests++ === at) await cluster.run('crm resource meta db set target-role Started');
    };
    await cluster.run('crm --no-interrupt resource meta db set target-role Stopped', { step });
    cluster.finish();
    t.same(cluster.actions, [], `conflict before request ${at}`);
  }
});

t.test('a forced delete of a running node reaches the hosts, unless a safeguard refuses it', async (t) => {
  const cluster = shop(t);
  t.match(await cluster.run('crm node delete n2 --force --no-interrupt'), { status: 1, output: /cannot cover/ });
  t.match(await cluster.run('crm node delete n2 --force --dry-run'), { status: 1, output: /cannot be previewed/ });
  t.match(await cluster.run('crm node delete n2 --force'), { status: 1, output: /Cluster is not active/ });
});

t.test('--wait changes nothing for a user whose ACLs do not let it wait', async (t) => {
  const cluster = shop(t);
  await cluster.run('crm configure role editor write xpath:/cib/configuration');
  await cluster.run('crm configure acl_target joe editor');
  const before = cluster.configuration;
  for (const line of ['resource stop web', 'resource meta web set priority 1'])
    t.match(await cluster.run(`crm -w ${line}`, { user: 'joe' }), { status: 1, output: 'read access to /cib' }, line);
  t.equal(cluster.configuration, before);
});

t.test('the dry run of a restart has the refusal of the ACLs', async (t) => {
  const cluster = shop(t);
  for (const line of ['role reader read cib', 'acl_target ann reader', 'property enable-acl=true'])
    t.match(await cluster.run(`crm configure ${line}`), { status: 0 });
  for (const option of ['', '--dry-run '])
    t.match(await cluster.run(`crm ${option}resource restart web`, { user: 'ann' }), { status: 1, output: /denied/ });
  t.match(await cluster.run('crm --dry-run resource restart web'), { status: 0 });
});
