// @ts-check
/** Draws mutants, tries each and prints the results. It rewrites `dist/js`, so main.mjs loads it from a copy. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { at } from '../../../build/bootstrap.mjs';
import { runCommandsOnNode } from '../../../build/compile.mjs';
import { SUITES } from '../suites.mjs';
import { aliasTap } from '../tap-alias.mjs';
import { MutantRuns } from './mutant-runs.mjs';
import { measureReach } from './reach.mjs';
import { digest, readModule } from './sites.mjs';

/**
 * @typedef {object} Options
 * @property {string[]} paths source files and directories
 * @property {string} seed
 * @property {number} count
 * @property {number} seconds
 * @property {string[]} only ids or places, instead of a draw
 * @property {string[]} tests filters, instead of the usual tests
 * @property {string} cacheDirectory
 */

/** It edits the compiled text itself. */
const HAND_PICKED_MUTANTS = /breaks/;

/**
 * @param {string} path
 * @returns {string[]}
 */
function sourcesIn(path) {
  if (path.endsWith('.ts')) return [path];
  const names = readdirSync(at(path), { recursive: true, encoding: 'utf8' });
  return names.filter((name) => /(?<!\.d)\.ts$/.test(name)).map((name) => join(path, name));
}

/**
 * The unit tests, the simulations, and the integration tests that mirror the paths.
 * @param {Options} options
 */
function testFiles({ paths, tests }) {
  const directory = at('dist', 'js', 'test');
  const mirrors = paths.map((path) => path.split('/').slice(0, 2).join('/').replace(/\.ts$/, ''));
  const integration = ['simulator', 'merge', ...mirrors].map((name) => `integration/${name}`);
  /** @param {string} name */
  const isSelected = (name) =>
    tests.length > 0
      ? SUITES.coverage.includes(name) && tests.some((filter) => name.includes(filter))
      : SUITES.default.includes(name) || integration.some((prefix) => name.startsWith(prefix));
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.test.js') && !HAND_PICKED_MUTANTS.test(name) && isSelected(name))
    .sort()
    .map((name) => join(directory, name));
}

/**
 * Every mutant is equally likely.
 * @param {import('./sites.mjs').Mutant[]} mutants
 * @param {Options} options
 */
function draw(mutants, { seed, count, only }) {
  if (only.length > 0) return mutants.filter(({ id, place }) => only.includes(id) || only.includes(place));
  return mutants
    .map((mutant) => ({ mutant, lot: digest(`${seed} ${mutant.id}`) }))
    .sort((a, b) => (a.lot < b.lot ? -1 : 1))
    .slice(0, count)
    .map(({ mutant }) => mutant);
}

/**
 * @param {Options} options
 * @returns whether every mutant died
 */
export async function runCampaign(options) {
  const modules = [...new Set(options.paths.flatMap(sourcesIn))].map(readModule);
  const all = modules.flatMap(({ mutants }) => mutants);
  const drawn = draw(all, options);
  console.log(`${drawn.length} of ${all.length} mutants${options.only.length > 0 ? '' : `, --seed ${options.seed}`}`);
  if (drawn.length === 0) return false;

  aliasTap();
  runCommandsOnNode({});
  const cache = join(options.cacheDirectory, `reach-${digest(options.paths.toSorted().join())}.json`);
  const tests = await measureReach(testFiles(options), modules, cache);
  console.log(`The tests reach ${all.filter(({ id }) => tests.some(({ reached }) => reached.has(id))).length} of all`);

  const runs = new MutantRuns(tests, options.seconds);
  const counts = { killed: 0, timeout: 0, survived: 0, unreached: 0 };
  for (const [index, mutant] of drawn.entries()) {
    const started = performance.now();
    const { verdict, detail } = await runs.run(mutant);
    counts[verdict]++;
    const seconds = ((performance.now() - started) / 1000).toFixed(1);
    console.log(
      `[${index + 1}/${drawn.length}] ${verdict} ${mutant.id} ${mutant.place} ${mutant.change} (${seconds} s)`,
    );
    if (detail) console.log(`    ${detail}`);
  }
  const totals = Object.entries(counts).map(([verdict, count]) => `${count} ${verdict}`);
  console.log(totals.join(', '));
  return counts.survived + counts.unreached === 0;
}
