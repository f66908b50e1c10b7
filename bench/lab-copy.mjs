// @ts-check
/**
 * Time until `crm lab up --from` has an idle copy of three nodes with 50 resources.
 *
 *   node bench/lab-copy.mjs [--runs N]
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { values } = parseArgs({ options: { runs: { type: 'string', default: '5' } } });
const RESOURCES = 50;
const MEMBERS = ['disk', 'ip', 'db', 'app', 'proxy'];
const home = mkdtempSync(join(tmpdir(), 'bench-copy-'));
const env = { PATH: process.env['PATH'], HOME: home, METRONOME_LAB: join(home, 'lab') };

/** @param {string[]} words */
const lab = (...words) =>
  execFileSync(at('dist/bin/crm'), ['lab', ...words], { env, cwd: home, encoding: 'utf8', stdio: 'pipe' });

/** @param {string} file */
function secondsToCopy(file) {
  const began = performance.now();
  lab('up', '--from', file);
  const seconds = (performance.now() - began) / 1000;
  try {
    const started = lab('sh', 'n1', 'crm_mon', '-1').match(/acme:app\):\s+Started/g)?.length;
    if (started !== RESOURCES) throw new Error(`${started ?? 0} of ${RESOURCES} resources run`);
    lab('sh', 'n1', 'crm', '--force', 'snapshot', 'snapshot.xml');
  } finally {
    lab('down', '--delete');
  }
  return seconds;
}

try {
  const groups = Array.from({ length: RESOURCES / MEMBERS.length }, (_, i) => [
    ...MEMBERS.map((name) => `primitive ${name}${i} ocf:acme:app op monitor interval=10s`),
    `group g${i} ${MEMBERS.map((name) => name + i).join(' ')}`,
  ]);
  const lines = ['node 1: n1', 'node 2: n2', 'node 3: n3', 'primitive power stonith:fence_acme', ...groups.flat()];
  writeFileSync(join(home, 'cluster.crm'), `${lines.join('\n')}\n`);
  console.log(`median seconds of ${values.runs} runs, with ${RESOURCES} resources (goal: 10)`);
  for (const file of ['cluster.crm', 'snapshot.xml']) {
    const times = Array.from({ length: Number(values.runs) }, () => secondsToCopy(file)).sort((a, b) => a - b);
    console.log(`${times[times.length >> 1]?.toFixed(2)}  crm lab up --from ${file}`);
  }
} finally {
  rmSync(home, { recursive: true, force: true });
}
