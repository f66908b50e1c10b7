/** The results of failover tests, as text and as TAP. */
import { assumptionsText } from '../../tools/prediction/audit-text.js';
import type { ScenarioResult } from '../../tools/prediction/scenarios/run.js';
import type { Paint } from '../syntax/paint.js';

const titleOf = ({ name, node }: ScenarioResult): string => (node === undefined ? name : `${name} (${node})`);

const indented = (text: string, indent: string): string => text.replace(/^(?=.)/gm, indent);

const failuresText = ({ file, failures, warnings = [] }: ScenarioResult): string =>
  warnings.map((text) => `  WARNING: ${text}\n`).join('') +
  failures
    .map(
      ({ line, statement, problem, why }) =>
        `  ${file}:${line}: ${statement}\n    ${problem}\n${why ? `\n${indented(why, '    ')}\n` : ''}`,
    )
    .join('');

export const resultText = (result: ScenarioResult, { state }: Paint): string =>
  `${result.passed ? state.ok('PASS') : state.error('FAIL')} ${titleOf(result)}\n${failuresText(result)}`;

export function countText(results: readonly ScenarioResult[]): string {
  const passed = results.filter((each) => each.passed).length;
  return `${passed} passed, ${results.length - passed} failed`;
}

export function resultsText(results: readonly ScenarioResult[], paint: Paint): string {
  const assumptions = assumptionsText(results.flatMap((each) => each.assumptions));
  return `${results
    .map((each) => resultText(each, paint))
    .join('')
    .trimEnd()}\n${assumptions}\n${countText(results)}\n`;
}

export function tapText(results: readonly ScenarioResult[]): string {
  const comment = (text: string): string => indented(text, '# ').replace(/^\n/gm, '');
  // In a description, `#` would begin a directive such as SKIP.
  const points = results.map(
    (each, at) =>
      `${each.passed ? 'ok' : 'not ok'} ${at + 1} - ${titleOf(each).replace(/[\\#]/g, '\\$&')}\n${comment(failuresText(each))}`,
  );
  return `TAP version 13\n1..${results.length}\n${points.join('')}${comment(assumptionsText(results.flatMap((each) => each.assumptions)))}`;
}
