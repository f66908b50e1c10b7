// @ts-check
/** Compares the results of an upstream suite with its expected failures. */

/**
 * @typedef {{ name: string, failure: string | null }} Result `failure` is a diff or a traceback
 * @typedef {{ reason: string, tests: string[] }} ExpectedFailure
 * @typedef {object} Run
 * @property {string[]} tests all of the suite's tests, whatever the filter
 * @property {Result[]} results
 * @property {string} [error] why the driver did not finish
 */

/**
 * @param {Run} run
 * @param {{ size: number, expectedFailures: ExpectedFailure[], filter: string }} expectation
 * @returns {string[]} the problems that fail the run
 */
export function judge({ tests, results, error }, { size, expectedFailures, filter }) {
  const problems = error ? [`ended early: ${error}`] : [];
  const known = new Set(tests);
  if (known.size !== size) problems.push(`found ${known.size} tests, expected ${size}`);
  if (known.size === 0) return problems;

  const selected = tests.filter((name) => name.includes(filter));
  if (selected.length === 0) problems.push(`no test name contains '${filter}'`);
  const finished = new Set(results.map(({ name }) => name));
  const missing = selected.filter((name) => !finished.has(name));
  if (missing.length > 0)
    problems.push(`no result for ${missing.length} of ${selected.length} tests, starting with: ${missing[0]}`);

  const listed = new Set(expectedFailures.flatMap((each) => each.tests));
  for (const name of listed) if (!known.has(name)) problems.push(`expected failure does not exist: ${name}`);
  for (const { name, failure } of results) {
    if (failure !== null && !listed.has(name)) problems.push(`new failure: ${name}`);
    if (failure === null && listed.has(name)) problems.push(`expected failure now passes: ${name}`);
  }
  return problems;
}
