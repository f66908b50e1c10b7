import { readFileSync, writeFileSync } from 'node:fs';
import t from 'tap';
import { complete } from '../../../../shell/complete/complete.js';
import { lineOf } from '../../../../shell/main.js';
import { bench, SMALL } from '../../harness.js';

t.test('edits are staged, undone and redone one command at a time', async (t) => {
  const { run, output, saved } = bench(t.testdir());
  t.ok(await run('configure', "xpath set //op[@name = 'monitor' and @interval] timeout=60s description='a <b>'"));
  t.equal(output(), '1 match\n');
  t.ok(await run("xpath delete //primitive[@id='web'] | //op/@description"));
  t.equal(output(), 'INFO: hanging rsc_colocation:web-with-vip deleted\n2 matches\n');
  t.ok(await run('undo', 'undo'));
  t.notOk(await run('undo'));
  output();
  await run('diff');
  t.equal(output(), '');
  await run('redo', 'show changed');
  t.match(output(), /primitive vip.*timeout=60s description="a <b>"/s);
  await run('primitive other Dummy');
  t.notOk(await run('redo'), 'a new edit ends the redo history');
  t.equal(saved(), SMALL);
  t.ok(await run('commit'), output());
  t.match(saved(), /timeout="60s".*id="web"/s);
  t.notOk(await run('undo'));
});

t.test('errors show their position and change nothing', async (t) => {
  const { run, output, saved } = bench(t.testdir());
  for (const [line, message] of [
    ["show //op[@name='monitor'", "expected ']' at column 21"],
    ['show //op[@name==1]', "unexpected '=' at column 12"],
    ['show //op[frob(@id)]', "unknown function 'frob' at column 6"],
    ['show //op/', 'expected a name or a value at column 6'],
    ["delete //primitive[@id='x']/operations", `nothing matches [@id='x'] at column 12`],
    ['show //op[count(/)=2]', 'nothing matches [count(/)=2] at column 5'],
    ['show //op[not()]', 'wrong number of arguments for not(): expected 1 at column 6'],
    ['show //op/nope', 'ERROR:   //op/nope\nERROR:       ^\n'],
    ['show //op[@name=monitor]', 'a string needs quotes'],
    ['delete count(//op)', 'it is a value, not a path'],
    ['set /cib epoch=1', 'cannot edit /cib'],
    ['delete /', 'cannot edit /cib'],
    ['set //op', 'Expected <name>=<value>'],
    ['set //op nonsense=1', 'invalid attribute'],
    ['delete //op/@name', 'vip: name of op is missing'],
    ["set //primitive[@id='web'] id=www", "refers to 'web', which does not exist"],
  ] as const) {
    t.notOk(await run(`configure xpath ${line}`), line);
    t.match(output(), message, line);
  }
  t.equal(saved(), SMALL);
});

t.test('arguments from a shell, JSON and hidden passwords', async (t) => {
  const { run, stdout } = bench(t.testdir(), {
    cib: SMALL.replace('name="ip"', 'name="passwd"'),
    options: { format: 'json' },
  });
  for (const expression of ["//nvpair[@name='passwd']", '//nvpair[@name = "passwd"]/@value']) {
    await run(lineOf(['configure', 'xpath', 'show', expression]));
    t.match(JSON.parse(stdout()).result, { count: 1, matches: [{ path: /vip/, text: /\*{6}/ }] });
  }
});

t.test('edit puts each match back in its place', async (t) => {
  const edit = (file: string) =>
    writeFileSync(
      file,
      readFileSync(file, 'utf8')
        .replace('20s', '45s')
        .replace(/<rsc_location .*/, ''),
    );
  const { run, saved } = bench(t.testdir(), { edit });
  t.ok(await run('configure xpath edit //operations | //op | //rsc_location'));
  t.match(saved(), /<operations>\s*<op [^>]*45s"\/>\s*<\/operations>.*<constraints>\s*<rsc_colocation/s);
});

t.test('completion follows the expression', async (t) => {
  const { session } = bench(t.testdir());
  for (const [typed, ...rests] of [
    ['//pri', 'mitive'],
    ['/cib/configuration/c', 'onstraints', 'rm_config'],
    ['//op[@t', 'imeout'],
    ['//node[', '@id', '@uname'],
    ["//primitive[@id='", "vip']", "web']"],
    ["//primitive[@class='ocf' and @type='n", "ginx']"],
    ["//primitive[@id='vip']/", 'instance_attributes', 'operations'],
    ['//primitive[operations/op[@name=', "'monitor']"],
    ['//op | //node[contains(@u', 'name'],
    [`"//node[@uname='b`, "eta']"],
    ["//nvpair[@value='"],
    ["//op[@name='monitor'] t", 'imeout='],
  ] as const) {
    const { candidates, word } = await complete(session, `configure xpath set ${typed}`);
    t.same(
      candidates.map(({ text }) => text.slice(word.length)),
      rests,
      typed,
    );
  }
});
