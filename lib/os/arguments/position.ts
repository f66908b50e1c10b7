import type { OptionSpec, OptionTable } from './option.js';
import { type Args, type ParseOptions, parseArgs, UsageError } from './parse.js';

/** The role of the word at the cursor, for completion. `args` has the words before it. */
export type Position =
  | { readonly kind: 'option' }
  /** @param partial the typed part of the value, without an option that is attached to it */
  | { readonly kind: 'value'; readonly name: string; readonly partial: string; readonly args: Args }
  | { readonly kind: 'argument'; readonly args: Args };

/** No word of a command line can contain it. */
const CURSOR = '\0';

/**
 * Parses the line with a mark at the cursor, and looks where the mark went.
 * @returns undefined for an invalid line
 */
export function positionOf(
  table: OptionTable,
  before: readonly string[],
  word: string,
  options?: ParseOptions,
): Position | undefined {
  // The checks would reject an unfinished value.
  const unchecked = Object.entries(table).map(([name, { check: _, ...spec }]): [string, OptionSpec] => [name, spec]);
  let args: Args;
  try {
    args = parseArgs(Object.fromEntries(unchecked), [...before, word + CURSOR], options);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return word.startsWith('-') ? { kind: 'option' } : undefined;
  }
  const { name = '', value } = args.given.at(-1) ?? {};
  if (!value?.endsWith(CURSOR)) return { kind: 'argument', args };
  // A short option alone is complete.
  if (value === CURSOR && /^-[^-]+$/.test(word)) return { kind: 'option' };
  return { kind: 'value', name, partial: value.slice(0, -1), args };
}
