/**
 * CPU time of the library on Node.js, on a CIB file whose resources run on three nodes. Each figure covers whole
 * processes, with Node's start and the agent that prints its metadata.
 *
 *   node bench/library.mjs [--resources N] [--runs N]
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildExecutables } from '../build/compile.mjs';

await buildExecutables();

const { values } = parseArgs({
  options: { resources: { type: 'string', default: '100' }, runs: { type: 'string', default: '7' } },
});
const EDITS = 100;
const home = mkdtempSync(join(tmpdir(), 'bench-library-'));
const env = { PATH: `${at('dist', 'bin')}:${process.env.PATH}`, HOME: home, CIB_file: join(home, 'cib.xml') };
const ids = Array.from({ length: Number(values.resources) }, (_, i) => `r${i}`);
const edits = Array.from({ length: EDITS }, (_, i) => [`${ids[i % ids.length]}.params.fake`, `v${i}`]);

const IMPORT = `import { open } from '${import.meta.resolve('metronome')}';`;
const BEGIN = `${IMPORT} const transaction = await (await open()).transaction();`;
const PLAN = `${BEGIN} await transaction.set('r0.params.fake', 'x');
  if ((await transaction.plan()).changes.length !== 1) throw new Error('expected one change');`;
const COMMIT = `${BEGIN} for (const edit of ${JSON.stringify(edits)}) await transaction.set(...edit);
  if (!(await transaction.commit()).changed) throw new Error('expected a change');`;

/** User and system seconds of a script. */
function cpuOf(script) {
  const output = execFileSync('bash', ['-ec', `{ ${script}; } >/dev/null; times`], { env, cwd: home, stdio: 'pipe' });
  return [...String(output).matchAll(/(\d+)m([\d.]+)s/g)]
    .slice(2)
    .reduce((sum, [, m, s]) => sum + 60 * m + Number(s), 0);
}

const cpuOnFreshCib = (script) => cpuOf(`cp start.xml cib.xml; ${script}`);

function medianOf(program) {
  writeFileSync(join(home, 'program.mjs'), program);
  const runs = Array.from({ length: Number(values.runs) }, () => cpuOnFreshCib(`'${process.execPath}' program.mjs`));
  return runs.sort((a, b) => a - b)[runs.length >> 1];
}

function print(figure, label) {
  console.log(`${figure.toFixed(3).padStart(7)}  ${label}`);
  return figure;
}

try {
  const nodes = [1, 2, 3].map((i) => `node ${i}: n${i}`);
  const resources = ids.map((id) => `primitive ${id} ocf:heartbeat:Dummy op monitor interval=10s`);
  writeFileSync(join(home, 'all.crm'), ['property fencing-enabled=false', ...nodes, ...resources].join('\n'));
  cpuOf('cibadmin --empty >cib.xml; crm -F configure load update all.crm');
  cpuOf('crm_simulate -x cib.xml -q true -u n1 -u n2 -u n3 -S -O start.xml');
  console.log(`median CPU seconds on Node.js ${process.versions.node}, with ${ids.length} resources`);
  print(medianOf(''), 'an empty program');
  print(medianOf(IMPORT), 'import');
  print(medianOf(PLAN), 'import, one edit and its plan (goal: 1)');
  const library = print(medianOf(COMMIT), `import, ${EDITS} edits and their commit`);
  const calls = edits.map((edit) => `crm configure set ${edit.join(' ')}`).join('; ');
  const commands = print(cpuOnFreshCib(calls), `${EDITS} crm calls, measured once`);
  print(library / commands, 'the ratio of these two (goal: 0.1)');
} finally {
  rmSync(home, { recursive: true, force: true });
}
