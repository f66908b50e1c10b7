// @ts-check
/** V8 line coverage of a test run, merged and mapped to the sources by c8, which tap depends on. */
import { readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { at, root, run } from '../../build/bootstrap.mjs';
import { runCommandsOnNode } from '../../build/compile.mjs';

const REPORT = at('dist', 'coverage');
const RAW = at('dist', 'coverage', 'v8');

/** Measures the processes that are started from now on. */
export function recordLines() {
  rmSync(REPORT, { recursive: true, force: true });
  process.env.NODE_V8_COVERAGE = RAW;
}

/**
 * The executable has no V8, so `dist/bin` runs on Node.js.
 * @param {Record<string, string>} env for each command
 */
export function recordLinesOfCommands(env) {
  // Many tests start commands with an environment of their own.
  runCommandsOnNode({ NODE_V8_COVERAGE: RAW, ...env });
}

/**
 * Such a module is never loaded.
 * @param {string} file a source file
 */
const hasOnlyTypes = (file) =>
  readFileSync(at('dist', 'js', file.replace(/\.ts$/, '.js')), 'utf8')
    .replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')
    .trim() === 'export {};';

/**
 * @param {readonly string[]} [directories] the only ones to measure; otherwise all, by top-level directory
 * @returns the rows of a table
 */
export function lineCoverage(directories) {
  delete process.env.NODE_V8_COVERAGE;
  console.error('Merging the coverage of all processes …');
  run(process.execPath, [
    at('node_modules', 'c8', 'bin', 'c8.js'),
    'report',
    '--merge-async',
    '--temp-directory',
    RAW,
    '--all',
    '--src',
    'dist/js',
    '--exclude',
    'dist/js/test/**',
    ...(directories ?? ['.']).flatMap((directory) => ['--include', join('dist/js', directory, '**')]),
    '--reporter',
    'json-summary',
    '--reporter',
    'html',
    '--reports-dir',
    REPORT,
  ]);
  rmSync(RAW, { recursive: true });
  const { total: _, ...files } = JSON.parse(readFileSync(`${REPORT}/coverage-summary.json`, 'utf8'));
  /** @type {Map<string, { covered: number, total: number }>} */
  const sums = new Map();
  for (const [path, { lines }] of Object.entries(files)) {
    const file = relative(root, path);
    if (directories && hasOnlyTypes(file)) continue;
    const directory = directories?.find((each) => file.startsWith(`${each}/`)) ?? file.replace(/\/.*/, '');
    const sum = sums.get(directory) ?? { covered: 0, total: 0 };
    sums.set(directory, { covered: sum.covered + lines.covered, total: sum.total + lines.total });
  }
  const all = { covered: 0, total: 0 };
  for (const sum of sums.values())
    Object.assign(all, { covered: all.covered + sum.covered, total: all.total + sum.total });
  const rows = [...sums.set('total', all)].map(([name, sum]) => {
    const percent = ((100 * sum.covered) / sum.total).toFixed(1);
    return `${name.padEnd(20)}${percent.padStart(6)}%  ${sum.covered} of ${sum.total} lines`;
  });
  return [...rows, `By file: ${relative(root, REPORT)}/index.html`];
}
