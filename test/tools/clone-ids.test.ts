/** `ID-clone` and `ID-master` name the same promotable clone in every front end. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { meta, primitive } from '../harness/cib.js';
import { runCommandLine } from '../harness/command-line.js';
import { workIn } from '../harness/directory.js';
import { onlineCib } from '../harness/stepped-cluster.js';

const HOME = t.testdir();
const CIB_FILE = join(HOME, 'cib.xml');
const FILE = join(HOME, 'input');
const clone = (id: string, promotable = 'true') =>
  `<clone id="${id}">${meta(id, { promotable })}${primitive('db')}</clone>`;

async function run(line: string, resources: string, text = '') {
  writeFileSync(CIB_FILE, onlineCib({ resources: resources + primitive('web') }));
  writeFileSync(FILE, `${text}\n`);
  const world = { env: { HOME, CIB_file: CIB_FILE }, now: new Date('2030-01-01') };
  const { code, stdout } = await runCommandLine(line.replace('FILE', FILE), world);
  return { code, stdout, cib: readFileSync(CIB_FILE, 'utf8').replace(/<cib .*?>/, '') };
}

/** A command line, and after `<<` the text of its file. */
const LINES = [
  'crm -F resource stop web ID',
  'crm resource demote ID',
  'crm resource ban ID n1',
  'crm resource meta ID set priority 1',
  'crm resource why ID',
  'crm get resources ID',
  'crm expect ID stopped --timeout 0',
  'crm configure show ID',
  'crm configure show related:ID',
  'crm -F configure set ID.meta.priority 1',
  'crm -F configure set web.meta.priority=2 ID.meta.priority=1',
  'crm -F configure rename ID other',
  'crm configure delete ID',
  'crm -F configure colocation c inf: web ID:Promoted',
  'crm -F configure tag t ID',
  'crm -F configure load update FILE << order o Mandatory: [ ID:promote ] web:start',
  'crm test FILE << scenario s\nexpect ID started',
  'crm_resource -r ID --ban -N n1',
  'crm_resource -r ID --meta -p priority -v 1',
  'crm_mon -1 --inactive --resource ID',
  'pcs resource disable ID',
  'pcs status query resource ID exists',
  'pcs constraint location resource%ID prefers n1',
  'pcs acl role create r read id ID',
];

t.test('the other id has the same effect', async (t) => {
  for (const each of LINES) {
    const runAs = (id: string) => {
      const [line = '', text] = each.replace('ID', id).split(' << ');
      return run(line, clone('db-master'), text);
    };
    t.same(await runAs('db-clone'), { ...(await runAs('db-master')), code: 0 }, each);
  }
  t.match(await run('crm -F resource stop db-master', clone('db-clone')), { code: 0, cib: 'Stopped' });
});

t.test('an object of that id wins, and only a promotable clone has two ids', async (t) => {
  for (const line of [
    'crm resource ban db-clone n1',
    'crm_resource -r db-clone -B -N n1',
    'crm -F configure location l db-clone 1: n1',
  ]) {
    t.match(await run(line, clone('db-master') + primitive('db-clone')), { code: 0, cib: 'rsc="db-clone"' }, line);
    t.notMatch((await run(line, clone('db-master', 'false'))).cib, 'rsc="db-master"', line);
  }
});

t.test('values and new ids stay as they are', async (t) => {
  for (const [line, cib] of [
    ['resource meta web set note db-clone', 'value="db-clone"'],
    ['configure set web.description db-clone', 'description="db-clone"'],
    ['configure rename db-master db-clone', '<clone id="db-clone"'],
    ['configure load update FILE', 'rsc="db-clone"'],
  ] as const) {
    const text = 'location l db-clone 1: n1\nprimitive db-clone lsb:x';
    t.match(await run(`crm -F ${line}`, clone('db-master'), text), { cib }, line);
  }
});

t.test('file names stay as they are', async (t) => {
  workIn(t, HOME);
  for (const name of ['db-clone', 'db-clone.crm']) {
    await run(`crm configure save ${name}`, clone('db-master'));
    t.ok(existsSync(name), name);
  }
  writeFileSync('db-clone.crm', 'primitive wanted lsb:x\n');
  const { cib } = await run('crm -F configure apply FILE db-clone.crm', clone('db-master'), 'primitive web lsb:x');
  t.match(cib, 'id="wanted"');
});

t.test('a selector of apply that names a deleted clone does not delete its successor', async (t) => {
  const result = await run('crm -F configure apply FILE web db-clone', clone('db-master'), 'primitive web lsb:x');
  t.match(result, { code: 0, cib: '<clone id="db-master"' });
});

t.test('a deletion that tolerates a missing id does not take the other one', async (t) => {
  for (const line of [
    'crm_resource -r db-clone --delete -t clone',
    'crm configure delete db-clone --force',
    'crm -F configure delete db-clone',
  ])
    t.match(await run(line, clone('db-master')), { code: 0, cib: '<clone id="db-master"' }, line);
});
