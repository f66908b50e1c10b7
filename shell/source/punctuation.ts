/** Marks each backslash that joins lines by mistake, and each typographic quote that stands for a real one. */
import type { CibError } from '../../cib/result/error.js';
import { FINDING_CODES, type FindingCode } from '../../lib/editing/checks.js';
import { misjoinsOf } from '../syntax/continuations.js';
import { typographicQuotesOf } from '../syntax/quotes.js';
import { type Diagnostic, diagnosticOf } from './diagnostic.js';
import { isXml, type Source } from './entries.js';

export function punctuationMistakes(source: Source): Diagnostic[] {
  if (isXml(source)) return [];
  return [
    ...misjoinsOf(source).map(({ code, error }) => onCharacter(code, error)),
    ...typographicQuotesOf(source).map((error) => onCharacter('quote-typographic', error)),
  ];
}

function onCharacter(code: FindingCode, error: CibError): Diagnostic {
  const diagnostic = diagnosticOf(error);
  return { ...diagnostic, endColumn: diagnostic.column + 1, code, severity: FINDING_CODES[code][0] };
}
