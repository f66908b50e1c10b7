import { FINDING_CODES } from '../../lib/editing/checks.js';
import { misjoinsOf } from '../syntax/continuations.js';
import { type Diagnostic, diagnosticOf } from './diagnostic.js';
import { isXml, type Source } from './entries.js';

/** Marks each backslash that joins lines by mistake. */
export const misjoinedLines = (source: Source): Diagnostic[] =>
  (isXml(source) ? [] : misjoinsOf(source)).map(({ code, error }) => {
    const diagnostic = diagnosticOf(error);
    return { ...diagnostic, endColumn: diagnostic.column + 1, code, severity: FINDING_CODES[code][0] };
  });
