/** Prints the progress of a test run, its failures, and the totals. */
import { lastVerdict, saveVerdict } from './results.mjs';
import { withSourceLines } from './source-lines.mjs';

const MAX_SLOWEST = 5;

/** The TAP output of a file without the lines of tests that passed. */
const failuresIn = (output) =>
  output
    .split('\n')
    .filter((line) => !/^\s*(?:ok \d|\d+\.\.\d|# Subtest|TAP version|$)/.test(line))
    .join('\n');

const duration = ({ seconds }) => `${seconds.toFixed(1)} s`;

export const verdictOf = ({ passed, failed, skips }) =>
  failed > 0 ? 'FAIL' : passed === 0 && skips.length > 0 ? 'skip' : 'ok';

export class Report {
  #results = [];
  #total;
  #isVerbose;

  constructor(total, isVerbose) {
    this.#total = total;
    this.#isVerbose = isVerbose;
  }

  get results() {
    return this.#results;
  }

  /** Adds the result of a check that follows the test files. */
  addCheck(name, result) {
    this.#total++;
    this.add({ name, id: name, passed: 0, failed: 0, skips: [], output: '', seconds: 0, ...result });
  }

  add(result) {
    this.#results.push(result);
    const { name, failed, problem, output } = result;
    const verdict = verdictOf(result);
    // A skip does not refute a failure that this run was to repeat.
    if (verdict !== 'skip' || lastVerdict(result.id) !== 'FAIL') saveVerdict(result.id, verdict);
    console.log(`[${this.#results.length}/${this.#total}] ${verdict} ${name} (${duration(result)})`);
    if (failed > 0 || this.#isVerbose)
      console.log([withSourceLines(failuresIn(output)), problem].filter(Boolean).join('\n'));
  }

  /** @returns whether every test passed or was skipped */
  finish() {
    const results = this.#results;
    const skips = results.flatMap((result) => result.skips);
    for (const reason of new Set(skips)) {
      console.log(`skipped ${skips.filter((each) => each === reason).length}: ${reason}`);
    }
    const slowest = results.toSorted((a, b) => b.seconds - a.seconds).slice(0, MAX_SLOWEST);
    if (results.length > 1)
      console.log(`slowest: ${slowest.map((result) => `${result.name} ${duration(result)}`).join(', ')}`);
    for (const { name, failed } of results) if (failed > 0) console.log(`failed: ${name}`);
    const sum = (field) => results.reduce((total, result) => total + result[field], 0);
    console.log(`${sum('passed')} passed, ${sum('failed')} failed, ${skips.length} skipped`);
    return sum('failed') === 0;
  }
}
