import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { Workspace } from '../../../../lib/editing/workspace.js';
import { pathsAndSelectors } from '../../../../shell/levels/configure/apply-words.js';
import { workIn } from '../../../harness/directory.js';
import { bench, SMALL } from '../../harness.js';

const FILES = {
  'a.crm': 'monitor web 30s\ncolocation web-with-vip inf: web vip\nproperty batch-limit=3\n',
  'b.crm': 'primitive vip IPaddr2 params ip=10.0.0.1\nprimitive web systemd:nginx\nproperty stonith-enabled=false\n',
  '.#b.crm': 'a lock file',
  'notes.txt': 'no statement',
};

t.test('files and directories are one configuration, in any order', async (t) => {
  const results = new Set<string>();
  for (const paths of ['conf', 'conf/a.crm conf/b.crm', 'conf/b.crm conf/a.crm', 'conf/a.crm conf']) {
    const directory = t.testdir({ conf: FILES });
    const { run, output, saved } = bench(directory);
    t.ok(await run(`configure apply ${paths.replaceAll('conf', join(directory, 'conf'))}`), output());
    results.add(saved());
  }
  t.equal(results.size, 1);
  t.match([...results][0], /batch-limit[\s\S]*interval="30s"[\s\S]*web-with-vip/);
});

t.test('standard input may follow another path', async (t) => {
  const words = pathsAndSelectors(new Workspace(parseXml(SMALL)), ['a.crm', '-', 'web']);
  t.strictSame(words, { paths: ['a.crm', '-'], selectors: ['web'] });
});

for (const [text, words, error] of [
  ['\nprimitive web Dummy', 'conf', /conf\/c.crm:2: Duplicate .*web, also defined at .*conf\/b.crm:2/],
  ['property batch-limit=4', 'conf', /c.crm:1: batch-limit has two values, also defined at .*a.crm:3/],
  ['group g nosuch', 'conf', /c.crm:1: .*nosuch/],
  ['', 'conf conf/missing.crm', /missing.crm: No such file/],
  ['', 'conf type:locaton', /type:locaton is neither a file nor a selector \(did you mean type:location\?\)/],
  ['', 'conf a=b', /a=b is neither a file nor a selector/],
] as const) {
  t.test(`apply ${words} is refused with '${text.trim()}'`, async (t) => {
    const directory = t.testdir({ conf: { ...FILES, 'c.crm': text } });
    const { run, output, saved } = bench(directory);
    t.notOk(await run(`configure apply ${words.replaceAll('conf', join(directory, 'conf'))}`));
    t.match(output(), error);
    t.equal(saved(), SMALL);
  });
}

const WANTED = `node 1: alpha
node 2: beta attributes rack=4
primitive vip IPaddr2 params ip=10.0.0.1 meta priority=1
primitive web systemd:nginx meta target-role=Started
primitive db Dummy
group g vip web
property stonith-enabled=false
`;

const OPERATIONS = [
  ['resource stop db', 'resource start db', 'the stop of db'],
  ['resource stop vip', 'resource start vip', 'the stop of vip'],
  ['resource stop web', 'resource start web', 'the stop of web'],
  ['resource stop g', 'resource start g', 'the stop of g'],
  ['resource unmanage db', 'resource manage db', 'the unmanaged state of db'],
  ['resource maintenance g on', 'resource maintenance g off', 'the maintenance of g'],
  ['node standby alpha', 'node online alpha', 'the standby of alpha'],
  ['node maintenance beta', 'node ready beta', 'the maintenance of beta'],
  ['maintenance on', 'maintenance off', 'maintenance mode'],
  [
    'configure property stop-all-resources=true',
    'configure property stop-all-resources=false',
    'the stop of all resources',
  ],
  ['resource ban g alpha', 'resource clear g', 'the ban of g (cli-ban-g-on-alpha)'],
  ['resource move db beta', 'resource clear db', 'the move of db (cli-prefer-db)'],
] as const;

for (const [begin, end, name] of OPERATIONS) {
  t.test(`apply after ${begin}`, async (t) => {
    const directory = t.testdir({ 'wanted.crm': WANTED });
    const { run, output, saved, result } = bench(directory, { options: { force: true } });
    const apply = `configure apply ${join(directory, 'wanted.crm')}`;
    t.ok(await run(apply, begin), output());
    const operated = saved();
    await run(`${apply} --end-operations --plan`);
    t.equal(result().status, 2);
    t.match(output(), `This ends ${name}.`);
    for (const option of ['', '--keep-operations']) {
      t.ok(await run(`${apply} ${option}`));
      t.equal(output(), `Nothing to change.\nLeft in place: ${name}.\n`);
    }
    t.equal(saved(), operated);
    t.ok(await run(end, `${apply} --plan`));
    t.equal(result().status, 0, `no drift after ${end}: ${output()}`);
  });
}

for (const [operation, from, to, lost] of [
  ['resource stop g', 'group g', 'group h', 'the stop of g, the stop of vip'],
  ['resource stop db', 'primitive db', 'primitive data', 'the stop of db'],
  ['resource stop db', 'primitive db', 'primitive x Dummy meta target-role=Stopped\nprimitive y', 'the stop of db'],
  [
    'resource maintenance db on',
    'primitive db Dummy',
    'primitive x Dummy meta maintenance=true',
    'the maintenance of db',
  ],
  ['resource ban g beta', 'group g', 'group h db', 'the ban of g'],
  ['resource ban db beta', 'primitive db', 'primitive data', 'the ban of db'],
  ['resource maintenance db on', 'primitive db Dummy', '', 'the maintenance of db'],
] as const) {
  t.test(`--keep-operations refuses to lose ${lost}`, async (t) => {
    const directory = t.testdir({ 'a.crm': WANTED, 'b.crm': WANTED.replace(from, to) });
    const { run, output, saved } = bench(directory);
    await run(`configure apply ${directory}/a.crm`, operation);
    const before = saved();
    t.notOk(await run(`configure apply ${directory}/b.crm --keep-operations`));
    t.match(output(), `cannot keep ${lost}`);
    t.equal(saved(), before);
  });
}

t.test('--keep-operations tells a new service with the same agent from a renamed one', async (t) => {
  const service = (id: string, ip: string, more = '') =>
    `${WANTED}primitive ${id} IPaddr2 params ip=${ip} cidr_netmask=24 ${more}\n`;
  const directory = t.testdir({
    'a.crm': service('old', '10.0.0.2'),
    'renamed.crm': service('new', '10.0.0.2', 'nic=eth1'),
    'other.crm': service('new', '10.0.0.3'),
  });
  const { run, output, saved } = bench(directory);
  await run(`configure apply ${directory}/a.crm`, 'resource stop old');
  t.notOk(await run(`configure apply ${directory}/renamed.crm --keep-operations`));
  t.match(output(), 'cannot keep the stop of old');
  t.ok(await run(`configure apply ${directory}/other.crm --keep-operations`), output());
  t.notMatch(saved(), /"old"|Stopped/);
});

t.test("--keep-operations keeps a member's start and a newer move", async (t) => {
  const directory = t.testdir({ 'a.crm': `${WANTED}location cli-prefer-db db role=Started inf: alpha\n` });
  const { run, output, saved } = bench(directory, { options: { force: true } });
  const apply = `configure apply ${directory}/a.crm --keep-operations`;
  t.ok(await run(apply, 'resource stop g', 'resource start vip', 'resource move db beta'), output());
  const before = saved();
  t.ok(await run(apply));
  t.match(output(), /^Nothing to change.*\nLeft in place: .*the move of db/);
  t.equal(saved(), before);
});

t.test('--keep-operations deletes a stopped resource, and obeys a stop in the files', async (t) => {
  const replaced = WANTED.replace('primitive db Dummy', 'primitive ip IPaddr').replace(
    'g vip web',
    '$& meta target-role=Stopped',
  );
  const directory = t.testdir({ 'a.crm': WANTED, 'b.crm': replaced.replace(' meta target-role=Started', '') });
  const { run, output, saved } = bench(directory);
  await run(`configure apply ${directory}/a.crm`, 'resource stop db g', 'resource start vip');
  t.ok(await run(`configure apply ${directory}/b.crm --keep-operations`), output());
  t.notMatch(saved(), /id="db"|Started/);
});

t.test('--keep-operations keeps a start against an unchanged default', async (t) => {
  const directory = t.testdir({ 'a.crm': `${WANTED}rsc_defaults target-role=Stopped\n` });
  const { run, output } = bench(directory);
  const apply = `configure apply ${directory}/a.crm --keep-operations`;
  t.ok(await run(apply, 'resource start db', apply));
  t.match(output(), /Nothing to change.\nLeft in place: target-role of db.\n$/);
});

t.test('a word means the same in every run', async (t) => {
  const directory = t.testdir({
    base: { 'a.crm': WANTED },
    more: { 'b.crm': 'primitive more Dummy\n' },
    'empty.crm': '',
  });
  workIn(t, directory);
  const { run, output, saved } = bench(directory);
  t.ok(await run('configure apply base more/', 'configure apply base more/', 'configure apply more more'), output());
  for (const [words, error] of [
    ['base more', /write more\/ for the directory, or '\[m]ore' for the object/],
    ['base empty.cmr', /did you mean empty.crm/],
    ['base mroe type:primitive', /did you mean more.*'\[m]roe'/],
    ['base empty.crm', /empty.crm is empty/],
  ] as const) {
    t.notOk(await run(`configure apply ${words}`));
    t.match(output(), error);
  }
  t.ok(await run("configure apply more/b.crm more 'more*'"), output());
  t.match(saved(), /id="db"[\s\S]*id="more"/);
});

t.test('an apply that has deleted an object can be repeated, whatever its id resembles', async (t) => {
  const more = 'primitive more Dummy\n';
  const files = { base: { 'a.crm': WANTED }, old: { 'b.crm': more }, 'database-server.crm': more };
  const directory = t.testdir(files);
  workIn(t, directory);
  const { run, output, saved } = bench(directory);
  for (const [id, near] of [
    ['old1', 'old/'],
    ['database-server', 'database-server.crm'],
  ]) {
    t.ok(await run(`configure primitive ${id} Dummy`, `configure apply base ${id}`), output());
    t.notMatch(saved(), `id="${id}"`);
    t.ok(await run(`configure apply base ${id}`));
    t.equal(output(), `WARNING: ${id} selects no object (did you mean ${near}?)\nNothing to change.\n`);
  }
});

t.test('nothing is left out in silence', async (t) => {
  const directory = t.testdir({ conf: { 'a.crm': WANTED, x: { more: { 'b.crm': 'primitive more Dummy\n' } } } });
  const { run, output } = bench(directory);
  t.notOk(await run(`configure apply ${directory}/conf`));
  t.match(output(), /more has \*.crm files too/);
  const apply = `configure apply ${directory}/conf ${directory}/conf/x/more/b.crm`;
  t.ok(await run(apply, 'node attribute alpha set site east', apply));
  t.match(output(), /attributes that the files lack stay.*: site of alpha\nNothing to change/);
});

t.test('a switch that overrides another one is no leftover', async (t) => {
  const directory = t.testdir({ 'wanted.crm': WANTED });
  const { run, output } = bench(directory);
  const file = join(directory, 'wanted.crm');
  await run(`configure apply ${file}`, 'resource stop db', 'resource start db');
  writeFileSync(file, `${WANTED}rsc_defaults target-role=Stopped\n`);
  t.ok(await run(`configure apply ${file} --keep-operations`));
  output();
  await run('configure show db web');
  t.equal(output(), 'primitive db Dummy\nprimitive web systemd:nginx \\\n\tmeta target-role=Started\n');
});
