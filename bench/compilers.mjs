/**
 * The CPU time of commands as bytecode, as a multiple of their time when compiled ahead of time. Both executables are
 * built from this tree, and run alternately on a CIB file. Needs GNU time and ocf:heartbeat:Dummy.
 *
 *   node bench/compilers.mjs [--resources N,N...] [--rounds N]
 */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { at, findBun } from '../build/bootstrap.mjs';
import { buildAll, compileExecutable } from '../build/compile.mjs';
import { identifyBuild } from '../build/identity.mjs';

const { values } = parseArgs({
  options: { resources: { type: 'string', default: '300,3000' }, rounds: { type: 'string', default: '5' } },
});
if (process.env.METRONOME_BYTECODE) throw new Error('Unset METRONOME_BYTECODE: dist/ must be compiled ahead of time');
await buildAll();

const NODES = ['n1', 'n2', 'n3'];
const COMMANDS = [
  'crm_mon -1',
  'crm configure show',
  'crm resource stop r1',
  'pcs -f cib.xml resource update r1 fake=x',
  'crm_simulate --run --xml-file cib.xml',
  'crm --dry-run node standby n1',
];
/** GNU time counts in units of 10 ms, so small configurations repeat a command until it has seen this many resources. */
const RESOURCES_PER_SAMPLE = 1500;

const home = mkdtempSync(join(tmpdir(), 'bench-compilers-'));
const MACHINE_CODE = at('dist');
const BYTECODE = join(home, 'bytecode');

function sh(dist, script) {
  const env = { PATH: `${join(dist, 'bin')}:${process.env.PATH}`, HOME: home, CIB_file: join(home, 'cib.xml') };
  execFileSync('sh', ['-ec', script], { env, cwd: home, stdio: ['ignore', 'ignore', 'pipe'] });
}

/** Writes running.xml, in which all resources are running. */
function prepare(count) {
  const statements = [
    'property fencing-enabled=false',
    ...NODES.map((name, i) => `node ${i + 1}: ${name}`),
    ...Array.from({ length: count }, (_, i) => `primitive r${i} ocf:heartbeat:Dummy op monitor interval=10s`),
  ];
  writeFileSync(join(home, 'all.crm'), `${statements.join('\n')}\n`);
  sh(MACHINE_CODE, 'cibadmin --empty >cib.xml; crm configure load update all.crm');
  sh(MACHINE_CODE, `crm_simulate -x cib.xml -q true ${NODES.map((name) => `-u ${name}`).join(' ')} -S -O running.xml`);
}

function cpuSeconds(dist, command, repeats) {
  sh(dist, `env time -f '%U %S' -o cost sh -ec '${`cp running.xml cib.xml; ${command};`.repeat(repeats)}'`);
  const [user, system] = readFileSync(join(home, 'cost'), 'utf8').split(' ').map(Number);
  return (user + system) / repeats;
}

const median = (numbers) => numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)];

try {
  for (const name of ['bin', 'koffi'])
    cpSync(at('dist', name), join(BYTECODE, name), { recursive: true, verbatimSymlinks: true });
  compileExecutable(findBun(), { outfile: join(BYTECODE, 'metronome'), identity: identifyBuild(), aot: false });
  for (const count of values.resources.split(',').map(Number)) {
    prepare(count);
    const repeats = Math.ceil(RESOURCES_PER_SAMPLE / count);
    console.log(`${count} resources: the median CPU time as machine code and as bytecode, and the median ratio`);
    for (const command of COMMANDS) {
      const pairs = Array.from({ length: Number(values.rounds) }, () =>
        [MACHINE_CODE, BYTECODE].map((dist) => cpuSeconds(dist, command, repeats)),
      );
      const times = [0, 1].map((side) => `${median(pairs.map((pair) => pair[side])).toFixed(2)} s`);
      console.log(`  ${times.join('  ')}  ${median(pairs.map(([a, b]) => b / a)).toFixed(1)}  ${command}`);
    }
  }
  console.log(`Load average: ${loadavg()[0].toFixed(1)}`);
} finally {
  rmSync(home, { recursive: true, force: true });
}
