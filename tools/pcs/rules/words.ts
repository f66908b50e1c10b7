import type { PcsContext } from '../cli/context.js';
import { warnOfOlderWords } from '../cli/older.js';

/** Join a rule that was given as several arguments. */
export function ruleIn(words: readonly string[], context: PcsContext): string {
  if (words.length > 1) {
    context.reports.deprecation(
      'Specifying a rule as multiple arguments is deprecated and might be removed in a future release, specify the rule as a single string instead',
    );
  }
  const text = words.map((word) => (words.includes('date') ? withoutSpacesInDate(word) : word)).join(' ');
  const current = OLDER_DATES.reduce((rule, [pattern, replacement]) => rule.replace(pattern, replacement), text);
  if (current !== words.join(' ')) warnOfOlderWords(context.reports, words.join(' ').split(' '), current.split(' '));
  return current;
}

const PRECEDES_VALUE = /^(?:eq|ne|gte?|lte?|integer|number|string|version)$/;

/** Up to pcs 0.11, each argument was one word of the rule, so that a value could contain spaces and brackets. */
export const quotedValuesIn = (words: readonly string[]): string[] =>
  words.filter((word, at) => /[\s()]/.test(word) && PRECEDES_VALUE.test(words[at - 1] ?? ''));

/** The date expressions of pcs 0.10, and their replacements. */
const OLDER_DATES: readonly (readonly [RegExp, string])[] = [
  [/\bdate start=(\S+) gt\b/g, 'date gt $1'],
  [/\bdate end=(\S+) lt\b/g, 'date lt $1'],
  [/\bdate start=(\S+) end=(\S+) in_range\b/g, 'date in_range $1 to $2'],
  [/\bdate end=(\S+) start=(\S+) in_range\b/g, 'date in_range $2 to $1'],
  [/\b(date-spec(?: \S+=\S+)*) operation=date_spec\b/g, '$1'],
];

/** Up to pcs 0.11, a date could be one argument with spaces: `2030-01-01 12:00 +01:00`. */
const withoutSpacesInDate = (word: string): string =>
  /^(?:start=|end=)?\d{4}[\dW-]* +\d[\d:]*(?: *(?:Z|[+-][\d:]+))?$/.test(word)
    ? word.replace(/ +/, 'T').replaceAll(' ', '')
    : word;
