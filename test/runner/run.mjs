/** Runs batches of test files in parallel processes, and reads their results. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { Parser } from 'tap-parser';
import { at, root } from '../../build/bootstrap.mjs';
import { jobsFor, takeBatch } from './schedule.mjs';
import { aliasTap } from './tap-alias.mjs';

/** Time for tap to report its own timeout before the process is killed. */
const KILL_GRACE_SECONDS = 30;
const UNTRACKED = `--import=${new URL('./untracked.mjs', import.meta.url)}`;
/** Tests allocate much that is short-lived, so a larger young generation saves most garbage collections. */
const HEAP_OPTIONS = ['--min-semi-space-size=32', '--max-semi-space-size=64'];

/** @param recorder the environment for the suites whose commands are recorded */
export async function runTests(batches, recorder, report) {
  const packages = mkdtempSync(at('dist', 'test-packages-'));
  process.on('exit', () => rmSync(packages, { recursive: true, force: true }));
  const envOf = (suite) => ({
    ...suite.env,
    ...process.env,
    // The tests of a run share the packages that they build.
    METRONOME_TEST_PACKAGES: packages,
    ...(suite.recordsCommands && recorder),
    TAP_TIMEOUT: String(suite.fileTimeoutSeconds),
  });
  if (batches.length === 0) return;
  const { FIRST_SEED } = envOf(batches[0][0].suite);
  if (FIRST_SEED) console.log(`To repeat this run, set FIRST_SEED=${FIRST_SEED}`);
  aliasTap();
  const waiting = [...batches];
  const work = async (job) => {
    for (let batch; (batch = takeBatch(waiting, job)); ) await runBatch(batch, envOf(batch[0].suite), report);
  };
  await Promise.all(jobsFor(batches, Number(process.env.JOBS)).map(work));
}

class FileResult {
  passed = 0;
  failed = 0;
  skips = [];
  output = '';
  #started = performance.now();

  constructor({ name, id }) {
    this.name = name;
    this.id = id;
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

export const argumentsFor = (files) =>
  files.length > 1 ? [UNTRACKED, at('test', 'runner', 'process.mjs'), ...files] : [UNTRACKED, ...files];

async function runBatch(tests, env, report) {
  const files = tests.map(({ file }) => file);
  const waiting = [...tests];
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

  const child = spawn(process.execPath, [...HEAP_OPTIONS, ...argumentsFor(files)], {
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
