/**
 * The one parser of a line's options: those of its command, and crm's own. It takes them from any place, so that the
 * command's grammar sees only the other words.
 */

import { tryOrUndefined } from '../../cib/result/error.js';
import { nearest } from '../../lib/command/suggest.js';
import type { Command } from '../level.js';
import { LINE_OPTIONS, PROCESS_OPTIONS, PROTECTIONS } from '../options.js';
import type { Session } from '../session.js';
import type { Expectation } from './expectation.js';
import { SyntaxFault } from './fault.js';
import { addValue, type GivenValues, type OptionRow, type OptionTable } from './options.js';
import { Reader } from './reader.js';
import { scanWords, type Word } from './words.js';

type Syntax<Input = unknown> = Pick<Command<Input>, 'name' | 'grammar' | 'split'>;

export interface Arguments {
  /** The command's name, and the words that are not options. */
  readonly words: readonly Word[];
  readonly own: GivenValues;
  readonly crm: GivenValues;
  /** The first invalid option. */
  readonly fault?: SyntaxFault | undefined;
  /** The line ends with an option that lacks its value. */
  readonly unfinished?: OptionRow | undefined;
  /** `--` has ended the options. */
  readonly isEnded: boolean;
}

/** Negative numbers and scores are not options. Text that was pasted from a page can have other dashes. */
const OPTION = /^(?!-inf(inity)?$)(--|\p{Dash}{1,2}[a-z][\w-]*(=|$))/iu;

export const looksLikeOption = (text: string): boolean => OPTION.test(text);

const isHelp = (text: string): boolean => text === '--help' || text === '-h';

interface Found {
  readonly name: string;
  readonly row: OptionRow;
  readonly values: GivenValues;
}

/** Reads options from a list of words. */
export class OptionScanner {
  readonly own: GivenValues = new Map();
  readonly crm: GivenValues = new Map();
  fault: SyntaxFault | undefined;
  unfinished: OptionRow | undefined;

  constructor(private readonly table: OptionTable = {}) {}

  /** Also a short option of the command with any text as its attached value. */
  isOption(text: string): boolean {
    return looksLikeOption(text) || Object.values(this.table).some(({ flags }) => flags.includes(text.slice(0, 2)));
  }

  /**
   * Read the option at an index. An invalid one is recorded, and skipped.
   * @returns how many words it has
   */
  read(words: readonly Word[], at: number): number {
    try {
      return this.readOrThrow(words, at);
    } catch (error) {
      if (!(error instanceof SyntaxFault)) throw error;
      this.fault ??= error;
      return 1;
    }
  }

  private readOrThrow(words: readonly Word[], at: number): number {
    const { text } = words[at] as Word;
    if (!/^-[^-]/.test(text)) {
      const [flag = '', ...value] = text.split('=');
      const attached = value.length > 0 ? value.join('=') : undefined;
      return this.store(this.find(flag, words, at), flag, attached, words, at);
    }
    // Short options can be combined, and the last may have its value attached.
    const flags = [...text.slice(1)].map((letter) => `-${letter}`);
    for (const [index, flag] of flags.entries()) {
      const found = this.find(flag, words, at);
      // Help would hide the error in a word such as -hard.
      if (found.name === 'help' && flags.length > 1) throw new SyntaxFault(`Unknown option ${text}`, words, at);
      if (found.row.value === undefined) this.store(found, flag, undefined, words, at);
      else return this.store(found, flag, text.slice(index + 2) || undefined, words, at);
    }
    return 1;
  }

  /** The command's options come first, also for an abbreviation. */
  private find(flag: string, words: readonly Word[], at: number): Found {
    const spelling = flag.startsWith('--') ? flag.toLowerCase() : flag;
    const own = matchesIn(this.table, spelling);
    const crm = matchesIn({ ...LINE_OPTIONS, ...PROCESS_OPTIONS }, spelling);
    const [match, other] = own.length === 1 || crm.length === 0 ? own : crm;
    const isExact = match?.[1].flags.includes(spelling);
    if (!match || other || (own.length > 1 && !isExact))
      throw new SyntaxFault(this.unknownText(flag, [...own, ...crm]), words, at);
    const [name, row] = match;
    if (own.length === 1) return { name, row, values: this.own };
    if (name in LINE_OPTIONS) return { name, row, values: this.crm };
    throw new SyntaxFault(`--${name} applies to a whole run of crm: write it directly after \`crm\``, words, at);
  }

  private unknownText(flag: string, matches: readonly (readonly [string, OptionRow])[]): string {
    const longFlags = (rows: readonly OptionRow[]): string[] => [
      ...new Set(rows.flatMap(({ flags, old }) => (old ? [] : flags.filter((each) => each.startsWith('--'))))),
    ];
    if (matches.length > 0) return `Ambiguous option ${flag} (${longFlags(matches.map(([, row]) => row)).join(', ')})`;
    const known = longFlags([...Object.values(this.table), ...Object.values(LINE_OPTIONS)]);
    const near = flag.length > 3 ? nearest(flag, known) : undefined;
    return `Unknown option ${flag}${near ? ` (did you mean ${near}?)` : ''}`;
  }

  private store(found: Found, flag: string, attached: string | undefined, words: readonly Word[], at: number): number {
    const { name, row, values } = found;
    const next = words[at + 1]?.text;
    if (row.value === undefined && attached !== undefined) throw new SyntaxFault(`${flag} takes no value`, words, at);
    const needsNext = row.value !== undefined && attached === undefined;
    if (attached === '' && row.optionalValue) throw new SyntaxFault(`${flag}= needs a value: ${row.value}`, words, at);
    // An unset variable in a script must not turn the next option into a value, and so cancel a dry run.
    if (needsNext && !row.optionalValue && (next === undefined || isProtection(words[at + 1] as Word))) {
      if (next === undefined) this.unfinished = row;
      throw new SyntaxFault(`${flag} needs a value: ${row.value}`, words, at + 1);
    }
    const takesNext = needsNext && (row.optionalValue?.test(next ?? '') ?? true);
    const valueAt = takesNext ? at + 1 : at;
    const fail = (problem: string): never => {
      throw new SyntaxFault(problem, words, valueAt);
    };
    addValue(values, name, { flag, text: (takesNext ? next : attached) ?? '', fail });
    return takesNext ? 2 : 1;
  }
}

/** The rows that have a flag, or else those with a long flag that it abbreviates. */
function matchesIn(table: OptionTable, flag: string): [string, OptionRow][] {
  const rows = Object.entries(table);
  const exact = rows.filter(([, { flags }]) => flags.includes(flag));
  if (exact.length > 0 || !/^--./.test(flag)) return exact;
  return rows.filter(([, { flags }]) => flags.some((each) => each.startsWith(flag)));
}

const isUnquoted = ({ text, start, end }: Word): boolean => end - start === text.length;

/** `--dry-run` or a safeguard, in full and without quotes. */
const isProtection = (word: Word): boolean =>
  isUnquoted(word) && PROTECTIONS.includes(word.text.split('=')[0] as string);

/**
 * The arguments that a grammar would accept next.
 * @param words the command's name and its words without options
 */
export function expectationsAfter(session: Session, { grammar }: Syntax, words: readonly Word[]): Expectation[] {
  const reader = new Reader(words);
  reader.any({ title: '<command>' });
  tryOrUndefined(() => grammar.read(reader, session));
  // A grammar may try the same thing several times.
  return [...new Set(reader.expected)];
}

/**
 * Whether a word with a dash belongs to the grammar.
 * @param words those before it, without options
 */
function isArgument(session: Session, command: Syntax, words: readonly Word[], rest: readonly Word[]): boolean {
  const [word, next] = rest as [Word, Word?];
  const isFinalHelp = isHelp(word.text) && !next;
  const kinds = expectationsAfter(session, command, words).map(({ dashes }) => dashes);
  if (kinds.includes('foreign')) return !isFinalHelp || words.length > 1;
  // `-h` can be a value, such as a program's flag, unless it is the only argument.
  const isValue = kinds.includes('value') && words.length > 1 && (word.text === '-h' || !isUnquoted(word));
  if (isFinalHelp) return isValue;
  if (isProtection(word)) return false;
  if (!kinds.includes('tool')) return kinds.includes('value');
  // crm_mon has an option -o, and a script may follow it with the keyword `xml`.
  if (word.text === '-o') return next?.text !== 'json' && next?.text !== 'text';
  return !word.text.startsWith('--') || matchesIn(LINE_OPTIONS, word.text.split('=')[0] as string).length === 0;
}

/**
 * @param typed the command's name and its arguments, as `scanWords` splits them
 * @param line the text that they come from
 */
export function takeOptions(session: Session, command: Syntax, typed: readonly Word[], line: string): Arguments {
  const scanner = new OptionScanner(command.grammar.options);
  const name = { ...(typed[0] as Word), text: command.name };
  const split = (words: readonly Word[], text: string): Word[] => [name, ...(command.split?.(words, text) ?? words)];
  const words: Word[] = [name];
  let all = split(typed.slice(1), line);
  let remainder = line;
  let isEnded = false;
  for (let at = 1; at < all.length; ) {
    const word = all[at] as Word;
    if (isEnded || !scanner.isOption(word.text) || isArgument(session, command, words, all.slice(at, at + 2))) {
      words.push(word);
      at++;
      continue;
    }
    isEnded = word.text === '--';
    const count = isEnded ? 1 : scanner.read(all, at);
    if (command.split) {
      // The option may have stood where the command splits its line in its own way.
      remainder = blanked(remainder, word.start, (all[at + count - 1] as Word).end);
      all = split(scanWords(blanked(remainder, 0, name.end)), remainder);
    } else at += count;
  }
  const { own, crm, fault, unfinished } = scanner;
  return { words, own, crm, fault, unfinished, isEnded };
}

const blanked = (line: string, start: number, end: number): string =>
  line.slice(0, start) + ' '.repeat(end - start) + line.slice(end);

/**
 * @returns the command's input
 * @throws CibError for invalid options or arguments
 */
export function readArguments<Input>(session: Session, command: Syntax<Input>, given: Arguments): Input {
  if (given.fault) throw given.fault;
  const reader = new Reader(given.words, new Map(given.own));
  reader.any({ title: command.name });
  const input = command.grammar.read(reader, session);
  reader.finish();
  return input;
}
