/**
 * CPU time and peak memory of editing commands on a CIB file, at several sizes. Needs GNU time and ocf:heartbeat:Dummy.
 *
 *   node bench/editing.mjs [--resources N,N...] [--only REGEX] [--dist DIR]
 *
 * --only selects commands, and --dist names another build than this tree's.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

const { values } = parseArgs({
  options: {
    resources: { type: 'string', default: '3000,10000' },
    only: { type: 'string', default: '' },
    dist: { type: 'string' },
  },
});
if (values.dist === undefined) await buildAll();
const dist = resolve(values.dist ?? at('dist'));
const home = mkdtempSync(join(tmpdir(), 'bench-editing-'));
const env = { PATH: `${join(dist, 'bin')}:${process.env.PATH}`, HOME: home, CIB_file: join(home, 'cib.xml') };

const GROUP_SIZE = 11;
const NODES = ['n1', 'n2', 'n3'];
const REPEATS = 100;

/**
 * The CIB that each starts from, and the command. In `full`, each resource has a location constraint. In `groups`,
 * each group has one, and all resources are running. `banned` adds a ban of each group.
 */
const CASES = [
  ['full', 'crm configure show'],
  ['empty', 'crm configure load update all.crm'],
  ['full', 'crm configure load replace all.crm'],
  ['empty', 'crm configure apply all.crm'],
  ['full', 'crm configure filter "sed s/10s/11s/"'],
  ['empty', 'crm -f create.crm'],
  ['full', 'crm -f rename.crm'],
  ['full', 'crm -f delete.crm'],
  ['full', 'crm resource stop r1'],
  ['full', 'crm resource param r1 set state /run/r1'],
  ['full', 'pcs -f cib.xml resource update r1 fake=x'],
  ['full', 'pcs -f cib.xml constraint location r1 avoids n1'],
  ['full', 'crm configure group g $(cat ids)'],
  ['full', 'pcs -f cib.xml resource disable $(cat ids)'],
  ['full', 'pcs -f cib.xml resource delete $(cat ids)'],
  ['groups', 'crm resource stop "g*"'],
  ['groups', 'crm resource ban "g*" n1'],
  ['banned', 'crm resource clear "g*"'],
  ['groups', 'crm resource meta "g*" set priority 1'],
  ['groups', 'crm resource param "g*" set fake b'],
  ['groups', 'crm resource param "r*" set fake b'],
  ['groups', 'crm configure set "g*" meta.target-role Stopped'],
  ['groups', 'crm --dry-run node standby n1'],
  ['groups', 'crm -f copy.crm'],
  ['groups', 'crm -f set.crm'],
  ['groups', 'node update.mjs'],
].filter(([, command]) => new RegExp(values.only).test(command));

const sh = (script) => execFileSync('sh', ['-ec', script], { env, cwd: home, stdio: ['ignore', 'ignore', 'pipe'] });
const write = (name, lines) => writeFileSync(join(home, name), `${lines.join('\n')}\n`);
const range = (length) => Array.from({ length }, (_, i) => i);

const UPDATES = `
import { open } from '${join(dist, 'library', 'index.js')}';
const cluster = await open({ file: 'cib.xml' });
const transaction = await cluster.transaction();
for (let i = 0; i < ${REPEATS}; i++) await transaction.update(\`primitive r\${i} ocf:heartbeat:Dummy params fake=new\`);
await transaction.commit();
await cluster.close();`;

function load(name, statements) {
  write(`${name}.crm`, statements);
  sh(`cp empty.xml ${name}.xml; CIB_file=${name}.xml crm configure load update ${name}.crm`);
}

function prepareFull(ids) {
  const statements = [
    'property stonith-enabled=false',
    'node 1: n1',
    ...ids.map((id) => `primitive ${id} ocf:heartbeat:Dummy op monitor interval=10s`),
    ...ids.map((id) => `location on-${id} ${id} 100: n1`),
  ];
  write('ids', ids);
  write('all.crm', statements);
  write('create.crm', ['configure', ...statements]);
  write('rename.crm', ['configure', ...ids.map((id) => `rename ${id} new-${id}`)]);
  write('delete.crm', ['configure', ...ids.map((id) => `delete ${id}`)]);
  load('full', statements);
}

function prepareGroups(ids) {
  const groups = range(Math.ceil(ids.length / GROUP_SIZE));
  const operations = 'op monitor interval=10s op start timeout=20s op stop timeout=20s';
  load('groups', [
    'property stonith-enabled=false',
    ...NODES.map((name, i) => `node ${i + 1}: ${name}`),
    ...ids.map((id) => `primitive ${id} ocf:heartbeat:Dummy params fake=a ${operations}`),
    ...groups.map((i) => `group g${i} ${ids.slice(i * GROUP_SIZE, (i + 1) * GROUP_SIZE).join(' ')}`),
    ...groups.map((i) => `location on-g${i} g${i} 100: ${NODES[i % NODES.length]}`),
  ]);
  sh(`crm_simulate -x groups.xml -q true ${NODES.map((name) => `-u ${name}`).join(' ')} -S -O running.xml`);
  sh('mv running.xml groups.xml');
  sh('cp groups.xml banned.xml; CIB_file=banned.xml crm resource ban "g*" n1');
  const edited = range(Math.min(REPEATS, groups.length));
  write('copy.crm', ['configure', ...edited.map((i) => `copy g${i} c${i}`)]);
  write('set.crm', ['configure', ...edited.map((i) => `set r${i}.params.fake b`)]);
  write('update.mjs', [UPDATES]);
}

function costOf([start, command]) {
  sh(`cp ${start}.xml cib.xml; env time -f '%U %S %M' -o cost ${command}`);
  const [user, system, kilobytes] = readFileSync(join(home, 'cost'), 'utf8').split(' ').map(Number);
  return { seconds: user + system, megabytes: kilobytes / 1024 };
}

function measure(count) {
  const ids = range(count).map((i) => `r${i}`);
  sh('cibadmin --empty >empty.xml');
  if (CASES.some(([start]) => start === 'full' || start === 'empty')) prepareFull(ids);
  if (CASES.some(([start]) => start === 'groups' || start === 'banned')) prepareGroups(ids);
  return CASES.map(costOf);
}

const costText = ({ seconds, megabytes }) =>
  `${seconds.toFixed(2).padStart(6)} s ${megabytes.toFixed(0).padStart(5)} MB`;

try {
  const counts = values.resources.split(',').map(Number);
  const columns = counts.map(measure);
  console.log(
    `CPU time and peak memory at ${counts.join(' and ')} resources, and the ratio of the last time to the first`,
  );
  for (const [i, [, command]] of CASES.entries()) {
    const costs = columns.map((column) => column[i]);
    const ratio = costs.at(-1).seconds / costs[0].seconds;
    console.log(`${costs.map(costText).join('  ')}  ${ratio.toFixed(1).padStart(5)}  ${command}`);
  }
} finally {
  rmSync(home, { recursive: true, force: true });
}
