// @ts-check
/** npm run test:upstream: runs upstream's tests on our commands. See docs/design/upstream-suites.md. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { at, root } from '../../build/bootstrap.mjs';
import { buildExecutablesQuickly } from '../../build/compile.mjs';
import { judge } from './judge.mjs';
import { archive, missingRequirements, SUITES } from './suites.mjs';

/**
 * @import { ExpectedFailure, Result, Run } from './judge.mjs'
 * @import { Suite } from './suites.mjs'
 */

const EXPECTED_FAILURES = 'test/upstream/expected-failures.json';
const USAGE = `Usage: npm run test:upstream -- [--diff] [${SUITES.map(({ name }) => name).join('|')} [TEXT]]

  TEXT                    run the tests whose name contains TEXT
  --diff                  also show the expected failures, with their reasons and diffs
  METRONOME_UPSTREAM=DIR  the directory that holds the clones (.upstream)`;
const NAMESPACES = ['--net', '--mount', '--ipc', '--uts', '--pid', '--mount-proc', '--kill-child'];
const STALL_TIMEOUT_MINUTES = 10;
const PROGRESS_INTERVAL_MS = 10_000;

/**
 * @param {Suite} suite
 * @param {string} filter
 * @param {(result: Result) => void} onResult
 */
async function runDriver({ name, driver, sources }, filter, onResult) {
  const files = Buffer.concat(sources.map(archive));
  const child = spawn('unshare', [...NAMESPACES, 'test/upstream/sandbox.sh', driver, filter], {
    cwd: root,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const closed = once(child, 'close');
  // A sandbox that fails does not read its input; its exit status reports that.
  child.stdin.on('error', () => {}).end(files);

  /** @type {Run} */
  const run = { tests: [], results: [] };
  /** @param {string} error */
  const abort = (error) => {
    run.error = error;
    child.kill('SIGKILL');
  };
  const stall = setTimeout(abort, STALL_TIMEOUT_MINUTES * 60_000, `no result for ${STALL_TIMEOUT_MINUTES} minutes`);
  const progress = setInterval(() => {
    const selected = run.tests.filter((test) => test.includes(filter)).length;
    if (selected > 0) console.error(`${name}: ran ${run.results.length} of ${selected} …`);
  }, PROGRESS_INTERVAL_MS);
  process.once('exit', () => child.kill('SIGKILL'));

  for await (const line of createInterface(child.stdout)) {
    const message = JSON.parse(line);
    if (Array.isArray(message)) run.tests = message;
    else {
      run.results.push(message);
      onResult(message);
    }
    stall.refresh();
  }
  const [status, signal] = await closed;
  clearTimeout(stall);
  clearInterval(progress);
  if (status !== 0) run.error ??= signal ? `killed by ${signal}` : `exit status ${status}`;
  return run;
}

const args = process.argv.slice(2);
if (args.includes('--help')) {
  console.log(USAGE);
  process.exit(0);
}
const [suiteName, filter = '', ...extra] = args.filter((arg) => arg !== '--diff');
const suites = SUITES.filter(({ name }) => suiteName === undefined || name === suiteName);
const invalid = suites.length === 0 ? suiteName : extra[0];
const errors = invalid === undefined ? missingRequirements(suites) : [`Invalid argument '${invalid}'`, USAGE];
if (errors.length > 0) {
  console.error(errors.join('\n'));
  process.exit(2);
}

await buildExecutablesQuickly();
// unshare ignores these signals, so the exit handler must end the sandbox.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));

/** @type {Record<string, ExpectedFailure[]>} */
const lists = JSON.parse(readFileSync(at(EXPECTED_FAILURES), 'utf8'));
const summary = [];
for (const suite of suites) {
  console.error(`Running ${suite.name} …`);
  const expectedFailures = lists[suite.name] ?? [];
  const run = await runDriver(suite, filter, ({ name, failure }) => {
    if (failure === null) return;
    const reason = expectedFailures.find(({ tests }) => tests.includes(name))?.reason;
    if (!reason || args.includes('--diff')) console.log(`\n=== ${name}\n${reason ?? 'New failure.'}\n${failure}`);
  });
  const problems = judge(run, { size: suite.size, expectedFailures, filter });
  const count = `${run.results.filter(({ failure }) => failure === null).length} of ${run.results.length} passed`;
  summary.push(`${suite.name}: ${problems.length > 0 ? 'FAILED' : 'ok'}, ${count}`);
  summary.push(...problems.map((problem) => `  ${problem}`));
  if (problems.length > 0) process.exitCode = 1;
}
console.log(['', ...summary, `Expected failures are listed in ${EXPECTED_FAILURES}.`].join('\n'));
