import type { Session } from '../session.js';
import { type Expectation, except } from './expectation.js';
import type { OptionTable } from './options.js';
import type { Reader } from './reader.js';

/** A parser for a command's arguments, which also provides their completions and usage line. */
export interface Grammar<T> {
  readonly usage: string;
  /** The command's options. `read` finds their values in the reader. */
  readonly options?: OptionTable;
  read(reader: Reader, session: Session): T;
}

/** One word. */
export const word = (expectation: Expectation): Grammar<string> => ({
  usage: expectation.title,
  read: (reader) => {
    reader.expect(expectation);
    return reader.done ? reader.fail(`Expected ${expectation.title}`) : reader.any(expectation);
  },
});

/** One of the given keywords. */
export const choice = <const W extends string>(...words: readonly W[]): Grammar<W> => {
  const usage = words.length === 1 ? (words[0] as string) : `{${words.join('|')}}`;
  return {
    usage,
    read: (reader) => (reader.keyword(...words) as W | undefined) ?? reader.fail(`Expected ${words.join(' or ')}`),
  };
};

/** An optional trailing argument. */
export const optional = <T>(grammar: Grammar<T>): Grammar<T | undefined> => ({
  usage: `[${grammar.usage}]`,
  read(reader, session) {
    if (!reader.done) return grammar.read(reader, session);
    if (!reader.hasGap) recordCompletions(grammar, reader, session);
    reader.hasGap = true;
    return undefined;
  },
});

/** A repeated argument, up to the end of the line. */
export const many = <T>(grammar: Grammar<T>, min: 0 | 1 = 0): Grammar<T[]> => ({
  usage: min === 0 ? `[${grammar.usage} ...]` : `${grammar.usage} [${grammar.usage} ...]`,
  read(reader, session) {
    const values: T[] = [];
    const { at, expected } = reader;
    while (!reader.done || values.length < min) values.push(grammar.read(reader, session));
    const known = expected.length;
    const given = reader.words.slice(at).map(({ text }) => text);
    recordCompletions(grammar, reader, session);
    expected.push(...expected.splice(known).map((expectation) => except(expectation, given)));
    return values;
  },
});

/** Optional keywords in any order, each at most once. */
export const flags = <const W extends string>(...words: readonly W[]): Grammar<ReadonlySet<W>> => ({
  usage: words.map((name) => `[${name}]`).join(' '),
  read(reader) {
    const given = new Set<W>();
    for (;;) {
      const next = reader.keyword(...words.filter((name) => !given.has(name))) as W | undefined;
      if (next === undefined) return given;
      given.add(next);
    }
  },
});

/** Consecutive arguments, returned as a record. */
export const sequence = <T extends Record<string, unknown>>(
  parts: { readonly [K in keyof T]: Grammar<T[K]> },
): Grammar<T> => ({
  usage: Object.values(parts)
    .map((part) => (part as Grammar<unknown>).usage)
    .join(' '),
  read(reader, session) {
    const values: Partial<T> = {};
    for (const name of Object.keys(parts) as (keyof T)[]) values[name] = parts[name].read(reader, session);
    return values as T;
  },
});

/**
 * Convert a grammar's result.
 * @param convert throws CibError for an invalid value
 */
export const mapGrammar = <A, B>(grammar: Grammar<A>, convert: (value: A) => B): Grammar<B> => ({
  ...grammar,
  read: (reader, session) => convert(grammar.read(reader, session)),
});

export const nothing: Grammar<undefined> = { usage: '', read: () => undefined };

/** Record the completions of an optional grammar at the end of the line. */
function recordCompletions(grammar: Grammar<unknown>, reader: Reader, session: Session): void {
  if (!reader.done) return;
  try {
    grammar.read(reader, session);
  } catch {
    // The failure is expected, since no words are left.
  }
}
