import { addTo, repeated } from '../../../cib/order/lists.js';
import { listed, plural } from '../output/text.js';
import { CommandLineError } from './errors.js';

/** Parsers for common argument forms. */

/** Parse `name=value`. The value may be empty. */
export function pair(word: string): readonly [name: string, value: string] {
  const at = word.indexOf('=');
  if (at < 0) throw new CommandLineError(`missing value of '${word}' option`);
  if (at === 0) throw new CommandLineError(`missing key in '${word}' option`);
  return [word.slice(0, at), word.slice(at + 1)];
}

/** Parse `name=value …`. A repeated name must have the same value. */
export function pairs(words: readonly string[]): Map<string, string> {
  const found = new Map<string, string>();
  for (const [name, value] of words.map(pair)) {
    const before = found.get(name);
    if (before !== undefined && before !== value) {
      const values = [...new Set(words.map(pair).flatMap(([other, text]) => (other === name ? [text] : [])))].sort();
      const all = `'${values.slice(0, -1).join("', '")}' and '${values.at(-1)}'`;
      throw new CommandLineError(`duplicate option '${name}' with different values ${all}`);
    }
    found.set(name, value);
  }
  return found;
}

/** @throws CommandLineError for duplicate arguments */
export function rejectDuplicates(words: readonly string[]): void {
  const duplicates = new Set(repeated(words));
  if (duplicates.size > 0)
    throw new CommandLineError(`duplicate ${plural(duplicates.size, 'argument')}: ${listed(duplicates)}`);
}

/**
 * Group arguments by the preceding keyword, with one list per occurrence: `a op x op y` gives
 * `{ '': [['a']], op: [['x'], ['y']] }`.
 * @throws CommandLineError if `allowLeading` is false and arguments precede the first keyword
 */
export function byKeyword(
  words: readonly string[],
  keywords: readonly string[],
  allowLeading = true,
): Map<string, string[][]> {
  const found = new Map<string, string[][]>();
  let current: string[] | undefined;
  const startGroup = (keyword: string): void => {
    current = [];
    addTo(found, keyword, current);
  };
  for (const word of words) {
    if (keywords.includes(word)) startGroup(word);
    else {
      if (!current && !allowLeading) throw new CommandLineError();
      if (!current) startGroup('');
      current?.push(word);
    }
  }
  return found;
}

/** The result of `byKeyword`. */
export type Groups = ReadonlyMap<string, string[][]>;

/** The arguments after all occurrences of a keyword. */
export const argsAfter = (groups: Groups, keyword: string): string[] => groups.get(keyword)?.flat() ?? [];

/**
 * Like `byKeyword`.
 * @throws CommandLineError for a repeated keyword
 */
export function byUniqueKeyword(words: readonly string[], keywords: readonly string[], allowLeading = true): Groups {
  const groups = byKeyword(words, keywords, allowLeading);
  for (const [keyword, lists] of groups) {
    if (lists.length > 1) throw new CommandLineError(`'${keyword}' cannot be used more than once`);
  }
  return groups;
}

/**
 * Parse `[<id>] [<name>=<value>]…`.
 * @throws CommandLineError for an unknown name
 */
export function idAndPairs(words: readonly string[], known: readonly string[]) {
  const id = words[0]?.includes('=') ? undefined : words[0];
  return { id, options: pairsOf(id === undefined ? words : words.slice(1), known) };
}

/**
 * Like `pairs`.
 * @throws CommandLineError for an unknown name
 */
export function pairsOf(words: readonly string[], known: readonly string[]): Map<string, string> {
  const found = pairs(words);
  const unknown = [...found.keys()].filter((name) => !known.includes(name));
  if (unknown.length > 0) throw new CommandLineError(`Unknown ${plural(unknown, 'option')} ${listed(unknown)}`);
  return found;
}
