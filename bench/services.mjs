/**
 * CPU time of `crm get services` and `crm describe`, paired with our `crm_mon -1`, on a CIB file. The resources run in
 * groups of four, each with a location and an order after the first group.
 *
 *   node bench/services.mjs [--resources N] [--runs N]
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { values } = parseArgs({
  options: { resources: { type: 'string', default: '1000' }, runs: { type: 'string', default: '11' } },
});
const home = mkdtempSync(join(tmpdir(), 'bench-services-'));
const env = { PATH: `${at('dist', 'bin')}:${process.env.PATH}`, HOME: home, CIB_file: join(home, 'cib.xml') };
const COMMANDS = ['crm_mon -1', 'crm get services', 'crm describe g0', 'crm describe n1'];

/** User and system seconds of a command. */
function cpuOf(command) {
  const output = execFileSync('bash', ['-ec', `${command} >/dev/null; times`], { env, cwd: home, stdio: 'pipe' });
  return [...String(output).matchAll(/(\d+)m([\d.]+)s/g)]
    .slice(2)
    .reduce((sum, [, m, s]) => sum + 60 * m + Number(s), 0);
}

function service(_, i) {
  const members = [...'abcd'].map((letter) => `g${i}-${letter}`);
  return [
    ...members.map((id) => `primitive ${id} ocf:heartbeat:Dummy op monitor interval=10s`),
    `group g${i} ${members.join(' ')}`,
    `location on-${i} g${i} 100: n${(i % 3) + 1}`,
    i > 0 ? `order after-${i} Mandatory: g0 g${i}` : '',
  ];
}

const median = (figures) => figures.sort((a, b) => a - b)[figures.length >> 1];

try {
  const services = Array.from({ length: Number(values.resources) / 4 }, service).flat();
  const nodes = [1, 2, 3].map((i) => `node ${i}: n${i}`);
  writeFileSync(join(home, 'all.crm'), ['property fencing-enabled=false', ...nodes, ...services].join('\n'));
  cpuOf('cibadmin --empty >cib.xml; crm -F configure load update all.crm');
  cpuOf('crm_simulate -x cib.xml -q true -u n1 -u n2 -u n3 -S -O cib.xml');
  cpuOf('crm get services g1 | grep running');
  const runs = Array.from({ length: Number(values.runs) }, () => COMMANDS.map(cpuOf));
  console.log('median CPU seconds, and the median ratio to crm_mon (goal: 2)');
  for (const [i, command] of COMMANDS.entries()) {
    const figures = [runs.map((run) => run[i]), runs.map((run) => run[i] / run[0])];
    console.log(`${figures.map((each) => median(each).toFixed(2)).join('  ')}  ${command}`);
  }
} finally {
  rmSync(home, { recursive: true, force: true });
}
