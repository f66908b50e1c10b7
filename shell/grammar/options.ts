import type { Grammar } from './argument.js';
import { type Expectation, free, literal } from './expectation.js';
import type { Reader } from './reader.js';

/**
 * Options of the shell's commands. They are table-driven like those in `lib/os/arguments/`, but parsed by a grammar,
 * so that a partial line can be completed and an error has a position.
 */

/** A command-line option: `-y`, `--name NAME`. */
export interface OptionRow {
  readonly flags: readonly string[];
  readonly summary: string;
  /** The placeholder for its value, if it takes one. */
  readonly value?: string;
  /** Repeatable: all values are collected. */
  readonly many?: boolean;
  /** The allowed values. */
  readonly choices?: readonly string[];
  /** Completes the value. */
  readonly expectation?: Expectation;
  /** Values are whole numbers. */
  readonly number?: boolean;
  readonly nonEmpty?: boolean;
  /** Deprecated: accepted, but omitted from help and completion. */
  readonly old?: boolean;
}

export type OptionTable = Readonly<Record<string, OptionRow>>;

type ValueOf<Row extends OptionRow> = Row extends { value: string }
  ? Row extends { many: true }
    ? readonly string[]
    : string | undefined
  : boolean;

export interface GivenOptions<Table extends OptionTable> {
  readonly options: { readonly [Name in keyof Table]: ValueOf<Table[Name]> };
  /** The positional arguments. */
  readonly words: readonly string[];
  /** All arguments, unparsed. */
  readonly line: readonly string[];
}

/**
 * Options and positional arguments in any order; `--` ends the options.
 * @param words describes the positional arguments; without it, none are accepted
 */
export const withOptions = <const Table extends OptionTable>(
  table: Table,
  words?: Expectation,
): Grammar<GivenOptions<Table>> => ({
  usage: `[<option> ...]${words ? ` [${words.title} ...]` : ''}`,
  options: table,
  read(reader) {
    const values = new Map<string, string[]>();
    const positionals: string[] = [];
    const { at } = reader;
    while (!reader.done) {
      const next = reader.next as string;
      if (next === '--') {
        reader.any(free('--'));
        positionals.push(...reader.rest().map(({ text }) => text));
      } else if (next.startsWith('-') && next.length > 1) readOption(reader, table, values);
      else if (words) positionals.push(reader.any(words));
      else break;
    }
    for (const row of Object.values(table)) {
      if (!row.old) for (const flag of row.flags) reader.expect(literal(flag, row.summary));
    }
    if (words) reader.expect(words);
    return {
      options: collectValues(table, values),
      words: positionals,
      line: reader.words.slice(at).map(({ text }) => text),
    };
  },
});

function readOption(reader: Reader, table: OptionTable, values: Map<string, string[]>): void {
  const { at } = reader;
  const text = reader.any(free('<option>'));
  const requireOption = (flag: string) => rowFor(table, flag) ?? reader.fail(`Unknown option ${flag}`, at);
  if (text.startsWith('--')) {
    const [flag, ...rest] = text.split('=');
    const [name, row] = requireOption(flag as string);
    if (row.value === undefined && rest.length > 0) reader.fail(`${flag} takes no value`, at);
    storeValue(
      reader,
      name,
      row,
      { flag: flag as string, attached: rest.length > 0 ? rest.join('=') : undefined },
      values,
    );
    return;
  }
  // Short options can be combined, and the last may have its value attached.
  for (let letter = 1; letter < text.length; letter++) {
    const flag = `-${text[letter]}`;
    const [name, row] = requireOption(flag);
    const takesRest = row.value !== undefined && letter + 1 < text.length;
    storeValue(reader, name, row, { flag, attached: takesRest ? text.slice(letter + 1) : undefined }, values);
    if (takesRest) return;
  }
}

/** Find an option by its flag, or by an unambiguous prefix of a long flag. */
function rowFor(table: OptionTable, flag: string): [string, OptionRow] | undefined {
  const rows = Object.entries(table);
  const exact = rows.find(([, { flags }]) => flags.includes(flag));
  if (exact || !/^--./.test(flag)) return exact;
  const prefixMatches = rows.filter(([, { flags }]) => flags.some((each) => each.startsWith(flag)));
  return prefixMatches.length === 1 ? prefixMatches[0] : undefined;
}

/** @param attached value that came with the flag, in the same word */
function storeValue(
  reader: Reader,
  name: string,
  { value: title, choices, number, many, nonEmpty, expectation: given }: OptionRow,
  { flag, attached }: { readonly flag: string; readonly attached: string | undefined },
  values: Map<string, string[]>,
): void {
  if (title === undefined) {
    values.set(name, ['']);
    return;
  }
  const expectation = given ?? {
    title: `<${title.toLowerCase()}>`,
    complete: () => (choices ?? []).map((text) => ({ text })),
  };
  reader.expect(expectation);
  if (attached === undefined && reader.done) reader.fail(`${flag} needs a value: ${title}`);
  const value = attached ?? reader.any(expectation);
  if (choices && !choices.includes(value)) reader.fail(`${flag} must be one of ${choices.join(', ')}`, reader.at - 1);
  if (nonEmpty && value.trim() === '') reader.fail(`Empty value not allowed for ${flag}`, reader.at - 1);
  if (number && !/^\d+$/.test(value)) reader.fail(`${flag} must be a number`, reader.at - 1);
  values.set(name, many ? [...(values.get(name) ?? []), value] : [value]);
}

function collectValues<Table extends OptionTable>(
  table: Table,
  values: ReadonlyMap<string, string[]>,
): GivenOptions<Table>['options'] {
  return Object.fromEntries(
    Object.entries(table).map(([name, { value, many }]) => {
      const given = values.get(name);
      if (value === undefined) return [name, given !== undefined];
      return [name, many ? (given ?? []) : given?.at(-1)];
    }),
  ) as GivenOptions<Table>['options'];
}

/** A table of options, as help shows it. */
export function optionsHelp(table: OptionTable): string {
  const rows = Object.values(table)
    .filter(({ old }) => !old)
    .map(
      ({ flags, value, summary }) => [`${flags.join(', ')}${value === undefined ? '' : ` ${value}`}`, summary] as const,
    );
  const width = Math.min(34, Math.max(...rows.map(([left]) => left.length)));
  return rows.map(([left, summary]) => `  ${left.padEnd(width)}  ${summary}`).join('\n');
}
