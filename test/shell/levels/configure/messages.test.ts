import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseDocument, valuesAt } from '../../../../lib/corosync/document.js';
import { complete } from '../../../../shell/complete/complete.js';
import { routeOf } from '../../../../shell/terminal/route.js';
import { bench } from '../../harness.js';

t.test('common typing mistakes are accepted, or named in an error', async (t) => {
  const directory = t.testdir();
  const on = bench(directory);
  const file = join(directory, 'wanted.crm');
  writeFileSync(file, 'primitive planned Dummy\n');
  await on.run(`configure apply --plan ${file} planned`);
  t.match(on.output(), /\+ ?primitive planned/);

  for (const line of ['configure', 'primitive m1 Dummy params password=s3cret op monitor interval=7s'])
    await on.run(line);
  for (const line of ['primitive m2 Dummy', 'primitive m3 Dummy', 'group mg m1 m2']) await on.run(line);
  on.output();
  const cases: [line: string, ok: boolean, output: RegExp][] = [
    ["xpath show count(//group[@id='mg']/primitive)", true, /^2$/m],
    ["xpath show string(//nvpair[@name='password']/@value)", true, /^\*{6}$/m],
    ['xpath delete count(//op)', false, /it is a value, not a path/],
    ['xpath set //op timout=5s', false, /invalid attribute 'timout' for <op> \(did you mean timeout\?\)/],
    ['show > saved', false, /use `save FILE`/],
  ];
  for (const [line, ok, output] of cases) {
    t.equal(await on.run(line), ok, line);
    t.match(on.output(), output, line);
  }
  const offered = async (line: string) => (await complete(on.session, line)).candidates.map(({ text }) => text);
  t.same(await offered('modgroup mg remove m'), ['m1', 'm2']);
  t.same(await offered('modgroup mg add m'), ['m3']);
  t.same(await offered('modgroup mg add m3 after m'), ['m1', 'm2']);

  const inferred = async (line: string) => (await routeOf(on.session.fork(), line, async (id) => id === 'm1')).inferred;
  t.same(await Promise.all(['stop m1', 'why m1', 'stop node1'].map(inferred)), [
    'resource stop',
    'resource why',
    undefined,
  ]);
});

t.test('corosync.conf may have any line ends', async (t) => {
  for (const end of ['\r', '\r\n']) {
    t.same(valuesAt(parseDocument(['totem {', 'version: 2', '}', ''].join(end)), 'totem.version'), ['2']);
  }
});

t.test('delete reports that it takes a resource out of a tag', async (t) => {
  const { run, output } = bench(t.testdir());
  await run('configure', 'tag both vip web', 'delete web');
  t.match(output(), 'INFO: tag:both updated');
});
