/** The reference page of verification's findings, from the table of codes. */
import { FINDING_CODES } from '../lib/editing/checks.js';
import { inlineCode, table } from './markdown.js';

export const findingBlocks = (): string[] => [
  'A [commit](../commit-reference.md), `configure verify`, `crm check` and the language server run the same checks. ' +
    "Each finding has a `code` in the output of `-o json` and in an editor's diagnostics. Codes never change, so scripts should match them instead of messages.",
  table(
    ['Level', 'Effect'],
    [
      [
        'error',
        'Fails `check` and `verify`, and stops a commit unless it is forced. A problem that existed before a change does not stop its commit.',
      ],
      ['warning', 'Fails `check --strict`.'],
      [
        'note',
        'Changes no exit status. `verify` prints most [advice](../health.md#advice) as warnings, and a commit prints none.',
      ],
    ],
  ),
  '## Codes',
  table(
    ['Code', 'Level', 'Meaning'],
    Object.entries(FINDING_CODES).map(([code, row]) => [inlineCode(code), ...row]),
  ),
];
