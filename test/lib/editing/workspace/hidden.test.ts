import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { bench } from '../../../shell/harness.js';

const on = (node: string, pair: string): string => `params rule #uname eq ${node} ${pair}`;
const primitive = (...sets: string[]): string => `primitive d Dummy ${sets.join(' ')}`;
const alertXml = (...numbers: number[]): string =>
  `xml <alert id="al" path="/bin/true">${numbers.map((n) => `<recipient id="r${n}" value="db://u:S${n}@a"/>`).join('')}</alert>`;

const swapped = (head: string, a: string, b: string): [string, string] => [`${head} ${a} ${b}`, `${head} ${b} ${a}`];

/** The edited text is loaded with masks for its secrets (S1, S2), and must get exactly those back. */
const CASES: Record<string, [stored: string, edited?: string]> = {
  'a node with the name of a resource': [
    'node 9: d attributes token=S1\nprimitive d Dummy params token=S2',
    'node d attributes token=S1',
  ],
  'a group and its member': ['primitive d Dummy params token=S1\ngroup dg d params token=S2'],
  'two recipients': ['alert al /bin/true to { a attributes token=S1 } to { b attributes token=S2 }'],
  'reordered recipients with their own ids': [alertXml(1, 2), alertXml(2, 1)],
  'asterisks that are no mask': [
    `# token=S1\n${primitive('params token=S2')}`,
    `# ****** web\n# token=S1\n${primitive('params token=S2 banner="***** x"')}`,
  ],
  'a secret for each node': [primitive(on('a', 'token=S1'), on('b', 'token=S2'))],
  'sets that look the same': [primitive('params o="pass=S1"', 'params o="pass=S2"')],
  'text added right after a mask': [
    primitive('params a="-o password=S1" b="Pwd=S2"'),
    primitive('params a="-o password=S1,ro" b="Pwd=S2;"'),
  ],
  'two URLs with the same user': [primitive('params urls="db://u:S1@a db://u:S2@b"')],
  'a comment with a mask': [primitive('params token=S2'), `# was token=******\n${primitive('params token=S2')}`],
  'an edit beside a lone secret': [primitive('params user=a passwd=S2'), primitive('params 1: user=b passwd=S2')],
  'an edit outside the sets with that name': [
    primitive(on('a', 'token=S1'), on('b', 'token=S2')),
    primitive(on('a', 'token=S1'), on('b', 'token=S2'), 'params port=1 meta priority=1 op monitor interval=9s'),
  ],
  'edited sets whose pairs have explicit ids': [
    primitive('params user=a $x:passwd=S1', 'params user=b $y:passwd=S2'),
    primitive('params user=c $y:passwd=S2', 'params user=d $x:passwd=S1'),
  ],
  'a new secret for one node': [
    primitive(on('a', 'token=S1'), on('b', 'token=S2')),
    primitive(on('a', 'token=new'), on('b', 'token=S2')),
  ],
  'a new secret for one recipient': [
    'alert al /bin/true to db://u:S1@a to db://u:S2@b',
    'alert al /bin/true to db://u:new@a to db://u:S2@b',
  ],
  'further masked names': [primitive(on('a', 'user=S3 passwd=S1'), on('b', 'user=S4 passwd=S2'))],
};

for (const [title, [stored, edited = stored]] of Object.entries(CASES)) {
  t.test(`masks keep their own secrets: ${title}`, async (t) => {
    const directory = t.testdir();
    const { run, output } = bench(directory);
    const file = join(directory, 'text.crm');
    const savedAfter = async (text: string): Promise<string> => {
      writeFileSync(file, text);
      await run(`load update ${file}`, `save ${file}.saved`);
      return readFileSync(`${file}.saved`, 'utf8');
    };
    await run('configure');
    t.match(await savedAfter(stored), /S2/);
    const restored = await savedAfter(edited.replace(/S\d/g, '******'));
    t.notMatch(output(), /is hidden/);
    t.equal(restored, await savedAfter(edited));
  });
}

for (const urls of ['db://u:******@b', 'db://u:******@b db://u:******@a']) {
  t.test(`an edited value with two secrets under one label is refused: ${urls}`, async (t) => {
    const directory = t.testdir({ 'text.crm': primitive(`params urls="${urls}"`) });
    const { run, output } = bench(directory);
    await run('configure', primitive('params urls="db://u:S1@a db://u:S2@b"'));
    await run(`load update ${join(directory, 'text.crm')}`);
    t.match(output(), /a part of urls is hidden/);
  });
}

for (const [stored, edited] of [
  ['o="PASSWORD=S1 TOKEN=S2 run"', 'o="cd x; PASSWORD=****** TOKEN=****** run"'],
  ['o="run --password S1"', 'o="run -p ******"'],
  ['o="run --password S1 --token S2"', 'o="run -p ****** --token ******"'],
  ['passwd=S1', 'passwd="****** "'],
  ['passwd=S1', 'password="****** "'],
  ['o="run --password S1"', 'args="run -p ******"'],
]) {
  t.test(`a mask that would overwrite a secret is refused: ${edited}`, async (t) => {
    const directory = t.testdir({ 'text.crm': primitive(`params ${edited}`) });
    const { run, output } = bench(directory);
    await run('configure', primitive(`params ${stored}`));
    await run(`load update ${join(directory, 'text.crm')}`);
    t.match(output(), /a part of \w+ is hidden/);
  });
}

const AMBIGUOUS: Record<string, [stored: string, edited: string]> = {
  'a deleted recipient': ['alert al /bin/true to db://u:S1@a to db://u:S2@b', 'alert al /bin/true to db://u:S2@b'],
  'reordered recipients': [
    'alert al /bin/true to db://u:S1@a to db://u:S2@b',
    'alert al /bin/true to db://u:S2@b to db://u:S1@a',
  ],
  'a deleted recipient with attributes': [
    'alert al /bin/true to { a attributes token=S1 } to { b attributes token=S2 }',
    'alert al /bin/true to { b attributes token=S2 }',
  ],
  'reordered sets': [
    primitive(on('a', 'o="pass=S1"'), on('b', 'o="pass=S2"')),
    primitive(on('b', 'o="pass=S2"'), on('a', 'o="pass=S1"')),
  ],
  'edited sets with explicit ids': [
    primitive('params $id=x user=a passwd=S1', 'params $id=y user=b passwd=S2'),
    primitive('params $id=y user=c passwd=S2', 'params $id=x user=d passwd=S1'),
  ],
  'swapped sets': swapped(primitive(), 'params user=a passwd=S1', 'params user=b passwd=S2'),
  'swapped sets that differ only in id': swapped(primitive(), 'params $id=x passwd=S1', 'params $id=y passwd=S2'),
  'swapped recipients': swapped('alert al /bin/true', 'to x://u:S1@h description=a', 'to x://u:S2@h description=b'),
  'swapped recipients with attributes': swapped(
    'alert al /bin/true',
    'to { x://u:S1@h attributes room=a }',
    'to { x://u:S2@h attributes room=b }',
  ),
  'swapped recipients with secret attributes': swapped(
    'alert al /bin/true',
    'to { h description=a attributes token=S1 }',
    'to { h description=b attributes token=S2 }',
  ),
  'a deleted set': [primitive(on('a', 'token=S1'), on('b', 'token=S2')), primitive(on('b', 'token=S2'))],
  'swapped scores': [
    primitive('params 2: user=a passwd=S1', 'params 1: user=b passwd=S2'),
    primitive('params 1: user=a passwd=S1 port=1', 'params 2: user=b passwd=S2 port=1'),
  ],
  'an edit beside a secret': [
    primitive('params 2: user=a passwd=S1', 'params 1: user=b passwd=S2'),
    primitive('params 2: user=c passwd=S1 port=1', 'params 1: user=b passwd=S2'),
  ],
  'an edited rule and value': [
    primitive(on('a', 'o="pass=S1,ro=1"'), on('b', 'o="pass=S2"')),
    primitive(on('c', 'o="pass=S1"'), on('b', 'o="pass=S2"')),
  ],
};

for (const [title, [stored, edited]] of Object.entries(AMBIGUOUS)) {
  t.test(`a mask that may stand for either of two secrets is refused: ${title}`, async (t) => {
    const directory = t.testdir({ 'text.crm': edited.replace(/S\d/g, '******') });
    const { run, output } = bench(directory);
    t.ok(await run('configure', stored));
    await run(`load update ${join(directory, 'text.crm')}`);
    t.match(output(), /is hidden/);
  });
}

t.test('a mask that covers two overlapping secrets keeps them', async (t) => {
  const file = join(t.testdir({ 'text.crm': primitive('params o="db://u:******"') }), 'text.crm');
  const { run } = bench(t.testdirName);
  await run('configure', primitive('params o="db://u:S1@h?password=a@b"'));
  await run(`load update ${file}`, `save ${file}.saved`);
  t.match(readFileSync(`${file}.saved`, 'utf8'), 'db://u:S1@h?password=a@b');
});

t.test('a rule is unedited although the text omits its default type', async (t) => {
  const edited = primitive('description=new', on('a', 'token=******'), on('b', 'token=******'));
  const file = join(t.testdir({ 'text.crm': edited }), 'text.crm');
  const { run } = bench(t.testdirName);
  await run('configure', primitive(on('a', 'token=S1'), on('b', 'token=S2')).replaceAll(' eq ', ' string:eq '));
  t.ok(await run(`load update ${file}`));
  await run(`save ${file}.saved`);
  t.match(readFileSync(`${file}.saved`, 'utf8'), /description=new.*a token=S1.*b token=S2/s);
});

t.test('six asterisks are text where no secret can be meant', async (t) => {
  const { run, output } = bench(t.testdir());
  t.ok(await run('configure', primitive('description="****** live" params passwd=S1 banner="a ****** b"'), 'show d'));
  t.match(output(), /"\*{6} live".*"a \*{6} b"/s);
  for (const pair of ['ip=******', 'passwd=******x', 'url="db://u:******@a"']) {
    await run(`primitive e Dummy params ${pair}`);
    t.match(output(), `of ${pair.split('=')[0]} is hidden`);
  }
});

t.test('a mask without its label is refused in a copy and in an alert recipient', async (t) => {
  const { run, output } = bench(t.testdir());
  t.ok(await run('configure', primitive('params args="--password S1"')));
  for (const line of ['primitive e Dummy params args="-p ******"', 'alert a /bin/true to "https://host/******"']) {
    await run(line);
    t.match(output(), 'is hidden', line);
  }
});

t.test('six asterisks inside a value are text in an object without secrets', async (t) => {
  const file = join(t.testdir({ 'text.crm': primitive('params banner="a ****** b"') }), 'text.crm');
  const { run, output, saved } = bench(t.testdirName);
  const statements = ['primitive e Dummy params passwd=a******1', 'alert al /bin/true to /log/******'];
  t.ok(await run('configure', primitive('params banner=a'), ...statements, `load update ${file}`, 'commit'), output());
  t.ok(await run('cd', 'resource meta vip set note a******2'), output());
  for (const text of ['a******1', 'log/******', 'a ****** b', 'a******2']) t.ok(saved().includes(text), text);
  for (const line of ['resource param d set banner ******x', 'resource param e set args a******3'])
    t.notOk(await run(line), line);
});

t.test("a webhook's named token is restored alone", async (t) => {
  const { run, output, saved } = bench(t.testdir());
  const file = join(t.testdirName, 'text.crm');
  const alert = (end: string) => `alert al /bin/true attributes url="https://hooks.example/${end}"`;
  t.ok(await run('configure', alert('notify?token=abc'), 'commit'), output());
  for (const path of ['notify', 'other']) {
    writeFileSync(file, alert(`${path}?token=******`));
    t.ok(await run(`load update ${file}`, 'commit'), output());
    t.match(saved(), `"https://hooks.example/${path}?token=abc"`);
  }
});

t.test('shown text keeps a webhook and an attached password, and an edited mask is refused', async (t) => {
  const { run, output, saved } = bench(t.testdir());
  const file = join(t.testdirName, 'text.crm');
  const alert = 'alert al /bin/true to https://a.example/Token1 to https://b.example/Token2';
  t.ok(await run('configure', primitive('params passwd=Token3 check="mysql -pToken4"'), alert, 'commit'), output());
  const before = saved();
  t.ok(await run('show xml', 'show flat'));
  t.notMatch(output(), 'Token');
  t.ok(await run('show'));
  const shown = output();
  t.notMatch(shown, 'Token');
  const load = (text: string) => {
    writeFileSync(file, text);
    return run(`load update ${file}`, 'commit');
  };
  t.ok(await load(shown), output());
  for (const { index } of shown.matchAll(/\*{6}/g)) {
    t.notOk(await load(shown.slice(0, index) + shown.slice(index + 1)));
    t.match(output(), 'was edited');
  }
  t.notOk(await load(shown.replace('a.example', 'c.example')), 'a token does not follow to another host');
  t.notOk(await run('set d.params.passwd *****'));
  t.equal(saved(), before);
});
