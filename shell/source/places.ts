/** Finds words in statements. */
import type { Culprit } from '../../lib/editing/checks.js';
import { expanded, mayUseVariables, usesIn } from '../grammar/variables.js';
import { type LogicalLine, scanWords, type Word } from '../grammar/words.js';
import type { Entry } from './entries.js';

/** A part of a statement's text, by offsets. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Lines and columns count from 1, and columns count UTF-16 code units. The end is exclusive. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
}

export const NAME = /[\p{L}\p{N}_.-]+/gu;
const NAME_CHARACTER = /[\p{L}\p{N}_.-]/u;

export const pointAt = (file: string, line = 1, column = 1): Place => ({
  file,
  line,
  column,
  endLine: line,
  endColumn: column,
});

export function placeOf({ file, line, statement }: Entry, { start, end }: Span): Place {
  if (!statement) return pointAt(file, line);
  const first = statement.line.place(start);
  const last = statement.line.place(Math.max(start, end - 1));
  return { file, ...first, endLine: last.line, endColumn: last.column + (end > start ? 1 : 0) };
}

/** The inverse of `place`: the offset of the first character at or after a position. */
export function offsetOf(logical: LogicalLine, line: number, column: number): number {
  let low = 0;
  let high = logical.text.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const place = logical.place(middle);
    if (place.line < line || (place.line === line && place.column < column)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The places where a text has a name, other than as a part of a longer one. */
export const spansOf = (text: string, name: string): Span[] => [...spansFrom(text, name, 0)];

function* spansFrom(text: string, name: string, from: number): Generator<Span, undefined> {
  for (let start = name === '' ? -1 : text.indexOf(name, from); start >= 0; start = text.indexOf(name, start + 1)) {
    const end = start + name.length;
    if (!NAME_CHARACTER.test(`${text[start - 1] ?? ''}${text[end] ?? ''}`)) yield { start, end };
  }
}

const scanned = new WeakMap<LogicalLine, readonly Word[]>();

/** Cached, because a long statement can have a finding for each of its words. */
export function wordsIn({ statement }: Entry): readonly Word[] {
  if (!statement) return [];
  if (!scanned.has(statement.line)) scanned.set(statement.line, scanWords(statement.line.text));
  return scanned.get(statement.line) as readonly Word[];
}

/** Whether a span overlaps or adjoins a `${NAME}`, so that an editor must not replace it. */
export const touchesVariable = ({ statement }: Entry, { start, end }: Span): boolean =>
  usesIn(statement?.line.text ?? '').some((use) => use.name !== undefined && use.start <= end && start <= use.end);

/** The first word that has a name only once its variables are replaced. */
function substitutedWord(entry: Entry, name: string, from: number): Word | undefined {
  const variables = entry.statement?.variables;
  const gains = (text: string): boolean => spansOf(expanded(text, variables), name).length > spansOf(text, name).length;
  return variables && wordsIn(entry).find(({ text, end }) => end > from && mayUseVariables(text) && gains(text));
}

const earlier = (a: Span | undefined, b: Span | undefined): Span | undefined =>
  a && b && b.start < a.start ? b : (a ?? b);

/** The statement's id, or its keyword if it has none. */
export function headSpan(entry: Entry): Span {
  const [keyword = { start: 0, end: 0 }] = wordsIn(entry);
  const [id = ''] = entry.ids;
  const written = spansFrom(entry.statement?.line.text ?? '', id, keyword.end).next().value;
  return earlier(written, substitutedWord(entry, id, keyword.end)) ?? keyword;
}

/** Where a statement has the word at fault, if it does. */
export function culpritSpan(entry: Entry, { word, after = [] }: Culprit): Span | undefined {
  const text = entry.statement?.line.text;
  if (text === undefined || !word) return undefined;
  const head = headSpan(entry);
  const next = (name: string, from: number): Span | undefined => {
    // A description or a path may contain the word by chance.
    for (const span of spansFrom(text, name, from)) if (standsAlone(text, wordsIn(entry), span)) return span;
    return substitutedWord(entry, name, from) ?? spansFrom(text, name, from).next().value;
  };
  const from = after.reduce((at: number, name) => next(name ?? '', at)?.end ?? at, head.end);
  return next(word, from) ?? next(word, head.end) ?? next(word, head.start);
}

/** Whether the span is a word, a name or a value, as opposed to a part of a value. */
function standsAlone(text: string, words: readonly Word[], { start, end }: Span): boolean {
  const word = words.find((each) => each.start <= start && end <= each.end);
  const before = text.slice(word?.start, start);
  const behind = text.slice(end, word?.end);
  return /^(?:[^=]*|[^=]*=["']?)$/.test(before) && (!before.includes('=') || /^["']?$/.test(behind));
}
