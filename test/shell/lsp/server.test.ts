// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the variables of crm syntax
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PassThrough } from 'node:stream';
import { pathToFileURL } from 'node:url';
import t, { type Test } from 'tap';
import type { Position, Range, TextEdit } from 'vscode-languageserver';
import { serve } from '../../../shell/lsp/server.js';
import { fc } from '../../harness/property.js';
import { scaled } from '../../harness/scale.js';
import { bench } from '../harness.js';
import { withAgent } from '../source/fixtures.js';
import { Client } from './client.js';

const NO_FENCING = 'property stonith-enabled=false\n';

async function start(t: Test, files: Record<string, string> = { 'z.crm': NO_FENCING }, paths: string[] = []) {
  const directory = t.testdir();
  const pathOf = (name: string): string => join(directory, name);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(pathOf(name)), { recursive: true });
    writeFileSync(pathOf(name), text);
  }
  const variableFiles = Object.keys(files)
    .filter((name) => name.endsWith('.env'))
    .map(pathOf);
  const { session, output } = withAgent(directory, { env: { CIB_file: '', HOME: pathOf('home') } });
  const input = new PassThrough();
  const replies = new PassThrough();
  const ended = serve(session, input, replies, { paths: paths.map(pathOf), variableFiles });
  const client = new Client(input, replies);
  await client.request('initialize', { processId: null, rootUri: pathToFileURL(directory).href, capabilities: {} });
  t.teardown(() => void input.end());
  const uriOf = (name: string): string => pathToFileURL(join(directory, name)).href;
  /** Opens a.crm, and sends a request at the position of the ‸ in it. */
  const ask = async (method: string, marked: string, params: object = {}) => {
    const before = marked.split('‸')[0]?.split('\n') ?? [];
    const position = { line: before.length - 1, character: before.at(-1)?.length };
    const uri = uriOf('a.crm');
    await client.open(uri, marked.replace('‸', ''));
    const range = { start: position, end: position };
    return client.request(`textDocument/${method}`, { textDocument: { uri }, position, range, ...params });
  };
  return { client, directory, uriOf, ask, ended, output };
}

const offsetIn = (text: string, { line, character }: Position): number =>
  text
    .split('\n')
    .slice(0, line)
    .reduce((sum, each) => sum + each.length + 1, character);
const textAt = (text: string, { start, end }: Range): string => text.slice(offsetIn(text, start), offsetIn(text, end));
const edited = (text: string, edits: readonly TextEdit[] = []): string =>
  edits.reduceRight(
    (result, { range, newText }) =>
      result.slice(0, offsetIn(text, range.start)) + newText + result.slice(offsetIn(text, range.end)),
    text,
  );

t.test('diagnostics follow the buffer, also in the other files of its directory', async (t) => {
  const { client, uriOf } = await start(t, { 'a.crm': 'saved', 'z.crm': `${NO_FENCING}group g web` });
  const text = '\ufeffprimitive\twbe\u00a0Web description="😀" \\\r\n\tparams stat=1\r\n';
  const [found, ...others] = await client.open(uriOf('a.crm'), text);
  t.same([textAt(text, found.range), found.severity, others], ['stat', 1, []]);
  t.match(await client.diagnostics(uriOf('z.crm')), [{ message: /missing object web/ }]);
  t.same(await client.change(uriOf('a.crm'), 'primitive web Web'), []);
  t.same(await client.diagnostics(uriOf('z.crm')), []);
  t.match(await client.open(uriOf('f.test'), 'scenario a\nfial n1'), [{ range: { start: { line: 1 } } }]);
  t.match(await client.open('untitled:1', 'group g web'), [{ message: /missing object web/ }]);
});

t.test('completion', async (t) => {
  const { ask } = await start(t, { 'z.crm': `${NO_FENCING}primitive other Web` });
  for (const [marked, ...results] of [
    ['co‸', 'colocation'],
    ['# c‸'],
    ['delete ‸'],
    ['primitive a ocf:heartbeat:‸', 'primitive a ocf:heartbeat:Web'],
    ['primitive a Web \\\r\n  params st‸ port=1', 'primitive a Web \\\r\n  params state= port=1'],
    ['primitive a Web meta target-role=Sto‸', 'primitive a Web meta target-role=Stopped'],
    ['primitive a Web\n\norder o Mandatory: a ot‸', 'primitive a Web\n\norder o Mandatory: a other'],
    ['primitive a Web\ngroup g a ot‸', 'primitive a Web\ngroup g a other'],
    ['primitive a Web meta target-role="Sto‸"', 'primitive a Web meta target-role="Stopped"'],
    ['primitive a Web meta target-role="Sto‸ a="b"', 'primitive a Web meta target-role="Stopped" a="b"'],
    ["primitive a Web meta 'target-role=Sto‸'", "primitive a Web meta 'target-role=Stopped'"],
    ['clone c ‸\ngroup g other', 'clone c g\ngroup g other'],
  ] as const) {
    const { items } = await ask('completion', marked);
    const texts = items.map(({ textEdit }: { textEdit: TextEdit }) => edited(marked.replace('‸', ''), [textEdit]));
    t.same(texts, results, marked);
  }
  t.match((await ask('completion', 'primitive a Web params por‸')).items, [
    { detail: 'Port', documentation: 'The port to listen on.' },
  ]);
});

t.test('hover', async (t) => {
  const { ask } = await start(t);
  for (const [marked, text] of [
    ['prim‸itive a Web', /primitive <.*agent/s],
    ['primitive a W‸eb', /Runs a web server/],
    ['primitive a Web \\\n params po‸rt=1', /The port to listen on/],
    ['primitive a Web meta pri‸ority=1', /resources/i],
    ['primitive a Web description=Shop\ngroup g ‸a', /primitive a\n\nShop/],
  ] as const)
    t.match((await ask('hover', marked))?.contents.value, text, marked);
  t.equal(await ask('hover', 'primitive a Web\n# no‸te'), null);
});

t.test('a quick fix, the outline, formatting and tokens', async (t) => {
  const { ask, uriOf } = await start(t);
  const [fix] = await ask('codeAction', 'primitive a Web params st‸at=1', { context: { diagnostics: [] } });
  t.equal(edited('primitive a Web params stat=1', fix.edit.changes[uriOf('a.crm')]), 'primitive a Web params state=1');
  const text = '# note\nnode 1: n1\nprimitive   a Web \\\n params port=1\ngroup g a\n';
  const symbols: { detail: string; selectionRange: Range; name: string }[] = await ask('documentSymbol', text);
  t.same(
    symbols.map(({ detail, name }) => `${detail} ${name}`),
    ['node n1', 'primitive a', 'group g'],
  );
  t.match(
    edited(text, await ask('formatting', text)),
    /^# note\nnode 1: n1\nprimitive a Web \\\n\s+params port=1\ngroup g a\n$/,
  );
  t.match(await ask('formatting', 'primitive "'), { error: /a.crm:1:11: No closing quotation/ });
  const { data } = await ask('semanticTokens/full', text);
  const tokens: string[] = [];
  for (let at = 0, line = 0, character = 0; at < data.length; at += 5) {
    [line, character] = [line + data[at], (data[at] > 0 ? 0 : character) + data[at + 1]];
    tokens.push(`${text.split('\n')[line]?.substr(character, data[at + 2])}/${'kvpsc'[data[at + 3]]}`);
  }
  t.equal(tokens.join(' '), '# note/c node/k 1/v n1/v primitive/k a/v params/k port/p 1/s group/k g/v a/v');
});

/** @ stands for the name. Every `db` is something else. */
const USES = `node db attributes master-@=1
# db
primitive other Web params state=db description=db meta container=@
monitor @ 10s
group db-group other
clone c @ meta promotable=true
location l1 @ 1: db
location l2 other rule 1: #uname eq db
order o Mandatory: ( @:start \\\r\n other )
tag t @
role r read ref:@ read xpath:"//*[@id='@']"
acl_target db r
xml <rsc_location id="l3" rsc="@" node="db" score="1"/>
${NO_FENCING}`;
const withName = (name: string): string => USES.replace(/@(?!id)/g, name);

t.test('definition, references and rename know what each word means', async (t) => {
  const { ask, uriOf } = await start(t, { 'z.crm': withName('db') });
  const text = 'primitive d‸b Web params state=db';
  const { changes } = await ask('rename', text, { newName: 'store' });
  t.equal(edited(text.replace('‸', ''), changes[uriOf('a.crm')]), 'primitive store Web params state=db');
  t.equal(edited(withName('db'), changes[uriOf('z.crm')]), withName('store'));
  t.equal((await ask('references', text, { context: { includeDeclaration: false } })).length, 10);
  t.match(await ask('definition', 'primitive db Web\nlocation x other‸ 1: db'), [
    { uri: uriOf('z.crm'), range: { start: { line: 2, character: 10 } } },
  ]);
  t.match(await ask('definition', 'primitive db Web\nlocation x other 1: D‸B'), [
    { range: { start: { line: 0, character: 5 } } },
  ]);
  t.equal(await ask('definition', 'primitive db Web params state=d‸b'), null);
  for (const [marked, newName, error] of [
    [text, 'other', /already in use/],
    [text, 'a b', /invalid id/],
    [`${text}\ngroup x db "`, 'new', /syntax error at .*a.crm:2/],
    ['primitive db Web\nlocation x db 1: d‸b', 'new', /name of a node/],
  ] as const)
    t.match(await ask('rename', marked, { newName }), { error }, marked);
});

t.test('a rename reaches the failover tests of the directory', async (t) => {
  const tests = (id: string): string =>
    `# db\nscenario db\n  fail node of ${id}:Promoted\n  fail db\n  ticket grant db\n  expect ${id} \\\n  started on db\n  stop ${id}\n  expect ${id} stopped\n`;
  const { ask, uriOf, client } = await start(t, { 'z.crm': NO_FENCING, 'a.test': tests('db') });
  const text = 'primitive d‸b Web';
  t.same(await client.open(uriOf('b.test'), tests('db')), []);
  const { changes } = await ask('rename', text, { newName: 'store' });
  for (const name of ['a.test', 'b.test']) t.equal(edited(tests('db'), changes[uriOf(name)]), tests('store'), name);
  t.equal((await ask('references', text, { context: { includeDeclaration: false } })).length, 8);
  await client.change(uriOf('b.test'), 'scenario x\nexpcet db stopped\n');
  t.match(await ask('rename', text, { newName: 'store' }), { error: /syntax error at .*b.test:2/ });
});

t.test('in the file of configure edit, the other objects count as defined', async (t) => {
  const { client, directory, uriOf } = await start(t, {});
  mkdirSync(join(directory, 'cluster'));
  const edit = (file: string): void => cpSync(dirname(file), join(directory, 'edited'), { recursive: true });
  const { run, output } = bench(join(directory, 'cluster'), { edit });
  t.ok(
    await run('configure', 'primitive staged Web params password=MadeUp1', 'group g staged', 'edit g web-with-vip'),
    output(),
  );
  const uri = uriOf('edited/edit.crm');
  const text = readFileSync(join(directory, 'edited/edit.crm'), 'utf8');
  t.notMatch(readFileSync(join(directory, 'edited/.edit-context.json'), 'utf8'), 'MadeUp1');
  t.same(await client.open(uri, text), []);
  t.same(await client.change(uri, text.replace('group g', 'group h')), []);
  t.match(await client.change(uri, text.replace('web vip', 'web vpi')), [{ message: /did you mean vip/ }]);
});

t.test('no input ends the server or makes it fail', async (t) => {
  const { client, uriOf, ask, ended, output } = await start(t);
  for (const body of ['{', 'null', '[]', '{"jsonrpc":"2.0","method":"textDocument/didOpen"}']) client.write(body);
  t.match(await client.request('textDocument/hover', {}), { error: /./ });
  t.match(await client.open(uriOf('a.crm'), '\n'.repeat(500_002)), [{ message: /lines/ }]);
  const whole = `primitive db Web\n${withName('db')}`;
  const garbage = fc.constantFrom('', '"', '\\', '\\\n', '\r', '\0', '\ud800', '<', ' ( ', '\n');
  const methods = ['completion', 'hover', 'definition', 'documentSymbol', 'semanticTokens/full'];
  const place = fc.noBias(fc.nat(whole.length));
  await fc.assert(
    fc.asyncProperty(place, fc.nat(40), garbage, fc.constantFrom(...methods), async (at, length, text, method) => {
      const result = await ask(method, `${whole.slice(0, at)}${text}‸${whole.slice(at + length)}`);
      if (result?.error) throw new Error(result.error);
    }),
    { numRuns: scaled(60) },
  );
  t.equal(output(), '');
  await client.request('shutdown');
  client.notify('exit');
  t.equal(await ended, true);
});

const DB = 'primitive db Web\n';
const USER = 'clone c db\n';

for (const [title, files, renamed, paths = []] of [
  ['a subdirectory', { 'a.crm': DB + NO_FENCING, 'apps/web/b.crm': USER }, ['a.crm', 'apps/web/b.crm']],
  ['a parent', { 'x/a.crm': DB, 'y/b.crm': USER, 'c.crm': NO_FENCING }, ['x/a.crm', 'y/b.crm']],
  ['siblings', { 'x/a.crm': DB + NO_FENCING, 'y/b.crm': USER }, ['x/a.crm']],
  ['named siblings', { 'x/a.crm': DB, 'y/b.crm': USER + NO_FENCING }, ['x/a.crm', 'y/b.crm'], ['x', 'y']],
  [
    'two clusters below a stray file',
    { 'x/a.crm': DB + NO_FENCING, 'x/w/b.crm': USER, 'y/a.crm': DB, 'y/w/b.crm': USER, 'c.crm': 'bad' },
    ['x/a.crm', 'x/w/b.crm'],
  ],
  ['the home directory', { 'home/x/a.crm': DB + NO_FENCING, 'home/b.crm': USER }, ['home/x/a.crm']],
  ['a copy', { 'a.crm': DB + NO_FENCING, 'old/a.crm': DB + NO_FENCING + USER }, ['a.crm']],
  ['another repository', { 'a.crm': DB + NO_FENCING, 'x/.git': '', 'x/b.crm': USER }, ['a.crm']],
  ['a base of two clusters', { 'a.crm': DB + NO_FENCING, 'x/b.crm': USER, 'y/b.crm': USER }, /x\/b.crm:1 names it too/],
] as [string, Record<string, string>, string[] | RegExp, string[]?][]) {
  t.test(`the extent of a configuration: ${title}`, async (t) => {
    const { client, uriOf } = await start(t, files, paths);
    const [name = '', text = ''] = Object.entries(files)[0] ?? [];
    t.same(await client.open(uriOf(name), text), []);
    const place = { textDocument: { uri: uriOf(name) }, position: { line: 0, character: 11 } };
    const { changes, error } = await client.request('textDocument/rename', { ...place, newName: 'pg' });
    if (renamed instanceof RegExp) t.match(error, renamed);
    else t.same(Object.keys(changes).sort(), renamed.map(uriOf));
  });
}

t.test('a rename follows generated ids, and keeps variables', async (t) => {
  const { ask, uriOf } = await start(t, { 'z.crm': NO_FENCING, 'v.env': 'db=b\nN=db\nS=10' });
  for (const template of [
    'primitive ‸% Web params state=1\nprimitive b Web params $id-ref=%-instance_attributes',
    'primitive ‸% Web params state=1\nprimitive b Web params @%-instance_attributes-state',
    'group ‸% db-a\nprimitive db-a Web params state=1\nprimitive b Web params $id-ref=db-a-instance_attributes',
    'primitive ‸% Web params state=${N}\nprimitive b Web\ncolocation c ${S}: ( % ${db} )',
  ]) {
    const text = template.replaceAll('%', 'db');
    const { changes } = await ask('rename', text, { newName: 'pg' });
    t.equal(edited(text.replace('‸', ''), changes[uriOf('a.crm')]), template.replace('‸', '').replaceAll('%', 'pg'));
  }
  for (const text of ['primitive ‸db Web\nclone c ${N}', 'primitive ${N}-a Web\nclone c ‸db-a'])
    t.match(await ask('rename', text, { newName: 'pg' }), { error: /through a variable/ });
  t.equal(await ask('rename', 'primitive ${‸N} Web', { newName: 'pg' }), null);
});

t.test('variables follow their file', async (t) => {
  const { client, ask, uriOf, directory } = await start(t, { 'z.crm': NO_FENCING, 'v.env': 'NAME=stat' });
  t.same(await ask('codeAction', 'primitive a Web params ‸${NAME}=1'), []);
  const { items } = await ask('completion', 'primitive ${N‸} Web');
  t.equal(edited('primitive ${N} Web', [items[0].textEdit]), 'primitive ${NAME} Web');
  t.match(await client.change(uriOf('a.crm'), 'primitive ${ID} Web'), [{ message: /ID is not defined/ }]);
  writeFileSync(join(directory, 'v.env'), '\nID=a\n', { flag: 'a' });
  // The watcher does not keep the process alive.
  const timer = setInterval(() => {}, 1000);
  t.teardown(() => clearInterval(timer));
  t.same(await client.diagnostics(uriOf('a.crm')), []);
  writeFileSync(join(directory, 'v.env'), 'bad', { flag: 'a' });
  t.match(await client.diagnostics(uriOf('a.crm')), [{ message: /v.env:3: invalid line/ }]);
});

t.test('findings follow another file that changes on disk', async (t) => {
  const { client, directory, uriOf } = await start(t);
  t.match(await client.open(uriOf('a.crm'), 'group all db'), [{ code: 'reference-missing' }]);
  writeFileSync(join(directory, 'b.crm'), 'primitive db Web');
  client.notify('workspace/didChangeWatchedFiles', { changes: [{ uri: uriOf('b.crm'), type: 1 }] });
  t.same(await client.diagnostics(uriOf('a.crm')), []);
});
