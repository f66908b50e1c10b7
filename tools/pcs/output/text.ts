/** Text formatting for pcs's messages and output. */

export const quoted = (names: Iterable<string>): string => [...names].map((name) => `'${name}'`).join(', ');

/** A sorted, quoted list. */
export const listed = (names: Iterable<string>): string => quoted([...names].sort(byCharacters));

export const byCharacters = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

const IRREGULAR: Readonly<Record<string, string>> = {
  is: 'are',
  has: 'have',
  does: 'do',
  it: 'they',
  was: 'were',
  property: 'properties',
};

/** The singular or plural for a count: `plural(2, 'option')`, `plural(2, 'is')`. */
export function plural(count: number | { readonly length: number }, word: string, many?: string): string {
  if ((typeof count === 'number' ? count : count.length) === 1) return word;
  if (many !== undefined) return many;
  if (IRREGULAR[word] !== undefined) return IRREGULAR[word];
  return /(?:s|x|o|ch|sh)$/.test(word) ? `${word}es` : `${word}s`;
}

export const indented = (lines: Iterable<string>, by = 2): string[] =>
  [...lines].map((line) => (line === '' ? line : ' '.repeat(by) + line));

/** A title with its lines indented; nothing if there are none. */
export const titled = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [title, ...indented(lines)];

/** A program's outputs as one message, without the empty ones. */
export const joinOutputs = (...texts: readonly string[]): string =>
  texts
    .map((text) => text.trim())
    .filter(Boolean)
    .join('\n');

/** Quote text that contains one of the characters. */
export function inQuotes(text: string, characters = /[= ]/): string {
  if (!characters.test(text)) return text;
  if (!text.includes('"')) return `"${text}"`;
  return text.includes("'") ? `"${text.replaceAll('"', '\\"')}"` : `'${text}'`;
}

/** `name=value`, quoted for display. */
export const pairText = ([name, value]: readonly [string, string]): string => `${inQuotes(name)}=${inQuotes(value)}`;

/** Quote a word for a POSIX shell. */
export const shellWord = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`;

/** `name=value …`, quoted for a shell. */
export const shellPairs = (pairs: Iterable<readonly [string, string]>): string =>
  [...pairs].map(([name, value]) => shellWord(`${name}=${value}`)).join(' ');

/** Sort by name, then by value. */
export const sortedPairs = <T extends readonly string[]>(pairs: Iterable<T>): T[] =>
  [...pairs].sort(
    (a, b) => byCharacters(a[0] as string, b[0] as string) || byCharacters(a[1] as string, b[1] as string),
  );

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1).toLowerCase();
