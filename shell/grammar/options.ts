/** The tables of the commands' options. `take-options.ts` reads them from a line. */

import { groupBy } from '../../cib/order/lists.js';
import type { Session } from '../session.js';
import type { Grammar } from './argument.js';
import { type Expectation, except, oneOf } from './expectation.js';
import type { Reader } from './reader.js';
import { INVALID_VALUE, type ValueType } from './value-type.js';

/** A command-line option: `-y`, `--name NAME`. */
export interface OptionRow {
  readonly flags: readonly string[];
  /** A word without dashes that means the same, where the grammar calls `readKeywords`. */
  readonly keyword?: string;
  /** The name of the preceding row, which cannot be given with this one. */
  readonly excludes?: string;
  readonly summary: string;
  /** The placeholder for its value, if it takes one. */
  readonly value?: string;
  /** The value may be left out, and is then empty. The next word is the value if it matches this. */
  readonly optionalValue?: RegExp;
  readonly type?: ValueType<unknown>;
  /** Repeatable: all values are collected. */
  readonly many?: boolean;
  /** The allowed values. */
  readonly choices?: readonly string[];
  /** Completes a value that has no type. */
  readonly expectation?: Expectation;
  /** Values are whole numbers. */
  readonly number?: boolean;
  readonly nonEmpty?: boolean;
  /** Deprecated: accepted, but omitted from help and completion. */
  readonly old?: boolean;
}

export type OptionTable = Readonly<Record<string, OptionRow>>;

/** One occurrence of an option. */
export interface GivenValue {
  /** As it was written. */
  readonly flag: string;
  /** Empty if there is no value. */
  readonly text: string;
  fail(problem: string): never;
}

/** By the name of the row. */
export type GivenValues = Map<string, GivenValue[]>;

export function addValue(given: GivenValues, name: string, value: GivenValue): void {
  given.set(name, [...(given.get(name) ?? []), value]);
}

type ValueOf<Row extends OptionRow> = Row extends { type: ValueType<infer T> }
  ? Row extends { many: true }
    ? readonly T[]
    : T | undefined
  : Row extends { value: string }
    ? Row extends { many: true }
      ? readonly string[]
      : string | undefined
    : boolean;

export type OptionValues<Table extends OptionTable> = { readonly [Name in keyof Table]: ValueOf<Table[Name]> };

export interface OptionsAnd<Table extends OptionTable, Input> {
  readonly options: OptionValues<Table>;
  readonly input: Input;
}

/** A grammar with options, whose keywords may follow it. It must be the command's whole grammar, or pass on its `options`. */
export const optionsAnd = <const Table extends OptionTable, Input>(
  table: Table,
  grammar: Grammar<Input>,
  usage = usageWith(table, grammar.usage),
): Grammar<OptionsAnd<Table, Input>> => ({
  usage,
  options: table,
  read(reader, session) {
    const input = grammar.read(reader, session);
    readKeywords(reader, table);
    for (const [name, { excludes = '' }] of Object.entries(table))
      if (reader.options.has(name) && reader.options.has(excludes))
        reader.fail(`Expected either ${excludes} or ${name}`);
    return { options: valuesOf(table, reader.options, session), input };
  },
});

/** Options precede the arguments, and keywords follow them. */
function usageWith(table: OptionTable, usage: string): string {
  const rowUsage = ({ flags, keyword, value, optionalValue }: OptionRow): string => {
    const placeholder = `<${value?.toLowerCase()}>`;
    const rest = value === undefined ? '' : ` ${optionalValue ? `[${placeholder}]` : placeholder}`;
    return `${keyword ?? flags.at(-1)}${rest}`;
  };
  const choices = groupBy(Object.entries(table), ([name, { excludes = name }]) => excludes);
  const rows = [...choices.values()].map((entries) => ({
    isKeyword: entries.some(([, { keyword }]) => keyword),
    text: `[${entries.map(([, row]) => rowUsage(row)).join('|')}]`,
  }));
  const before = rows.flatMap(({ isKeyword, text }) => (isKeyword ? [] : text));
  const after = rows.flatMap(({ isKeyword, text }) => (isKeyword ? text : []));
  return [...before, usage, ...after].filter(Boolean).join(' ');
}

export interface GivenOptions<Table extends OptionTable> {
  readonly options: OptionValues<Table>;
  /** The positional arguments. */
  readonly words: readonly string[];
}

/**
 * Options, their keywords, and any number of other words.
 * @param words describes these; without it, none are accepted
 */
export const withOptions = <const Table extends OptionTable>(
  table: Table,
  words?: Expectation,
  usage = `[<option> ...]${words ? ` [${words.title} ...]` : ''}`,
): Grammar<GivenOptions<Table>> => ({
  usage,
  options: table,
  read(reader, session) {
    const given: string[] = [];
    for (readKeywords(reader, table); words && !reader.done; readKeywords(reader, table)) given.push(reader.any(words));
    if (words) reader.expect(except(words, given));
    return { options: valuesOf(table, reader.options, session), words: given };
  },
});

export const valueExpectation = ({ type, expectation, value = '', choices = [] }: OptionRow): Expectation =>
  type?.expectation ?? expectation ?? oneOf(`<${value.toLowerCase()}>`, choices);

/** Read the keywords of a table's rows, with their values, in any order and each at most once. */
function readKeywords(reader: Reader, table: OptionTable): void {
  const unread = new Map(Object.entries(table).flatMap(([name, { keyword }]) => (keyword ? [[keyword, name]] : [])));
  for (let flag = reader.keyword(...unread.keys()); flag !== undefined; flag = reader.keyword(...unread.keys())) {
    const name = unread.get(flag) as string;
    const row = table[name] as OptionRow;
    const words = [keywordValue(reader, row)];
    const at = reader.at - 1;
    while (row.type?.hasSpaces && !reader.done && !isAtKeyword(reader, table))
      words.push(reader.any(row.type.expectation));
    unread.delete(flag);
    addValue(reader.options, name, { flag, text: words.join(' '), fail: (problem) => reader.fail(problem, at) });
  }
}

const isAtKeyword = ({ next }: Reader, table: OptionTable): boolean =>
  Object.values(table).some(({ keyword }) => keyword === next?.toLowerCase());

function keywordValue(reader: Reader, row: OptionRow): string {
  if (row.value === undefined) return '';
  const expectation = valueExpectation(row);
  if (row.optionalValue) return reader.take(row.optionalValue, expectation)?.[0] ?? '';
  return reader.any({ ...expectation, dashes: 'value' });
}

/** @throws SyntaxFault for an invalid value */
function valuesOf<Table extends OptionTable>(table: Table, given: GivenValues, session: Session): OptionValues<Table> {
  return Object.fromEntries(
    Object.entries(table).map(([name, row]) => {
      if (row.value === undefined) return [name, given.has(name)];
      const values = (given.get(name) ?? []).map((value) => checkedValue(row, value, session));
      return [name, row.many ? values : values.at(-1)];
    }),
  ) as OptionValues<Table>;
}

function checkedValue({ type, choices, nonEmpty, number }: OptionRow, given: GivenValue, session: Session): unknown {
  const { flag, text, fail } = given;
  if (type) return type.parse(text, session) ?? fail(type.problem ?? INVALID_VALUE);
  if (choices && !choices.includes(text)) fail(`${flag} must be one of ${choices.join(', ')}`);
  if (nonEmpty && text.trim() === '') fail(`Empty value not allowed for ${flag}`);
  if (number && !/^\d+$/.test(text)) fail(`${flag} must be a number`);
  return text;
}

/** A table of options, as help shows it. */
export function optionsHelp(table: OptionTable): string {
  const rows = Object.values(table)
    .filter(({ old }) => !old)
    .map(({ flags, keyword, value, optionalValue, summary }) => {
      const names = [...flags, ...(keyword ? [keyword] : [])].join(', ');
      const placeholder = value === undefined ? '' : optionalValue ? ` [${value}]` : ` ${value}`;
      return [names + placeholder, summary] as const;
    });
  const width = Math.min(34, Math.max(...rows.map(([left]) => left.length)));
  return rows.map(([left, summary]) => `  ${left.padEnd(width)}  ${summary}`).join('\n');
}
