import type { PcsContext } from './context.js';
import type { OptionName } from './options.js';

export type OutputFormat = 'text' | 'json' | 'cmd' | 'xml';

/** What a command found. Text is for people; the others are rendered only if asked for. */
export interface Answer {
  /** Lines; none prints nothing. */
  readonly text: () => readonly string[];
  /** Plain data. */
  readonly json?: () => unknown;
  /** JSON takes a line for each element. */
  readonly spread?: boolean;
  /** Commands of pcs that make the same. */
  readonly cmd?: () => readonly string[];
  readonly exit?: number;
}

/** One command: a row of its noun's table, from which come routing, checks of options, help and completion. */
export interface PcsCommand {
  /** What follows its name, as help shows it: `<resource id>... [--wait[=n]]`. */
  readonly syntax?: string;
  /** One or more paragraphs. */
  readonly help: string;
  /** Options that it takes beside --debug and --output-format. */
  readonly options?: readonly OptionName[];
  /** Forms of --output-format that it has; every command has text. */
  readonly formats?: readonly OutputFormat[];
  /** The pcs since which other options are right, for who still types the old ones. */
  readonly changed?: string;
  /** Works, and is in no help: what older guides say. */
  readonly hidden?: boolean;
  /** @returns nothing if there is nothing to show, or a line that `context.print` has shown */
  run(
    words: readonly string[],
    context: PcsContext,
  ): Promise<Answer | undefined> | Answer | undefined | Promise<void> | void;
}

/** Commands below a word; the help of a noun begins with its summary in `NounIndex`. */
export interface Noun {
  /** By their names. A name in brackets, `<resource>`, stands for any other word, which the command gets, too. */
  readonly commands: Readonly<Record<string, PcsCommand | Noun>>;
  /** The command that is meant if none is named. */
  readonly otherwise?: string;
  readonly hidden?: boolean;
}

/** Does a name in brackets stand for a word? One with `=` stands for a pair. */
export const standsFor = (name: string, word: string): boolean =>
  /^[<[]/.test(name) && (!name.includes('=') || word.includes('='));

export const isNoun = (entry: PcsCommand | Noun): entry is Noun => 'commands' in entry;

/** The nouns by name, with what help says of them all. */
export type NounIndex = Readonly<Record<string, NounEntry>>;

export interface NounEntry {
  readonly summary: string;
  /** What the first line of its help has in the place of a command: `[commands]...`, if nothing else is said. */
  readonly placeholder?: string;
  load(): Promise<Noun>;
}
