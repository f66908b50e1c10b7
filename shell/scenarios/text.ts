/** The results of failover tests, as text and as TAP. */

import type { LiveResult } from '../../lib/live-test/result.js';
import { observationLines, titleOf } from '../../lib/live-test/text.js';
import { assumptionsText } from '../../lib/prediction/audit-text.js';
import type { Paint } from '../syntax/paint.js';

/** Each engine's result is a subset of the live test's. A skipped scenario counts as neither passed nor failed. */
export type TestResult = LiveResult;

const indented = (text: string, indent: string): string => text.replace(/^(?=.)/gm, indent);

const failuresText = ({ file, failures, warnings = [] }: TestResult): string =>
  warnings.map((text) => `  WARNING: ${text}\n`).join('') +
  failures
    .map(
      ({ line, statement, problem, why }) =>
        `  ${file}:${line}: ${statement}\n    ${problem}\n${why ? `\n${indented(why, '    ')}\n` : ''}`,
    )
    .join('');

const detailsText = (result: TestResult): string =>
  failuresText(result) +
  observationLines(result)
    .map((line) => `  ${line}\n`)
    .join('');

export const resultText = (result: TestResult, { state }: Paint): string =>
  result.skipped !== undefined
    ? `SKIP ${titleOf(result)}\n  ${result.skipped}\n`
    : `${result.passed ? state.ok('PASS') : state.error('FAIL')} ${titleOf(result)}\n${detailsText(result)}`;

export function countText(results: readonly TestResult[]): string {
  const passed = results.filter((each) => each.passed).length;
  const skipped = results.filter((each) => each.skipped !== undefined).length;
  return `${passed} passed, ${results.length - passed - skipped} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

export const summaryText = (results: readonly TestResult[]): string =>
  `${assumptionsText(results.flatMap((each) => each.assumptions))}\n${countText(results)}\n`;

export function resultsText(results: readonly TestResult[], paint: Paint): string {
  return `${results
    .map((each) => resultText(each, paint))
    .join('')
    .trimEnd()}\n${summaryText(results)}`;
}

export function tapText(results: readonly TestResult[]): string {
  const comment = (text: string): string => indented(text, '# ').replace(/^\n/gm, '');
  // In a description, `#` would begin a directive such as SKIP.
  const points = results.map(
    (each, at) =>
      `${each.passed || each.skipped ? 'ok' : 'not ok'} ${at + 1} - ${titleOf(each).replace(/[\\#]/g, '\\$&')}${each.skipped ? ` # SKIP ${each.skipped}` : ''}\n${comment(detailsText(each))}`,
  );
  return `TAP version 13\n1..${results.length}\n${points.join('')}${comment(assumptionsText(results.flatMap((each) => each.assumptions)))}`;
}
