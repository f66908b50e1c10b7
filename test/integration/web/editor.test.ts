/** The server of the Configuration view, on a CIB file. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import { openCib } from '../../../lib/clients/cib/open.js';
import { applyChange, plan, stage } from '../../../web/change/plan.js';
import { Previews } from '../../../web/change/previews.js';
import { Versions } from '../../../web/change/versions.js';
import { type Author, Editors } from '../../../web/editor/editors.js';
import { STATEMENTS } from '../../../web/editor/language.js';
import type { EditedText, Saved } from '../../../web/editor/messages.js';
import { cibWith } from '../../harness/cib.js';
import { NOW } from '../../harness/histories.js';
import { bench } from '../../shell/harness.js';

const CONFIGURATION = [
  'node n1',
  'node n2',
  'property stonith-enabled=false',
  'primitive db ocf:test:Db params port=5432 password=hunter2-secret url="pg://ann:swordfish9@db/x" op monitor interval=10s',
  'primitive disk ocf:test:Disk op monitor interval=10s',
  'primitive web ocf:test:Web meta priority=1 op monitor interval=10s',
  'group store disk db',
  'order db-first Mandatory: db web',
  'location web-home web 50: n1',
  'role viewer read xpath:/cib',
];
const SECRETS = /hunter2|swordfish/;
const DRAFT = { kind: 'draft', lines: [] } as const;
const planner = { previews: new Previews(), now: () => NOW, mayGrant: true };
const clock = { now: () => NOW, monotonic: () => 0, after: () => () => {} };

async function setUp(t: Test) {
  const directory = t.testdir();
  const shell = bench(directory, { cib: cibWith({}), now: NOW });
  const crm = async (...lines: string[]) => {
    for (const line of ['cd /configure', ...lines, 'commit force']) await shell.run(line);
  };
  await crm(...CONFIGURATION.map((line) => `--force ${line}`));
  const { env } = process;
  process.env = { ...env, CIB_shadow_dir: directory };
  t.teardown(() => {
    process.env = env;
  });
  const file = join(directory, 'cib.xml');
  const connect = async (user?: string) => (await openCib({ CIB_file: file, CIB_user: user }, 'test')) as LiveClient;
  const author = async (changes: Partial<Author> = {}) => ({
    client: await connect(changes.user),
    user: undefined,
    mayGrant: true,
    clock,
    ...changes,
  });
  const editors = new Editors();
  return {
    crm,
    connect,
    author,
    editors,
    hasDraft: () => existsSync(join(directory, 'shadow.web-ui')),
    open: async (id?: string) => ({ id, ...(await editors.open(await author(), id)) }),
    save: async (edited: EditedText, changes = {}) => editors.save(await author(changes), edited),
    stored: () => serialize(parseXml(readFileSync(file, 'utf8')).child('configuration') ?? parseXml('<none/>')),
    async commit() {
      const client = await connect();
      const { digest } = await plan(client, DRAFT, planner);
      await applyChange(client, DRAFT, { digest, force: true }, planner);
      await client.close();
    },
  };
}

function replaced(opened: EditedText, from: string | RegExp, to: string): EditedText {
  const text = opened.text.replace(from, to);
  if (text === opened.text) throw new Error(`the text lacks ${from}: ${text}`);
  return { ...opened, text };
}

const choosing = (asked: Saved, side: string) =>
  Object.fromEntries((asked.kind === 'conflict' ? asked.conflicts : []).map(({ key }) => [key, side]));

t.test('an edit changes only what it names, and masks keep their values', async (t) => {
  const { open, save, commit, stored } = await setUp(t);
  for (const [id, from, to] of [
    [undefined, 5432, 5433],
    ['store', 5433, 5434],
    ['db', 5434, 5435],
  ] as const) {
    const before = stored();
    const opened = await open(id);
    t.notMatch(opened.text, SECRETS);
    t.match(await save(replaced(opened, `port=${from}`, `port=${to}`)), { kind: 'saved' });
    t.equal(stored(), before, 'saving leaves the cluster alone');
    await commit();
    t.equal(stored(), before.replace(`"${from}"`, `"${to}"`));
  }
  await save(replaced(await open('db'), /password="?\*{6}"?/, 'password=new-secret'));
  t.match(await save(replaced(await open('db'), 'primitive db ', 'primitive pg ')), { successor: 'pg' });
  await commit();
  t.match(stored(), /<primitive id="pg".*"new-secret".*swordfish9.*first="pg"/s, 'a rename keeps them too');
});

t.test('a service comes with its members and constraints, and other objects are left alone', async (t) => {
  const { open, save, commit, stored } = await setUp(t);
  const opened = await open('store');
  t.same(opened.text.match(/^\w+ [\w-]+/gm), ['primitive db', 'primitive disk', 'group store', 'order db-first']);
  await save(replaced(opened, /^order .*\n/m, ''));
  await commit();
  t.notMatch(stored(), 'db-first');
  t.match(stored(), /id="web".*id="web-home"/s);
  await t.rejects(open('nosuch'), /nosuch/);
});

t.test('the refusal of an edit outside the text names no option of the shell', async (t) => {
  const { open, save } = await setUp(t);
  const refused = await save(replaced(await open('store'), 'group store disk db', 'group store disk db web'));
  t.match(refused, { kind: 'invalid', errors: [{ text: /web/ }] });
  t.notMatch(JSON.stringify(refused), /crm|--/);
});

t.test('a conflict over a deleted resource names it, and does not spell it out', async (t) => {
  const { open, save, crm } = await setUp(t);
  const edited = replaced(await open('web'), 'priority=1', 'priority=9');
  await crm('delete web');
  t.match(await save(edited), { kind: 'conflict', conflicts: [{ text: /^primitive web: theirs is deleted$/ }] });
});

t.test('saving keeps what a colleague and the forms have changed since the text was opened', async (t) => {
  const { open, save, commit, stored, crm, connect } = await setUp(t);
  const opened = await open();
  await crm('set db.params.password rotated-secret', 'location later web 10: n2', 'delete web-home');
  await stage(await connect(), { lines: ['resource meta web priority=7'] }, planner);
  t.match(await save(replaced(opened, 'port=5432', 'port=1')), { kind: 'saved' });
  await commit();
  for (const kept of ['value="1"', 'rotated-secret', 'id="later"', 'value="7"']) t.match(stored(), kept);
  t.notMatch(stored(), 'web-home');
});

for (const [prefer, port] of [
  ['mine', 1],
  ['theirs', 2],
] as const) {
  t.test(`a conflict saves nothing until a side is chosen: ${prefer}`, async (t) => {
    const { open, save, commit, stored, crm, hasDraft } = await setUp(t);
    const edited = replaced(replaced(await open(), 'port=5432', 'port=1'), 'priority=1', 'priority=9');
    await crm('set db.params.port 2');
    const asked = await save(edited);
    t.match(asked, { kind: 'conflict', conflicts: [{ text: /port/ }] });
    t.notOk(hasDraft());
    t.match(await save({ ...edited, choices: choosing(asked, prefer) }), { kind: 'saved' });
    await commit();
    t.match(stored(), new RegExp(`name="priority" value="9".*name="port" value="${port}"`, 's'));
  });
}

t.test('a choice does not decide a later conflict', async (t) => {
  const { open, save, crm } = await setUp(t);
  const edited = replaced(await open('db'), 'port=5432', 'port=1 key=mine');
  await crm('set db.params.port 2');
  const choices = choosing(await save(edited), 'mine');
  await crm('set db.params.key theirs');
  t.match(await save({ ...edited, choices }), { conflicts: { length: 1, 0: { text: /key/ } } });
});

t.test('a text that would lose an object is marked and refused', async (t) => {
  const { open, save, crm, editors, author, hasDraft } = await setUp(t);
  await crm('--force primitive lone ocf:test:Web', '--force primitive tagged ocf:test:Web', 'tag apps tagged web');
  for (const [id, from, to, error] of [
    ['web', /primitive web(.*)priority=1/s, 'primitive www$1priority=2', /resource web which doesn't exist/],
    [undefined, /primitive web(.*)priority=1/s, 'primitive www$1priority=2', /resource web which doesn't exist/],
    [undefined, /primitive disk.*\n(\s.*\n)*/, '', /disk/],
    [undefined, /primitive tagged.*\n/, '', /tagged/],
    ['lone', 'primitive lone', 'primitive web', /cannot rename lone to web/],
    ['lone', 'primitive lone', 'primitive store', /store/],
    [undefined, /.*/s, '', /no statements$/],
  ] as const) {
    const edited = replaced(await open(id), from, to);
    t.match(await save(edited), { kind: 'invalid', errors: [{ text: error }] }, `${error}`);
    const { findings } = await editors.marksOf(await author(), edited);
    t.ok(
      findings.some(({ severity }) => severity === 'error'),
      `${error}`,
    );
  }
  t.notOk(hasDraft());
});

t.test('a comment on the last line is kept', async (t) => {
  const { open, save } = await setUp(t);
  await save(replaced(await open('web'), /$/, '# ask Ann first'));
  t.match((await open('web')).text, '# ask Ann first');
});

t.test('a refused text changes nothing', async (t) => {
  const { open, save, hasDraft, author } = await setUp(t);
  const opened = await open();
  const line = opened.text.split('\n').findIndex((each) => each.startsWith('order'));
  t.match(await save(replaced(opened, 'db web', 'db nosuch')), { kind: 'invalid', errors: [{ line, text: /nosuch/ }] });
  t.match(await save({ ...opened, text: '' }), { kind: 'invalid', errors: [{ text: /no statements/ }] });
  const copied = { ...opened, text: `${opened.text}primitive copy ocf:test:Db params password=******\n` };
  t.match(await save(copied), { kind: 'invalid', errors: [{ text: /hidden/ }] });
  await t.rejects(save(replaced(opened, 'read cib', 'write cib'), { mayGrant: false }), { code: 'EACCES' });
  await t.rejects(save(replaced(opened, '5432', '1'), { user: 'ann' }), { code: 'ESTALE' }, "another user's text");
  t.notOk(hasDraft());
  t.match(
    await new Editors(new Versions()).save(await author(), replaced(opened, '5432', '1')),
    { kind: 'saved' },
    'after a restart',
  );
});

t.test('colours, findings, completion and help', async (t) => {
  const { open, editors, author } = await setUp(t);
  const opened = await open('web');
  const language = await editors.languageOf(await author(), opened);
  const { colours, findings } = await editors.marksOf(await author(), {
    ...opened,
    text: 'primitive web ocf:test:Web\ncolocation c inf: web stoer\n',
  });
  t.same(colours[0], [0, 0, 'primitive'.length, 'keyword']);
  t.match(
    findings.filter(({ severity, range }) => severity === 'error' && range.start.line === 1),
    [{ replacement: 'store', range: { start: { character: 22 }, end: { character: 27 } } }],
  );
  const offered = async (text: string) =>
    (await language.suggestionsAt(text, { line: 0, character: text.length })).map(({ label }) => label);
  t.same(await offered('order o Mandatory: web sto'), ['store']);
  t.same(await offered('alert a /'), [], "the server's files are not the user's");
  t.same(await offered('primitive p ocf:../../../../../../bin:'), []);
  t.notMatch(await offered('primitive db ocf:test:Db params password='), SECRETS);
  t.match(await language.helpAt('location l web 1: n1', { line: 0, character: 2 }), /location <id>/);
  for (const wanted of ['primitive', 'node', 'location', 'role', 'acl_target', 'property', 'fencing_topology'])
    t.match(STATEMENTS.find(({ name }) => name === wanted)?.examples[0], wanted);
});

t.test("a service's text adds to the properties that it does not show, and replaces no other object", async (t) => {
  const { open, save, commit, stored, editors, author } = await setUp(t);
  const opened = await open('disk');
  const edited = { ...opened, text: `${opened.text}property batch-limit=5\n` };
  const takeover = { ...edited, text: `${edited.text}primitive web ocf:test:Other\n` };
  const problem = /^primitive web exists outside this text/;
  t.match(await save(takeover), { kind: 'invalid', errors: [{ text: problem }] });
  const marked = (await editors.marksOf(await author(), takeover)).findings.filter(
    ({ severity }) => severity === 'error',
  );
  t.match(marked, [{ message: problem }]);
  const { findings } = await editors.marksOf(await author(), edited);
  t.notMatch(JSON.stringify(findings), /fenc|stonith/i);
  t.same(await save(edited), { kind: 'saved', remarks: [] });
  await commit();
  t.match(stored(), /"stonith-enabled" value="false".*"batch-limit" value="5"/s);
});

t.test('an object with a mask keeps its XML if its text is unchanged', async (t) => {
  const { open, save, commit, stored, connect } = await setUp(t);
  const client = await connect();
  const input =
    parseXml(`<primitive id="vault" class="ocf" provider="test" type="Db"><instance_attributes id="i"><!-- two
    lines --><nvpair id="p" name="passwd" value="hunter2"/></instance_attributes></primitive>`);
  await client.call({ operation: 'create', section: 'resources', input });
  await client.close();
  const before = stored();
  await save(replaced(await open(), 'port=5432', 'port=1'));
  await commit();
  t.equal(stored(), before.replace('"5432"', '"1"'));
});

t.test("a colleague's open editor does not push out a text", async (t) => {
  const { open, save, crm, editors, author } = await setUp(t);
  const edited = replaced(await open(), 'port=5432', 'port=1');
  for (let limit = 1; limit <= 70; limit++) {
    await crm(`property batch-limit=${limit}`);
    await editors.open(await author({ user: 'ann' }), undefined);
  }
  t.match(await save(edited), { kind: 'saved' });
});

t.test("a saved text keeps the findings that the draft's commit would report", async (t) => {
  const { open, save, commit, editors, author, crm } = await setUp(t);
  const found = async (edited: EditedText, pattern: RegExp) =>
    (await editors.marksOf(await author(), edited)).findings
      .filter(({ message }) => pattern.test(message))
      .map(({ severity, range }) => [severity, edited.text.split('\n')[range.start.line]?.split(' ', 2).join(' ')]);
  const edited = replaced(await open(), /$/, 'role r2 write meta:store:target-role read cib\n');
  const error = [['error', 'role r2']];
  t.same(await found(edited, /r2/), error);
  await save(edited);
  const saved = await open();
  t.same(await found(saved, /r2/), error);
  t.same(await found(replaced(saved, 'role r2', 'role r2 read type:node'), /r2/), error, 'once after an edit');
  t.same(await found(replaced(saved, /$/, 'nonsense\n'), /r2/), error, 'beside a syntax error');
  t.same(await found(replaced(saved, 'write meta:store:target-role', ''), /r2/), [], 'until it is corrected');
  await commit();
  t.same(await found(await open(), /r2/), [], 'or committed');

  await save(replaced(await open(), /$/, 'primitive db2 ocf:test:Db params password=hunter2-other\n'));
  t.same(await found(await open(), /hunter2|hidden|mask|\*{6}/), [], 'a new password is neither shown nor a problem');

  await crm('--force primitive power stonith:fence_x', 'property stonith-enabled=true');
  await save(replaced(await open(), /^primitive power.*\n(\s.*\n)*/m, ''));
  for (const id of [undefined, 'web']) t.match(await found(await open(id), /fenc|stonith/i), [['error']]);
});

t.test('an error in the text does not bring back a finding that the text has corrected', async (t) => {
  const { open, save, editors, author } = await setUp(t);
  await save(replaced(await open(), /$/, 'role r2 write meta:store:target-role read cib\n'));
  const corrected = replaced(await open(), 'write meta:store:target-role', '');
  const { findings } = await editors.marksOf(await author(), replaced(corrected, /$/, 'nonsense\n'));
  t.notMatch(JSON.stringify(findings), /r2/);
});

t.test('a changed id is checked as the rename that saving makes of it', async (t) => {
  const { open, save, editors, author, crm } = await setUp(t);
  await crm('colocation together inf: web store');
  const messages = async (edited: EditedText, id: string) =>
    (await editors.marksOf(await author(), edited)).findings.map(({ message }) => message.replaceAll(id, 'ID')).sort();
  for (const hasDraft of [false, true]) {
    if (hasDraft) await save(replaced(await open(), 'priority=1', 'priority=2'));
    for (const [kind, id] of [
      ['primitive', 'db'],
      ['primitive', 'web'],
      ['group', 'store'],
    ] as const)
      for (const opened of [await open(), await open(id)]) {
        const before = await messages(opened, id);
        const after = await messages(replaced(opened, `${kind} ${id}`, `${kind} fresh`), 'fresh');
        const added = after.filter((message) => !before.includes(message.replaceAll(id, 'ID')));
        // The commit checks the agent of a renamed primitive too, and these are not installed.
        t.same(
          added.filter((message) => !message.endsWith('no such resource agent')),
          [],
          `${id} in the text of ${opened.id ?? 'all'}`,
        );
      }
  }
});

t.test('a broken statement does not hide a rename', async (t) => {
  const { open, editors, author } = await setUp(t);
  const edited = replaced(replaced(await open(), 'primitive db', 'primitive pg'), '50: n1', '50 n1');
  t.notMatch(JSON.stringify((await editors.marksOf(await author(), edited)).findings), /is hidden/);
});

t.test('a statement that names a resource which ACLs hide has an error exactly if saving refuses it', async (t) => {
  const { crm, author, editors, save } = await setUp(t);
  await crm(
    '--force rsc_template base ocf:test:Web',
    '--force primitive shop @base meta priority=3',
    '--force rsc_template plain ocf:test:Web',
    '--force primitive blog @plain',
    'role operator write xpath:/cib deny ref:store deny ref:base',
    'acl_target ann operator',
    'property enable-acl=true',
  );
  const ann = { user: 'ann' };
  const opened = await editors.open(await author(ann), undefined);
  const cases = [
    [opened, true],
    [replaced(opened, 'Mandatory: db', 'Optional: db'), false],
    [replaced(opened, 'web-home web', 'web-home db'), false],
    [replaced(opened, 'order db-first', '# why\norder db-first'), false],
    [replaced(opened, /rsc_template plain.*/, ''), false],
    [replaced(opened, 'priority=1', 'priority=2'), true],
    [replaced(opened, 'Mandatory: db web', 'Mandatory: db \\\n  web'), true],
    [replaced(opened, 'priority=3', 'priority=4'), true],
  ] as const;
  for (const [edited, isValid] of cases) {
    const { findings } = await editors.marksOf(await author(ann), edited);
    const errors = findings.filter(({ severity }) => severity === 'error').map(({ message }) => message);
    t.equal(errors.length === 0, isValid, errors.join('; '));
    t.equal((await save(edited, ann)).kind, isValid ? 'saved' : 'invalid');
  }
});
