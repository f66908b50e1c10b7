import { repeated } from '../../../lib/editing/lists.js';
import { listed, plural } from '../output/text.js';
import { CommandLineError } from './errors.js';

/** Forms of arguments that many commands share. */

/** `name=value`. An empty value removes what is there. */
export function pair(word: string): readonly [name: string, value: string] {
  const at = word.indexOf('=');
  if (at < 0) throw new CommandLineError(`missing value of '${word}' option`);
  if (at === 0) throw new CommandLineError(`missing key in '${word}' option`);
  return [word.slice(0, at), word.slice(at + 1)];
}

/** `name=value …`; the same name may only come again with the same value. */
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

/** @throws CommandLineError if a word comes twice */
export function distinct(words: readonly string[]): void {
  const twice = new Set(repeated(words));
  if (twice.size > 0) throw new CommandLineError(`duplicate ${plural(twice.size, 'argument')}: ${listed(twice)}`);
}

/**
 * Words by the keyword before them, a list for each time that it comes: `a op x op y` with the keyword
 * `op` gives `{ '': [['a']], op: [['x'], ['y']] }`.
 * @throws CommandLineError if `first` is false and words come before any keyword
 */
export function byKeyword(
  words: readonly string[],
  keywords: readonly string[],
  first = true,
): Map<string, string[][]> {
  const found = new Map<string, string[][]>();
  let current: string[] | undefined;
  const begin = (keyword: string): void => {
    current = [];
    found.set(keyword, [...(found.get(keyword) ?? []), current]);
  };
  for (const word of words) {
    if (keywords.includes(word)) begin(word);
    else {
      if (!current && !first) throw new CommandLineError();
      if (!current) begin('');
      current?.push(word);
    }
  }
  return found;
}

/** Pairs of which only some names are known. @throws CommandLineError for others */
export function pairsOf(words: readonly string[], known: readonly string[]): Map<string, string> {
  const found = pairs(words);
  const others = [...found.keys()].filter((name) => !known.includes(name));
  if (others.length > 0) throw new CommandLineError(`Unknown ${plural(others, 'option')} ${listed(others)}`);
  return found;
}
