/** The results of failover tests, as text and as TAP. */
import { assumptionsText } from '../../lib/prediction/audit-text.js';
import type { ScenarioResult } from '../../lib/scenarios/run.js';
import type { Paint } from '../syntax/paint.js';

export interface TestResult extends ScenarioResult {
  /** Why a lab could not run the scenario. A skipped scenario counts as neither passed nor failed. */
  readonly skipped?: string;
}

const titleOf = ({ name, node }: TestResult): string => (node === undefined ? name : `${name} (${node})`);

const indented = (text: string, indent: string): string => text.replace(/^(?=.)/gm, indent);

const failuresText = ({ file, failures, warnings = [] }: TestResult): string =>
  warnings.map((text) => `  WARNING: ${text}\n`).join('') +
  failures
    .map(
      ({ line, statement, problem, why }) =>
        `  ${file}:${line}: ${statement}\n    ${problem}\n${why ? `\n${indented(why, '    ')}\n` : ''}`,
    )
    .join('');

export const resultText = (result: TestResult, { state }: Paint): string =>
  result.skipped !== undefined
    ? `SKIP ${titleOf(result)}\n  ${result.skipped}\n`
    : `${result.passed ? state.ok('PASS') : state.error('FAIL')} ${titleOf(result)}\n${failuresText(result)}`;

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
      `${each.passed || each.skipped ? 'ok' : 'not ok'} ${at + 1} - ${titleOf(each).replace(/[\\#]/g, '\\$&')}${each.skipped ? ` # SKIP ${each.skipped}` : ''}\n${comment(failuresText(each))}`,
  );
  return `TAP version 13\n1..${results.length}\n${points.join('')}${comment(assumptionsText(results.flatMap((each) => each.assumptions)))}`;
}
