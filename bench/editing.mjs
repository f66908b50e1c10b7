/**
 * CPU time of editing commands on a CIB file, at one size and at ten times that size. Linear cost gives
 * a ratio of at most 10. Needs ocf:heartbeat:Dummy.
 *
 *   node bench/editing.mjs [--resources N]
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { values } = parseArgs({ options: { resources: { type: 'string', default: '300' } } });
const home = mkdtempSync(join(tmpdir(), 'bench-editing-'));
const env = { PATH: `${at('dist', 'bin')}:${process.env.PATH}`, HOME: home, CIB_file: join(home, 'cib.xml') };

/** The CIB that each starts from, and the command. */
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
];

/** User and system seconds of a command. */
function cpuOf(command) {
  const script = `${command} >/dev/null; times`;
  const children = execFileSync('sh', ['-ec', script], { env, cwd: home, encoding: 'utf8', stdio: 'pipe' }).split(
    '\n',
  )[1];
  return [...children.matchAll(/(\d+)m([\d.]+)s/g)].reduce((sum, [, m, s]) => sum + 60 * m + Number(s), 0);
}

function measure(count) {
  const ids = Array.from({ length: count }, (_, i) => `r${i}`);
  const write = (name, lines) => writeFileSync(join(home, name), `${lines.join('\n')}\n`);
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
  cpuOf('cibadmin --empty >empty.xml; cp empty.xml full.xml; CIB_file=full.xml crm configure load update all.crm');
  return CASES.map(([start, command]) => cpuOf(`cp ${start}.xml cib.xml; ${command}`));
}

try {
  const count = Number(values.resources);
  const [small, large] = [measure(count), measure(10 * count)];
  console.log(`seconds at ${count} and ${10 * count} resources, their ratio (goal: 13), the ratio to show (goal: 15)`);
  for (const [i, [, command]] of CASES.entries()) {
    const figures = [small[i], large[i], large[i] / small[i], large[i] / large[0]];
    console.log(`${figures.map((figure) => figure.toFixed(2).padStart(6)).join(' ')}  ${command}`);
  }
} finally {
  rmSync(home, { recursive: true, force: true });
}
