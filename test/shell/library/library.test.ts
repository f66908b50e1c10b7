import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { DOMParser } from '@xmldom/xmldom';
import t, { type Test } from 'tap';
import { snapshotElement } from '../../../cib/document/snapshot.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { check, type ErrorCode, format, open } from '../../../shell/library/index.js';
import { bench, SMALL } from '../harness.js';

const AGENT = `#!/bin/sh
echo '<resource-agent name="App"><version>1</version><parameters>
<parameter name="text"><content type="string"/></parameter><parameter name="password"><content type="string"/></parameter>
</parameters><actions/></resource-agent>'`;

async function setUp(t: Test) {
  const directory = t.testdir({
    ocf: { 'resource.d': { own: {} } },
    'system.conf': '[core]\nignore_missing_metadata = yes\n',
  });
  writeFileSync(join(directory, 'ocf/resource.d/own/App'), AGENT, { mode: 0o755 });
  const shell = bench(directory, { options: { format: 'json' } });
  await shell.run('configure primitive app ocf:own:App params text=old password=Example42');
  const env = { ...shell.session.env, CIB_file: undefined, PCMK_cib_socket: join(directory, 'none') };
  const crm = async (line: string) => {
    shell.stdout();
    await shell.run(line);
    return JSON.parse(shell.stdout());
  };
  return { ...shell, directory, env, crm, cluster: await open({ file: shell.file, env }) };
}

const elements = (xml: string, name: string) => [
  ...new DOMParser().parseFromString(xml, 'text/xml').getElementsByTagName(name),
];
const valuesIn = (xml: string, name: string) =>
  elements(xml, 'nvpair').flatMap((pair) => (pair.getAttribute('name') === name ? [pair.getAttribute('value')] : []));

t.test("results are crm's JSON", async (t) => {
  const { cluster, crm } = await setUp(t);
  for (const table of ['resources', 'services', 'nodes', 'constraints'] as const)
    t.strictSame(await cluster.get(table), (await crm(`get ${table}`)).result);
  t.strictSame(await cluster.xpath('//primitive'), (await crm('configure xpath show //primitive')).result.matches);
  t.strictSame((await cluster.run(['describe', 'vip'])).result, (await crm('describe vip')).result);
  await t.resolves(cluster.run(['status', 'simple']), 'it has no result, but has not failed');
  const transaction = await cluster.transaction();
  await transaction.set('app.params.text', 'new');
  const { messages, findings, ...plan } = await transaction.plan();
  t.strictSame(plan, (await crm('configure set app.params.text new --dry-run')).result);
});

t.test('a value stays a value', async (t) => {
  const { cluster, saved } = await setUp(t);
  const values = [
    'a b',
    `a"b'c`,
    'x\nprimitive evil Dummy',
    'a\\',
    '# c',
    'a=b',
    `\${V}`,
    "$'a\\n'",
    '<a&>',
    "' or '1'='1",
    '',
  ];
  for (const V of values) {
    const transaction = await cluster.transaction();
    await transaction.set('app.params.text', V);
    await transaction.update(`primitive other ocf:own:App params text=\${V}`, { vars: { V } });
    await transaction.commit();
    await cluster.run(['configure', 'set', 'alpha.attributes.text', V]);
    t.strictSame(valuesIn(saved(), 'text'), [V, V, V], JSON.stringify(V));
    t.equal(elements(saved(), 'primitive').length, 4);
    t.equal((await cluster.xpath('//nvpair[@value=$V]', { vars: { V } })).length, 3);
  }
});

t.test('an error has a code, and changes nothing', async (t) => {
  const { cluster, saved, env, directory } = await setUp(t);
  const before = saved();
  const transaction = await cluster.transaction();
  const unchecked = undefined as never;
  const cases: [ErrorCode, () => Promise<unknown>][] = [
    ['not-found', () => open({ file: join(directory, 'missing.xml'), env })],
    ['not-found', () => open({ shadow: 'missing', env })],
    ['not-found', () => cluster.get('resources', 'missing')],
    ['not-found', () => transaction.delete('*')],
    ['not-found', () => transaction.update('primitive new ocf:own:App\ngroup g new missing')],
    ['not-connected', () => open({ env })],
    ['not-connected', () => open({ env: { ...env, CIB_file: join(directory, 'cib.xml'), CIB_port: '1234' } })],
    ['invalid', () => open({ file: unchecked, env })],
    ['invalid', () => open({ xml: '<cib', env })],
    ['invalid', () => open({ xml: SMALL, shadow: 'a', env })],
    ['invalid', () => cluster.xpath('//a[')],
    ['invalid', () => cluster.xpath('//a[@id=$missing]')],
    ['invalid', () => cluster.run(['cluster', 'status'])],
    ['invalid', () => cluster.run(['configure'])],
    ['invalid', () => transaction.set('app.params.text', unchecked)],
    ['invalid', () => transaction.set('app.params.text', '\u0000')],
    ['refused', () => transaction.apply('')],
    ['invalid', () => transaction.commit({ planId: 'a' } as never)],
    ['invalid', () => transaction.commit({ ifPlan: unchecked })],
    ['invalid', () => format('primitive')],
    ['conflict', () => transaction.commit({ ifPlan: '0123456789ab' })],
  ];
  for (const [code, call] of cases)
    await t.rejects<unknown>(call(), { name: 'MetronomeError', code, changed: false }, String(call));
  t.match(await transaction.commit(), { changed: false });
  await transaction.update('primitive new ocf:own:App params typo=1');
  t.match(await transaction.verify(), { accepted: false });
  for (const call of [() => transaction.plan(), () => transaction.commit()])
    await t.rejects<unknown>(call(), { code: 'invalid', message: /typo/, findings: [{ object: 'new' }] });
  t.equal(saved(), before);
  t.match(await transaction.commit({ force: true }), { changed: true });
  await transaction.update('primitive new ocf:own:App params other=1');
  await t.rejects(transaction.commit(), { code: 'invalid' }, 'force was for one call');
  await cluster.close();
  await t.rejects(transaction.plan(), { code: 'not-connected' });
});

t.test('transactions merge, or conflict', async (t) => {
  const { cluster, saved } = await setUp(t);
  const [a, b, c] = await Promise.all([cluster.transaction(), cluster.transaction(), cluster.transaction()]);
  await Promise.all([
    a.set('app.text', 'a'),
    b.set('app.meta.priority', 5),
    c.set('app.text', 'c'),
    b.unset('app.password'),
  ]);
  await Promise.all([a.commit(), b.commit()]);
  for (const call of [() => c.verify(), () => c.plan(), () => c.commit()])
    await t.rejects<unknown>(call(), { code: 'conflict' });
  t.same(
    ['text', 'priority', 'password'].map((name) => valuesIn(saved(), name)),
    [['a'], ['5'], []],
  );
});

t.test('create replaces nothing', async (t) => {
  const { cluster, saved } = await setUp(t);
  const before = saved();
  const transaction = await cluster.transaction();
  for (const text of [
    'primitive new ocf:own:App\nprimitive app ocf:own:App',
    'group app web',
    'node alpha attributes a=b',
    'property maintenance-mode=true',
    'xml <group id="g"><primitive id="app" class="ocf" provider="own" type="App"/></group>',
  ])
    await t.rejects(transaction.create(text), { code: 'invalid', message: /existing/ }, text);
  await transaction.commit();
  t.equal(saved(), before);
  await transaction.delete('app');
  await transaction.create(`primitive app ocf:own:App params text=\${V}\ngroup g app`, { vars: { V: 'new' } });
  await transaction.commit();
  t.same(valuesIn(saved(), 'text'), ['new']);
});

t.test('only one transaction creates an object, even with equal content', async (t) => {
  const { cluster } = await setUp(t);
  const [a, b, c] = await Promise.all([cluster.transaction(), cluster.transaction(), cluster.transaction()]);
  for (const each of [a, b]) await each.create('primitive new ocf:own:App');
  await c.create('primitive other ocf:own:App');
  await a.commit();
  const refusal = { code: 'conflict', message: /primitive new/, changed: false };
  await t.rejects(b.plan(), refusal);
  await t.rejects(b.commit({ force: true }), refusal);
  await b.verify();
  await t.rejects(b.commit(), refusal, 'also after a rebase has absorbed the edit');
  t.match(await c.commit(), { changed: true });
});

t.test('a transaction reads its own edits, and not later commits', async (t) => {
  const { cluster } = await setUp(t);
  const transaction = await cluster.transaction();
  await cluster.run(['configure', 'set', 'app.text', 'later']);
  t.equal(await transaction.read('app.params.text'), 'old');
  t.equal(await transaction.read('app.meta.priority'), undefined);
  await transaction.set('app.text', 'staged');
  t.equal(await transaction.read('app.text'), 'staged');
  t.match(await transaction.xpath('//nvpair[@name=$N]/@value', { vars: { N: 'text' } }), [{ text: 'staged' }]);
  await transaction.update('property own: count=1');
  for (const path of ['own.count', 'property.count']) t.equal(await transaction.read(path), '1', path);
  await t.rejects(transaction.read('missing.params.text'), { code: 'not-found' });
});

t.test('ifRevision refuses after any other change of the configuration', async (t) => {
  const { cluster, saved } = await setUp(t);
  const [a, b, idle] = await Promise.all([cluster.transaction(), cluster.transaction(), cluster.transaction()]);
  await a.set('app.text', 'a');
  await b.set('app.meta.priority', 5);
  t.match(await a.commit({ ifRevision: a.revision }), { changed: true });
  const before = saved();
  for (const each of [b, idle])
    await t.rejects(each.commit({ ifRevision: each.revision, force: true }), { code: 'conflict', changed: false });
  for (const ifRevision of ['7', 'latest', undefined as never])
    await t.rejects(b.commit({ ifRevision }), { code: 'invalid' });
  t.equal(saved(), before);
  t.match(await b.commit({ ifRevision: (await cluster.transaction()).revision }), { changed: true });
});

t.test('a shadow copy and XML text leave their source alone', async (t) => {
  const { cluster, saved, env, file, directory } = await setUp(t);
  const before = saved();
  await cluster.run(['cib', 'new', 'draft']);
  const copy = await open({ shadow: 'draft', env: { ...env, CIB_file: file } });
  const text = await open({ xml: before, env });
  for (const [handle, value] of [
    [copy, 'first'],
    [copy, 'copy'],
    [text, 'text'],
  ] as const) {
    const transaction = await handle.transaction();
    await transaction.set('app.text', value);
    t.match(await transaction.commit({ ifPlan: (await transaction.plan()).plan_id }), { changed: true });
  }
  t.same(
    [readFileSync(join(directory, 'shadow.draft'), 'utf8'), await text.xml()].map((xml) => valuesIn(xml, 'text')),
    [['copy'], ['text']],
  );
  t.equal(saved(), before);
  await t.rejects(text.run(['cib', 'commit', 'draft']), { code: 'invalid' });
  await cluster.run(['cib', 'commit', 'draft']);
  t.same(valuesIn(saved(), 'text'), ['copy']);
});

t.test('apply deletes only among its selectors, and is idempotent', async (t) => {
  const { cluster, saved } = await setUp(t);
  const transaction = await cluster.transaction();
  for (const [selectors, changed, ids] of [
    [[], true, 'vip web app new'],
    [['a*'], true, 'vip web new'],
    [['a*'], false, 'vip web new'],
  ] as const) {
    await transaction.apply('\uFEFFprimitive new ocf:own:App\r\n', { selectors });
    t.match(await transaction.commit(), { changed });
    t.equal(
      elements(saved(), 'primitive')
        .map((each) => each.getAttribute('id'))
        .join(' '),
      ids,
    );
  }
});

t.test('with selectors, apply removes the last object', async (t) => {
  const { cluster, saved } = await setUp(t);
  const transaction = await cluster.transaction();
  await t.rejects(transaction.apply('# none'), { code: 'refused', message: /selectors/ });
  await transaction.apply('', { selectors: ['a*'] });
  await transaction.commit();
  t.same(
    elements(saved(), 'primitive').map((each) => each.getAttribute('id')),
    ['vip', 'web'],
  );
});

t.test('apply warns that a selector cannot exclude', async (t) => {
  const { cluster, crm, directory } = await setUp(t);
  const text = 'primitive new ocf:own:App';
  writeFileSync(join(directory, 'new.crm'), text);
  const transaction = await cluster.transaction();
  for (const selector of ['!a*', '^app'])
    for (const { messages } of [
      await transaction.apply(text, { selectors: [selector] }),
      await crm(`configure apply ${directory}/new.crm --plan '${selector}'`),
    ])
      t.match(JSON.stringify(messages), `${selector} selects no object`);
});

t.test('run previews a command with dryRun', async (t) => {
  const { cluster, saved } = await setUp(t);
  const before = saved();
  for (const words of [
    ['resource', 'stop', 'app'],
    ['configure', 'set', 'app.text', 'new'],
  ]) {
    const { result, changed } = await cluster.run(words, { dryRun: true });
    t.strictSame(result, (await cluster.run([...words, '--dry-run'])).result);
    t.match({ result, changed }, { result: { changes: [{ id: 'app' }] }, changed: false });
  }
  await t.rejects(cluster.run(['resource', 'stop', 'app'], { dryRun: undefined as never }), { code: 'invalid' });
  t.equal(saved(), before);
});

t.test("keepOperations keeps an operator's stop, unless the transaction has ended it", async (t) => {
  const { cluster, saved, run } = await setUp(t);
  await run('resource stop app', 'resource stop web');
  const transaction = await cluster.transaction();
  await transaction.unset('web.meta.target-role');
  await transaction.apply('primitive app ocf:own:App', { selectors: [], keepOperations: true });
  await transaction.commit();
  t.same(saved().match(/\w+(?=-meta_attributes-target-role)/g), ['app']);
});

t.test('an audit that finds an outage throws its summary and its result', async (t) => {
  const { env } = await setUp(t);
  const online = '<node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member"/>';
  const xml = SMALL.replace('<status/>', `<status>${online}</status>`).replace('<cib ', '<cib have-quorum="1" ');
  await t.rejects((await open({ xml, env })).run(['audit', 'nodes']), {
    code: 'failed',
    message: /failures? simulated: .*lasting outage/,
    result: [{ down: ['vip', 'web'] }],
  });
});

t.test('ACLs apply', async (t) => {
  const { run, file, env, saved } = await setUp(t);
  await run(
    'configure role reader read cib',
    'configure acl_target nobody reader',
    'configure property enable-acl=true',
  );
  for (const source of [{ file }, { xml: saved() }]) {
    const transaction = await (await open({ ...source, env: { ...env, CIB_user: 'nobody' } })).transaction();
    await transaction.set('app.text', 'new');
    await t.rejects(transaction.commit(), { code: 'denied' });
  }
});

t.test('a handle with CIB_user refuses what the ACLs do not cover', async (t) => {
  const { env, file } = await setUp(t);
  const cluster = await open({ file, env: { ...env, CIB_user: 'nobody' } });
  for (const line of ['resource secret app show password', 'node fence a --force', 'cib export a b', 'history events'])
    await t.rejects(cluster.run(line.split(' ')), { code: 'denied', message: /CIB_user cannot limit/ }, line);
});

t.test('only xml() shows a password', async (t) => {
  const { cluster } = await setUp(t);
  const transaction = await cluster.transaction();
  await transaction.set('app.password', 'Example43');
  const broken = transaction.update(`primitive a ocf:own:App params password=\${P} op`, { vars: { P: 'Example44' } });
  const results = [
    await broken.catch((error) => error),
    transaction,
    await transaction.plan(),
    await transaction.read('app.password'),
    await transaction.xpath('/cib'),
    await cluster.xpath('/cib'),
  ];
  t.notMatch(inspect(results, { depth: 9 }), /Example4/);
  t.match(await cluster.xml(), /Example42/);
});

t.test('check and format work on text', async (t) => {
  t.match(
    await check(`property fencing-enabled=\${ON}\ngroup g missing\n`, { vars: { ON: false } }).then((all) =>
      all.filter(({ severity }) => severity === 'error'),
    ),
    [{ line: 2, column: 9 }],
  );
  t.equal(await format(`group   g  \${A} b`), `group g \${A} b\n`);
});

t.test('a file, a shadow copy and XML text do not act on hosts', async (t) => {
  const { cluster, env, file, saved } = await setUp(t);
  await cluster.run(['cib', 'new', 'draft']);
  for (const source of [{ file }, { shadow: 'draft' }, { xml: saved() }]) {
    const handle = await open({ ...source, env });
    for (const line of [
      'maintenance action app stop',
      'maintenance maintenance action app stop',
      'configure rsctest x',
    ])
      await t.rejects(handle.run(line.split(' '), { force: true }), { code: 'invalid', message: /live cluster/ }, line);
    await t.resolveMatch(handle.run(['resource', 'meta', 'app', 'set', 'priority', '1'], { follow: true }), {
      changed: true,
    });
  }
});

t.test('run refuses a line without a command, and the levels that need a session', async (t) => {
  const { cluster } = await setUp(t);
  for (const line of ['configure configure', 'configure cibstatus quorum false', 'configure template list'])
    await t.rejects(cluster.run(line.split(' ')), { code: 'invalid' }, line);
});

t.test('status fails without a readable CIB', async (t) => {
  const { cluster, run, env, file } = await setUp(t);
  await run('configure property enable-acl=true');
  const { stdout, run: runAs } = bench(join(file, '../ocf'), {
    env: { ...env, CIB_file: file, CIB_user: 'nobody' },
    options: { format: 'json' },
  });
  await runAs('status');
  t.match(JSON.parse(stdout()).status, { code: 1, reason: 'denied' });
  writeFileSync(file, '<cib');
  await t.rejects(cluster.run(['status']), { code: 'invalid' });
  rmSync(file);
  await t.rejects(cluster.run(['status']), { code: 'not-found' });
});

t.test('a newer snapshot at the same path has its own agents', async (t) => {
  const snapshot = join(t.testdir(), 'snapshot.xml');
  for (const name of ['old', 'newer']) {
    const metadata = `<resource-agent name="App"><parameters><parameter name="${name}"/></parameters></resource-agent>`;
    const agents = new Map([['ocf:own:App', metadata]]);
    const element = serialize(snapshotElement({ agents, omitted: [], votes: undefined }));
    writeFileSync(snapshot, SMALL.replace('<status/>', `<status>${element}</status>`));
    const found = await check(`property fencing-enabled=false\nprimitive a ocf:own:App params ${name}=1`, { snapshot });
    t.strictSame(
      found.filter(({ severity }) => severity === 'error'),
      [],
    );
  }
});
