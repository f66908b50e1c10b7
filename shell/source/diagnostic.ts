import type { CibError } from '../../cib/result/error.js';
import type { FindingCode } from '../../lib/editing/checks.js';
import type { Entries, Entry } from './entries.js';
import {
  culpritSpan,
  headSpan,
  offsetOf,
  type Place,
  placeOf,
  pointAt,
  type Span,
  touchesVariable,
  wordsIn,
} from './places.js';

export interface Diagnostic extends Place {
  readonly code: FindingCode;
  /** A commit would be refused for an error. A note is no problem of the files. */
  readonly severity: 'error' | 'warning' | 'note';
  readonly message: string;
  /** The text that was probably meant in this place. */
  readonly replacement?: string;
}

/** @param span the word at fault; without it, the statement's id is marked and nothing can be replaced */
export const diagnosticAt = (
  entry: Entry,
  span: Span | undefined,
  { code, severity, message }: Pick<Diagnostic, 'code' | 'severity' | 'message'>,
  replacement?: string,
): Diagnostic => ({
  ...placeOf(entry, span ?? headSpan(entry)),
  severity,
  code,
  message,
  ...(span && replacement !== undefined && !touchesVariable(entry, span) && { replacement }),
});

function codeOf({ code, place }: CibError, entries: Entries | undefined): FindingCode {
  if (code === 'ENXIO') return 'reference-missing';
  if (code === 'EEXIST') return 'definition-duplicate';
  const entry = entries?.at(place.file, place.line ?? 0);
  if (entry?.statement?.line.detached !== undefined) return 'continuation-missing';
  return entry?.isBroken === false ? 'statement-invalid' : 'syntax-invalid';
}

/**
 * For an error that has a file, and usually a line.
 * @param meant a near miss of its word
 */
export function diagnosticOf(error: CibError, entries?: Entries, meant?: string): Diagnostic {
  const { file = '', line, column, word } = error.place;
  const hint = meant === undefined ? '' : ` (did you mean ${meant}?)`;
  const problem = {
    severity: 'error',
    code: codeOf(error, entries),
    message: [error.message + hint, ...error.details].join('; '),
  } as const;
  const entry = line === undefined ? undefined : entries?.at(file, line);
  const logical = entry?.statement?.line;
  if (!entry || !logical || line === undefined) return { ...pointAt(file, line, column), ...problem };
  if (word !== undefined || column === undefined)
    return diagnosticAt(entry, culpritSpan(entry, { word }), problem, meant);
  const start = offsetOf(logical, line, column);
  const end = wordsIn(entry).find((each) => each.end > start)?.end ?? start;
  return diagnosticAt(entry, { start, end }, problem);
}

export const byPlace = (a: Diagnostic, b: Diagnostic): number =>
  a.file === b.file ? a.line - b.line || a.column - b.column : a.file < b.file ? -1 : 1;
