/**
 * Runs test files. The files of a directory share one process, except those that start processes themselves.
 *
 * Tap's own runner starts a process per file, and loading the modules takes longer than most of our tests.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Parser } from 'tap-parser';
import { at, root } from '../bootstrap.mjs';
import { Report } from './report.mjs';

/** Time for tap to report its own timeout before the process is killed. */
const KILL_GRACE_SECONDS = 30;
/** Matches a file that starts processes, or does work before its tests begin. */
const NEEDS_OWN_PROCESS = /from '(?:node:child_process|.*\/(?:namespace|process|pty)\.js)'|^const .* = await /m;
/** Directories whose files run long enough that they are better run in parallel. */
const SLOW_DIRECTORIES = new Set(['companions', 'long', 'simulator', 'system']);

const nameOf = (file) => relative(at('dist', 'js', 'test'), file).replace(/\.test\.js$/, '');

export async function runTests(files, suite) {
  const env = { ...suite.env, ...process.env, TAP_TIMEOUT: String(suite.fileTimeoutSeconds) };
  if (env.FIRST_SEED) console.log(`To repeat this run, set FIRST_SEED=${env.FIRST_SEED}`);
  const report = new Report(files.length);
  const batches = batchesOf(files);
  const work = async (_, job) => {
    // The batches that mostly wait come last. One job starts there, while the others keep the processors busy.
    while (batches.length > 0) await runBatch(job === 0 ? batches.pop() : batches.shift(), env, report);
  };
  await Promise.all(Array.from({ length: Number(env.JOBS) || suite.jobs }, work));
  return report;
}

/** The files of each process: shared processes first. */
function batchesOf(files) {
  const shared = new Map();
  const single = [];
  for (const file of files) {
    const [directory] = nameOf(file).split('/');
    if (SLOW_DIRECTORIES.has(directory) || NEEDS_OWN_PROCESS.test(readFileSync(file, 'utf8'))) single.push([file]);
    else shared.set(directory, [...(shared.get(directory) ?? []), file]);
  }
  return [...shared.values(), ...single];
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

  /** @param problem why the file fails even if none of its assertions did */
  finish(problem) {
    this.seconds = (performance.now() - this.#started) / 1000;
    this.problem = problem;
    if (problem) this.failed ||= 1;
    return this;
  }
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
  parser.on('assert', ({ ok, name }) => {
    if (waiting.length === 0 || !name.endsWith('.test.js')) return;
    earlierFileFailed ||= !ok;
    report.add(current.finish(ok ? undefined : `not ok: ${name}`));
    current = new FileResult(waiting.shift());
  });

  const args = files.length === 1 ? files : [at('build', 'test', 'process.mjs'), ...files];
  const child = spawn(process.execPath, ['--enable-source-maps', ...args], {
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
