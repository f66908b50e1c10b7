/** Mistakes in files, and in the arguments of `apply`, that must not change the configuration unnoticed. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { Bench, BenchOptions } from '../../harness.js';
import { withAgent } from '../../source/fixtures.js';

const BASE = 'property stonith-enabled=false\nprimitive fs Web\nprimitive db Web\n';

/** A session whose CIB has the first text, and a file with the second. */
async function deployed(
  t: Test,
  first: string,
  second: string,
  options?: BenchOptions,
): Promise<Bench & { file: string }> {
  const directory = t.testdir({ 'first.crm': first, 'second.crm': second });
  const shell = withAgent(directory, options);
  t.ok(await shell.run(`configure apply ${directory}/first.crm`), shell.output());
  return { ...shell, file: join(directory, 'second.crm') };
}

const REPLACING = ['apply % --plan', 'apply %', 'load push %', 'load replace %'];

for (const statement of [
  'colocation c inf: db fs',
  'order o Mandatory: ( fs db ) other',
  'location l fs rule -inf: defined x',
  'group g fs db',
  'clone c fs',
  'role r read ref:fs',
  'monitor fs 20s',
]) {
  t.test(`a rename that forgets '${statement}' is refused`, async (t) => {
    const text = `${BASE}${statement}\nprimitive other Web\n`;
    const renamed = text.replace('primitive fs', 'primitive data').replace('20s', '30s');
    const { run, output, saved, file } = await deployed(t, text, renamed);
    const before = saved();
    t.notOk(await run(`check ${file}`));
    const message = /error: ([^(\n]*\w)/.exec(output())?.[1];
    for (const command of REPLACING) {
      t.notOk(await run(`configure ${command.replace('%', file)}`), command);
      t.match(output(), `second.crm:4: ${message}`);
    }
    t.equal(saved(), before);
  });
}

t.test('a fencing level does not lose a device that it states', async (t) => {
  const text = `${BASE}fencing_topology n1: fs,db`;
  const { run, output, file } = await deployed(t, BASE, text.replace('primitive fs', 'primitive data'));
  t.ok(await run('configure', 'fencing_topology n1: fs,db', 'commit force', 'up'));
  t.notOk(await run(`configure apply ${file}`));
  t.match(output(), /crm:4: .*refers to 'fs'/);
});

for (const command of ['apply %', 'load push %', 'load replace %']) {
  t.test(`${command} only warns of a tag that lists a removed resource`, async (t) => {
    const text = `${BASE}tag both fs db`;
    const { run, output, saved, file } = await deployed(t, text, text.replace('primitive fs Web', ''));
    t.ok(await run(`configure ${command.replace('%', file)}`));
    t.match(output(), /WARNING: .*crm:4: tag both refers to 'fs'/);
    t.notMatch(saved(), '"fs"');
    const before = saved();
    t.ok(await run(`configure apply ${file}`), output());
    t.equal(saved(), before);
  });
}

t.test('a constraint does not vanish with a tag that loses all its members', async (t) => {
  const text = `${BASE}tag one fs\norder o Mandatory: one db`;
  const { run, output, file } = await deployed(t, text, text.replace('primitive fs Web', ''));
  t.notOk(await run(`configure apply ${file}`));
  t.match(output(), /ERROR: .*crm:5: constraint o references a resource one/);
});

for (const text of [BASE, BASE.replace(/^property.*/, 'property own: stonith-enabled=false')]) {
  t.test(`a replacement keeps what the cluster has written: ${text.split('\n')[0]}`, async (t) => {
    for (const method of ['push', 'replace']) {
      const { run, output, saved, file } = await deployed(t, `${BASE}property dc-version=3.0.0 cluster-name=a`, text);
      t.ok(await run(`configure load ${method} ${file}`), output());
      t.match(saved(), /name="dc-version" value="3.0.0"/, method);
      t.match(saved(), /name="cluster-name" value="a"/, method);
    }
  });
}

t.test('apply names the agent state that it ignores, and writes nothing for it', async (t) => {
  const text = `${BASE}node 1: n1`;
  const { run, output, saved, file } = await deployed(t, text, `${text} attributes master-db=1001`);
  const before = saved();
  t.ok(await run(`configure apply ${file}`));
  t.match(output(), /WARNING: .*ignored.*: master-db of n1\n/);
  t.equal(saved(), before);
});

t.test('apply refuses typographic quotes around a value, unless the cluster has that value', async (t) => {
  const { run, output, file } = await deployed(t, BASE, `${BASE}primitive x Web params state=“/run/x”`);
  t.notOk(await run(`configure apply ${file}`));
  t.match(output(), /ERROR: .*crm:4:24: typographic quotes/);
  t.ok(await run('configure primitive x Web params state="“/run/x”"', `configure apply ${file}`));
  t.match(output(), /WARNING: .*crm:4:24: typographic quotes/);
});

t.test('a new cluster accepts the other generated id of a promotable clone', async (t) => {
  const text = `${BASE}clone db-master db meta promotable=true\nlocation l db-clone 1: n1`;
  const { run, output, saved, file } = await deployed(t, text, text);
  t.match(saved(), 'rsc="db-master"');
  t.ok(await run(`check ${file}`), output());
});

for (const [code, statement] of [
  ['syntax-invalid', 'primitve x Web'],
  ['continuation-missing', '  op monitor interval=10s'],
  ['reference-missing', 'group g none'],
  ['definition-duplicate', 'primitive db Web params port=1'],
]) {
  t.test(`the JSON of apply has the code ${code}, as that of check does`, async (t) => {
    const { run, output, file } = await deployed(t, BASE, BASE + statement, { options: { format: 'json' } });
    t.notOk(await run(`configure apply ${file}`));
    t.match(JSON.parse(output()).findings, [{ level: 'error', code, text: /second.crm:\d/ }]);
    await run(`check ${file}`);
    t.match(JSON.parse(output()).result, [{ code }]);
  });
}

t.test('a statement may refer to an object that the selectors leave in place', async (t) => {
  const { run, output, file } = await deployed(t, `${BASE}group g fs`, 'order o Mandatory: g db\nmonitor db 20s');
  t.notOk(await run(`configure apply ${file} fs`), 'the group goes with its last member');
  t.ok(await run(`configure apply ${file} type:order`), output());
});

const SWALLOWED = BASE.replace('primitive db', '#  meta priority=5 \\\n$&');

t.test('a comment that swallows a statement deletes nothing', async (t) => {
  const { run, output, saved, file } = await deployed(t, BASE, SWALLOWED);
  for (const command of ['check %', ...[...REPLACING, "filter 'cat %'"].map((each) => `configure ${each}`)]) {
    t.notOk(await run(command.replace('%', file)), command);
    t.match(output(), /3:20: .*comment .* line 4/);
  }
  t.ok(await run(`configure load update ${file}`));
  t.match(output(), /WARNING: .*comment .* line 4/);
  t.match(saved(), 'id="db"');
});

t.test('force turns these refusals into warnings', async (t) => {
  const order = 'order o Mandatory: fs db';
  const { run, output, saved, file } = await deployed(t, BASE + order, SWALLOWED + order, { options: { force: true } });
  t.ok(await run(`configure apply ${file}`));
  t.match(output(), /WARNING: .*comment.*\nWARNING: .*constraint o references a resource db/);
  t.notMatch(saved(), 'id="db"');
});

t.test('deliberate continuations pass', async (t) => {
  const { run, output, file } = await deployed(t, BASE, '');
  for (const text of [
    '#primitive a Web \\\n  op monitor interval=10s',
    '#primitive a Web op \\\n  monitor interval=10s timeout=20s',
    '#primitive a Web \\\n#  meta priority=1 \\\n\nprimitive b Web',
    '# a remark on the \\\norder',
    'primitive a Web params state="/run/a \\\n  b\\\n  c=d"',
    'primitive a Web params state=rw,\\\n  vers=3',
    'primitive a Web params state=/run/\\\n  meta/a',
    'primitive a Web params state=\\\n  op',
    '  primitive a Web',
  ]) {
    writeFileSync(file, BASE + text);
    t.ok(await run(`check --strict ${file}`), `${text}: ${output()}`);
  }
});

t.test('a backslash that merges two words is named, and fmt does not hide it', async (t) => {
  const text = `${BASE}primitive a Web params password="abc"\\\n    port=1\n`;
  const { run, output, file } = await deployed(t, BASE, text);
  for (const command of ['check', 'configure apply', 'configure load update']) {
    t.notOk(await run(`${command} ${file}`));
    t.match(output(), /second.crm:4:38: .*space before the backslash/);
  }
  await run(`fmt ${file}`);
  t.match(readFileSync(file, 'utf8'), '"abc"\\\n    port=1');
});

t.test('lost backslashes give one error for each statement', async (t) => {
  const text = `${BASE}primitive a Web\n  params port=1\n  op start\nprimitive b Web \\\n\nop stop \\\n\ntimeout=20s\ngroup g a b\n`;
  const { run, output, file } = await deployed(t, BASE, text);
  for (const command of ['check', 'fmt', 'configure apply']) {
    t.notOk(await run(`${command} ${file}`));
    t.match(output(), /^.*crm:4:.*line 5 .*backslash.*\n.*crm:7:.*line 9 .*backslash.*\n$/);
  }
});

t.test("the options of commit are not taken for apply's selectors", async (t) => {
  const { run, output, saved, file } = await deployed(t, `${BASE}node 2: n2`, `${BASE}primitive mine Web`);
  const before = saved();
  for (const words of [
    'plan',
    'confirm 2',
    'confirm 10',
    'force',
    'comment "a b"',
    'test x/a.test',
    'keep-operations',
  ]) {
    t.notOk(await run(`configure apply ${file} ${words}`), words);
    t.match(output(), `${words.split(' ')[0]} is not an option of apply`);
  }
  t.equal(saved(), before);
  for (const words of ['mine', 'mine', "'[p]lan'", 'test'])
    t.ok(await run(`configure apply ${file} ${words}`), output());
});

t.test('force does not drop a safeguard that was mistaken for a selector', async (t) => {
  const { run, output, saved, file } = await deployed(t, BASE, `${BASE}primitive a Web`, { options: { force: true } });
  const before = saved();
  for (const words of ['plan', 'dry-run', 'keep-operations', 'confirm', 'test checks'])
    t.notOk(await run(`configure apply ${file} ${words}`), words);
  t.equal(saved(), before);
  t.ok(await run(`configure apply ${file} force`), output());
});

for (const [purpose, previous, kept, said] of [
  ['removal', 'noset', undefined, 'cancels the deletion or rename of db'],
  ['removal', 'Stopped', 'Stopped', 'Left in place: the stop of db'],
  ['restart', 'noset', 'STOPPED', 'Nothing to change'],
] as const) {
  t.test(`--keep-operations during the ${purpose} of a resource that was ${previous}`, async (t) => {
    const pair = `<nvpair id="r.held-for-${purpose}-4-was-${previous}" name="target-role" value="STOPPED"/>`;
    const db = `<primitive id="db" class="ocf" provider="heartbeat" type="Web"><meta_attributes id="m">${pair}</meta_attributes></primitive>`;
    const { run, output, saved, file } = await deployed(t, BASE.replace('primitive db Web', `xml ${db}`), BASE);
    t.ok(await run(`configure apply ${file} --keep-operations`));
    t.match(output(), said);
    t.equal(/"target-role" value="(\w+)"/.exec(saved())?.[1], kept);
  });
}

t.test('each kind of mistake has its code', async (t) => {
  const { run, output, file } = await deployed(t, BASE, '', { options: { format: 'json' } });
  for (const [text, code] of [
    ['order o', 'syntax-invalid'],
    ['  op start', 'continuation-missing'],
    ['# a \\\ngroup g db', 'comment-continued'],
    ['primitive a Web params state=a\\\nport=1', 'words-merged'],
    ['group g nosuch', 'reference-missing'],
    ['monitor nosuch 10s', 'reference-missing'],
    ['primitive db Web', 'definition-duplicate'],
    ['group g db\ngroup h db', 'statement-invalid'],
    ['primitive a ocf:heartbeat:Wbe', 'agent-not-checked'],
    ['primitive a ocf:heartbeat:Web2', ''],
  ] as const) {
    writeFileSync(file, BASE + text);
    await run(`check ${file}`);
    const found: { code: string; severity: string }[] = JSON.parse(output()).result;
    t.equal(found.flatMap((each) => (each.severity === 'note' ? [] : each.code)).join(), code, text);
  }
});
