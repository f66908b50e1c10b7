/**
 * Runs test files. Unit tests share one process for each top-level directory, and integration tests for each directory.
 *
 * Tap's own runner starts a process per file, and loading the modules takes longer than most of our tests.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Parser } from 'tap-parser';
import { at, root } from '../../build/bootstrap.mjs';
import { Report } from './report.mjs';
import { aliasTap } from './tap-alias.mjs';

/** Time for tap to report its own timeout before the process is killed. */
const KILL_GRACE_SECONDS = 30;
/** Matches a file that runs itself again, waits on a terminal, or does work before its tests begin. */
const NEEDS_OWN_PROCESS = /from '.*\/(?:namespace|pty)\.js'|^const .* = await /m;
/** These only compute, for a long time, and leave nothing to tear down after a crash. */
const SIMULATIONS = /^(?:integration\/)?(?:merge|simulator)\//;
/** Roughly how many ordinary files take as long as one of them. */
const FILES_PER_SIMULATION = 20;
const UNTRACKED = `--import=${new URL('./untracked.mjs', import.meta.url)}`;
/** Directories whose files run long enough that they are better run in parallel. */
const SLOW_DIRECTORIES = new Set([
  'companions',
  'integration/docs',
  'integration/simulator',
  'long',
  'simulator',
  'system',
]);

export const nameOf = (file) => relative(at('dist', 'js', 'test'), file).replace(/\.test\.js$/, '');
const isSimulation = ([file]) => SIMULATIONS.test(nameOf(file));

export async function runTests(files, suite) {
  const env = { ...suite.env, ...process.env, TAP_TIMEOUT: String(suite.fileTimeoutSeconds) };
  if (env.FIRST_SEED) console.log(`To repeat this run, set FIRST_SEED=${env.FIRST_SEED}`);
  aliasTap();
  const report = new Report(files.length);
  const batches = batchesOf(files);
  const work = async (_, job) => {
    // The batches that mostly wait come last. One job starts there, while the others keep the processors busy.
    while (batches.length > 0) await runBatch(job === 0 ? batches.pop() : batches.shift(), env, report);
  };
  await Promise.all(Array.from({ length: Number(env.JOBS) || suite.jobs }, work));
  return report;
}

/** The files of each process: the longest first, so that none runs alone at the end. */
export function batchesOf(files) {
  const shared = new Map();
  const single = [];
  for (const file of files) {
    const [directory] = nameOf(file).split('/');
    const source = readFileSync(file, 'utf8');
    const group = directory === 'integration' ? dirname(nameOf(file)) : directory;
    if (SLOW_DIRECTORIES.has(group) || NEEDS_OWN_PROCESS.test(source)) single.push([file]);
    else shared.set(group, [...(shared.get(group) ?? []), file]);
  }
  const weight = (batch) => (isSimulation(batch) ? FILES_PER_SIMULATION : batch.length);
  return [...shared.values(), ...single].sort((a, b) => weight(b) - weight(a));
}

class FileResult {
  passed = 0;
  failed = 0;
  skips = [];
  output = '';
  #started = performance.now();

  constructor(file) {
    this.name = nameOf(file);
  }

  count({ ok, skip, todo }) {
    const reason = skip || todo;
    if (reason) this.skips.push(reason === true ? 'no reason given' : reason);
    else if (ok) this.passed++;
    else this.failed++;
  }

  /**
   * @param problem why the file fails even if none of its assertions did
   * @param ms tap's own timing. The output of a shared process can lag several files behind.
   */
  finish(problem, ms) {
    this.seconds = (ms ?? performance.now() - this.#started) / 1000;
    this.problem = problem;
    if (problem) this.failed ||= 1;
    return this;
  }
}

export function argumentsFor(files) {
  if (files.length > 1) return [UNTRACKED, at('test', 'runner', 'process.mjs'), ...files];
  return isSimulation(files) ? [UNTRACKED, ...files] : files;
}

async function runBatch(files, env, report) {
  const waiting = [...files];
  let current = new FileResult(waiting.shift());
  let earlierFileFailed = false;
  const parser = new Parser();
  const record = (text) => {
    current.output += text;
  };
  parser.on('line', record);
  parser.on('result', (result) => current.count(result));
  // In a shared process each top-level test is a file. The last one ends with the process.
  parser.on('assert', ({ ok, name, time }) => {
    if (waiting.length === 0 || !name.endsWith('.test.js')) return;
    earlierFileFailed ||= !ok;
    report.add(current.finish(ok ? undefined : `not ok: ${name}`, time));
    current = new FileResult(waiting.shift());
  });

  const child = spawn(process.execPath, ['--enable-source-maps', ...argumentsFor(files)], {
    cwd: root,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
    killSignal: 'SIGKILL',
    timeout: (files.length * Number(env.TAP_TIMEOUT) + KILL_GRACE_SECONDS) * 1000,
  });
  child.stdout.setEncoding('utf8').on('data', (text) => parser.write(text));
  child.stderr.setEncoding('utf8').on('data', record);
  const [status, signal] = await exitOf(child);
  const hasPlan = parser.planEnd !== -1;
  parser.end();

  const { skipAll, skipReason } = parser.results.plan;
  if (hasPlan && skipAll) current.count({ skip: skipReason.replace(/^SKIP\s*/, '') || true });
  let problem;
  if (signal) problem = `killed by ${signal}`;
  else if (!hasPlan) problem = `exited with status ${status} before all tests had run`;
  else if (!earlierFileFailed && (status !== 0 || !parser.ok)) problem = `exited with status ${status}`;
  report.add(current.finish(problem));
  // A crash leaves the remaining files to a new process.
  if (waiting.length > 0) await runBatch(waiting, env, report);
}

async function exitOf(child) {
  const closed = once(child, 'close');
  const exit = await once(child, 'exit');
  // A process that the test left behind can keep the pipes open forever.
  await Promise.race([closed, setTimeout(1000, undefined, { ref: false })]);
  child.stdout.destroy();
  child.stderr.destroy();
  return exit;
}
