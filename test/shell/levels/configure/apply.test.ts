import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { diff } from '../../../../cib/patch/diff.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { Workspace } from '../../../../lib/editing/workspace/workspace.js';
import { declare } from '../../../../shell/plan/declare.js';
import { parseContextFor } from '../../../../shell/syntax/context.js';
import { showAll } from '../../../../shell/syntax/printer.js';
import { readText } from '../../../../shell/syntax/read.js';
import { conformanceCibs } from '../../../cib/conformance.js';
import { NEEDS_CASES } from '../../../harness/repository.js';
import { bench } from '../../harness.js';

const WANTED = `primitive vip IPaddr2 params ip=10.0.0.9 op monitor interval=10s timeout=20s
primitive web systemd:nginx
primitive db Thing
location vip-on-alpha vip 100: alpha
property stonith-enabled=false
`;

t.test('apply is idempotent', async (t) => {
  const directory = t.testdir();
  const { run, output, saved, result } = bench(directory);
  const file = join(directory, 'wanted.crm');
  writeFileSync(file, WANTED);
  const before = saved();
  t.ok(await run(`configure apply ${file} --plan`));
  t.equal(result().status, 2, 'there is something to do');
  const plan = output();
  for (const line of ['+ primitive db ', '~ primitive vip\n    - params ip=10.0.0.1\n', '- colocation web-with-vip ']) {
    t.ok(plan.includes(line), line);
  }
  t.equal(saved(), before, 'a plan changes nothing');
  t.ok(await run(`configure apply ${file}`));
  t.match(saved(), 'value="10.0.0.9"');
  t.notMatch(saved(), 'web-with-vip');
  t.match(saved(), 'uname="beta"', 'nodes stay');
  const after = saved();
  output();
  t.ok(await run(`configure apply ${file}`, `configure apply ${file} --plan`));
  t.equal(result().status, 0);
  t.equal(output(), 'Nothing to change.\nNothing to change.\n');
  t.equal(saved(), after);
});

t.test('apply with a selector keeps the other objects', async (t) => {
  const directory = t.testdir();
  const { run, output, saved } = bench(directory);
  const file = join(directory, 'part.xml');
  writeFileSync(
    file,
    '<cib><configuration><constraints><rsc_location id="l1" rsc="web" node="beta" score="5"/></constraints></configuration></cib>',
  );
  t.ok(await run(`configure apply ${file} type:location`));
  t.match(saved(), 'id="l1"', output());
  t.notMatch(saved(), 'vip-on-alpha');
  t.match(saved(), 'web-with-vip');
});

t.test('an invalid file is reported and changes nothing', async (t) => {
  const directory = t.testdir();
  const { run, output, saved } = bench(directory);
  const before = saved();
  for (const [text, fault] of [
    ['primitive', 'wrong.crm:1'],
    ['order o1 Mandatory: vip nosuch', 'nosuch'],
    ['<cib', 'wrong.crm:1'],
  ] as const) {
    const file = join(directory, 'wrong.crm');
    writeFileSync(file, text);
    t.notOk(await run(`configure apply ${file}`), text);
    t.match(output(), fault, text);
  }
  t.notOk(await run('configure apply /no/such/file'));
  t.equal(saved(), before);
});

t.test('a plan fails if apply would refuse it', async (t) => {
  const directory = t.testdir();
  const { run, result } = bench(directory);
  const file = join(directory, 'wanted.crm');
  for (const bad of ['group g vip web\norder o Mandatory: web vip', 'primitive c Thing op start on-fail=typo']) {
    writeFileSync(file, WANTED + bad);
    for (const option of ['--plan', '']) {
      await run(`configure apply ${file} ${option}`);
      t.equal(result().status, 1, `${bad} ${option}`);
    }
  }
});

const samples = conformanceCibs();
t.test(
  'what show prints changes nothing when it is applied',
  { skip: samples.length === 0 && NEEDS_CASES },
  async (t) => {
    for (const { name, text } of samples) {
      // Comments stand for themselves in crm syntax, before what they were in.
      if (text.includes('<!--')) continue;
      const cib = parseXml(text);
      for (const status of cib.elements('status')) status.children.length = 0;
      const workspace = new Workspace(cib);
      declare(workspace, readText(showAll(cib), parseContextFor(workspace)), workspace.objects, {
        ends: () => false,
        isNew: () => false,
      });
      t.same(diff(cib, workspace.cib, { ignoreVersion: true, exact: true }).changes, [], name);
    }
  },
);
