/** The other suites run on Node.js. This one runs the scheduler and the daemons' cores as the packages' machine code. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { NEEDS_CASES, repository } from '../harness/repository.js';
import { findSuite } from '../lib/scheduler/cases.js';
import { FIRST_SEED, seedsOr } from '../simulator/seeds.js';

const ROOT = repository(dirname(fileURLToPath(import.meta.url)));
const BUN = join(ROOT, 'node_modules', 'bun', 'bin', 'bun.exe');

t.test('machine code', { timeout: 0, skip: !existsSync(BUN) && 'Bun is missing' }, async (t) => {
  const outfile = join(t.testdir(), 'program');
  const entry = join(ROOT, 'test', 'harness', 'machine-code.ts');
  const options = JSON.stringify({ outfile, entry, aot: true, identity: { id: 'test', commit: 'test' } });
  const run = (program: string, ...args: string[]): string[] => {
    const { status, stdout, stderr } = spawnSync(program, args, { encoding: 'utf8' });
    if (status !== 0) throw new Error(`${args.join(' ')} exited with ${status}:\n${stdout.slice(-200)}${stderr}`);
    return stdout.split('\n').filter(Boolean);
  };
  run(BUN, join(ROOT, 'build', 'bun', 'compile.js'), options);

  await t.test('simulator seeds', async (t) => {
    const seeds = Array.from({ length: seedsOr(10) }, (_, index) => `passed ${FIRST_SEED + index}`);
    t.same(run(outfile, 'seeds', String(FIRST_SEED), String(seeds.length)), seeds);
  });

  const suite = findSuite();
  await t.test("Pacemaker's scheduler cases", { skip: !suite && NEEDS_CASES }, async (t) => {
    const known = readFileSync(join(ROOT, 'test/lib/scheduler/known-failures.txt'), 'utf8').split('\n');
    const results = suite?.names.map((name) => `${known.includes(name) ? 'failed' : 'passed'} ${name}`);
    t.same(run(outfile, 'cases'), results);
  });
});
