import type { OptionSpec, OptionTable } from './option.js';

/** A command line that does not follow the option table. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** An option that the table lacks, or that lacks its value. */
export class OptionError extends UsageError {
  /**
   * @param option with its dashes
   * @param word as it was typed, with any `=value`
   */
  constructor(
    readonly fault: 'unknown' | 'no-value',
    readonly option: string,
    word = option,
  ) {
    super(fault === 'unknown' ? `Unknown option ${word}` : `Missing argument for ${word}`);
  }

  get isLong(): boolean {
    return this.option.startsWith('--');
  }
}

export interface Occurrence<Name extends string = string> {
  readonly name: Name;
  /** Undefined for flags, and for optional values that were left out. */
  readonly value: string | undefined;
}

/** The options of one command line, by the long names of its table. */
export class Args<Name extends string = string> {
  constructor(
    /** In command-line order. Of mutually exclusive options, the last wins. */
    readonly given: readonly Occurrence<Name>[],
    readonly positional: readonly string[],
  ) {}

  has(name: Name): boolean {
    return this.given.some((item) => item.name === name);
  }

  count(name: Name): number {
    return this.given.filter((item) => item.name === name).length;
  }

  /** Value of the last occurrence. */
  value(name: Name): string | undefined {
    return this.given.findLast((item) => item.name === name)?.value;
  }

  values(name: Name): string[] {
    return this.given.flatMap((item) => (item.name === name && item.value !== undefined ? [item.value] : []));
  }

  /** The last occurrence among mutually exclusive options. */
  last<N extends Name>(...names: readonly N[]): Occurrence<N> | undefined {
    return this.given.findLast((item): item is Occurrence<N> => (names as readonly Name[]).includes(item.name));
  }
}

interface Lookup {
  readonly long: ReadonlyMap<string, string>;
  readonly short: ReadonlyMap<string, string>;
}

function lookup(table: OptionTable): Lookup {
  const long = new Map<string, string>();
  const short = new Map<string, string>();
  for (const [name, spec] of Object.entries(table)) {
    long.set(name, name);
    if (spec.short) short.set(spec.short, name);
    for (const alias of spec.aliases ?? []) (alias.length === 1 ? short : long).set(alias, name);
  }
  return { long, short };
}

export interface ParseOptions {
  /** Called for a value that is attached to a short option, as in `-nVALUE`. */
  readonly attached?: (option: string, value: string) => void;
  /** Stop parsing options at the first positional argument. */
  readonly leading?: boolean;
  /** A long option may be shortened to a prefix that no other has. */
  readonly abbreviates?: boolean;
}

/**
 * Parses a command line as Pacemaker does with GLib: long options with `=VALUE` or a following word, bundled short
 * options, and `--`. A negative number or `-INFINITY` is not an option.
 * @throws UsageError
 */
export function parseArgs<T extends OptionTable>(
  table: T,
  argv: readonly string[],
  { attached, leading = false, abbreviates = false }: ParseOptions = {},
): Args<keyof T & string> {
  const names = lookup(table);
  const given: Occurrence<keyof T & string>[] = [];
  const positional: string[] = [];
  const record = (name: string, value?: string) => given.push({ name, value });
  const accept = (name: string, option: string, value: string | undefined): void => {
    const problem = value === undefined ? undefined : (table[name] as OptionSpec).check?.(value, option);
    if (problem !== undefined) throw new UsageError(problem);
    record(name, value);
  };

  for (let i = 0; i < argv.length; i++) {
    const word = argv[i] as string;
    const isNumber = /^-([1-9]\d*|INFINITY)$/.test(word) && !names.short.has(word.charAt(1));
    const isOption = word !== '-' && word.startsWith('-') && !isNumber;
    if (word === '--' || (leading && !isOption)) {
      positional.push(...argv.slice(isOption ? i + 1 : i));
      break;
    }
    if (!isOption) {
      positional.push(word);
      continue;
    }
    if (word.startsWith('--')) {
      const equals = word.indexOf('=');
      const option = equals < 0 ? word : word.slice(0, equals);
      const name = names.long.get(option.slice(2)) ?? (abbreviates ? abbreviated(names.long, option) : undefined);
      if (name === undefined) throw new OptionError('unknown', option, word);
      const spec = table[name] as OptionSpec;
      if (spec.kind === 'flag' || spec.kind === 'count') {
        if (equals >= 0) throw new OptionError('unknown', option, word);
        record(name);
      } else if (equals >= 0) accept(name, option, word.slice(equals + 1));
      else if (spec.kind === 'optional') accept(name, word, consumeOptionalValue());
      else accept(name, word, consumeValue(word));
      continue;
    }
    for (let at = 1; at < word.length; at++) {
      const letter = word[at] as string;
      const name = names.short.get(letter);
      if (name === undefined) throw new OptionError('unknown', `-${letter}`);
      const { kind } = table[name] as OptionSpec;
      if (kind === 'flag' || kind === 'count') {
        record(name);
        continue;
      }
      const rest = word.slice(at + 1);
      const option = `-${letter}`;
      if (rest !== '') attached?.(option, rest);
      accept(name, option, rest !== '' ? rest : kind === 'optional' ? consumeOptionalValue() : consumeValue(option));
      break;
    }

    /** An optional value may follow as a word of its own, unless that looks like an option. */
    function consumeOptionalValue(): string | undefined {
      return argv[i + 1]?.startsWith('-') ? undefined : argv[++i];
    }
    function consumeValue(option: string): string {
      const next = argv[++i];
      if (next === undefined) throw new OptionError('no-value', option);
      return next;
    }
  }
  return new Args(given, positional);
}

function abbreviated(long: ReadonlyMap<string, string>, option: string): string | undefined {
  const matches = [...long.keys()].map((name) => `--${name}`).filter((each) => each.startsWith(option));
  if (matches.length > 1) throw new UsageError(`Ambiguous option ${option} (${matches.join(', ')})`);
  return matches[0] && long.get(matches[0].slice(2));
}
