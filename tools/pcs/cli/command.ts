import type { PcsContext } from './context.js';
import { CommandLineError } from './errors.js';
import type { OptionName } from './options.js';

export type OutputFormat = 'text' | 'json' | 'cmd' | 'xml';

/** A command's result. Only the requested format is rendered. */
export interface PcsResult {
  /** The output lines. An empty list prints nothing. */
  readonly text: () => readonly string[];
  /** The data for JSON output. */
  readonly json?: () => unknown;
  /** Pretty-print the JSON. */
  readonly pretty?: boolean;
  /** pcs commands that recreate the configuration. */
  readonly cmd?: () => readonly string[];
  readonly exit?: number;
}

/** A row in a noun's command table, which drives routing, option checks, help and completion. */
export interface PcsCommand {
  /** The arguments in the usage line: `<resource id>... [--wait[=n]]`. */
  readonly syntax?: string;
  /** One or more paragraphs. */
  readonly help: string;
  /** Supported options, besides --debug and --output-format. */
  readonly options?: readonly OptionName[];
  /** It takes --dry-run and --if-plan, although it does not take -f. */
  readonly hasPlan?: boolean;
  /** Supported output formats, besides text. */
  readonly formats?: readonly OutputFormat[];
  /** The pcs version that changed this command's options. The error for an unsupported option mentions it. */
  readonly changed?: string;
  /** Overrides the `actsLive` of its group. */
  readonly actsLive?: boolean;
  /** Omitted from the help. */
  readonly hidden?: boolean;
  /** @returns the output, unless there is none or the command has printed it */
  run(
    words: readonly string[],
    context: PcsContext,
  ): Promise<PcsResult | undefined> | PcsResult | undefined | Promise<void> | void;
}

/** A group of subcommands. The summary of a top-level group is in `NounIndex`. */
export interface Noun {
  /** A bracketed name, such as `<resource>`, matches any other word and passes it to the command. */
  readonly commands: Readonly<Record<string, PcsCommand | Noun>>;
  /** The default subcommand. */
  readonly otherwise?: string;
  /** Overrides the `actsLive` of the enclosing group. */
  readonly actsLive?: boolean;
  readonly hidden?: boolean;
}

/** Whether a bracketed name matches a word. A name with `=` matches only `name=value` arguments. */
export const matchesPlaceholder = (name: string, word: string): boolean =>
  /^[<[]/.test(name) && (!name.includes('=') || word.includes('='));

export const isNoun = (entry: PcsCommand | Noun): entry is Noun => 'commands' in entry;

/** The top-level commands by name. */
export type NounIndex = Readonly<Record<string, NounEntry>>;

export interface NounEntry {
  readonly summary: string;
  /** Its commands change hosts, run agents or use the fencer, whichever CIB the environment names, and warn of it. */
  readonly actsLive: boolean;
  /** The subcommand placeholder in the usage line. Default: `[commands]...`. */
  readonly placeholder?: string;
  load(): Promise<Noun>;
}

/** The `run` of a command that takes only options. */
export const withoutArguments =
  <Result>(run: (context: PcsContext) => Result) =>
  (words: readonly string[], context: PcsContext): Result => {
    if (words.length > 0) throw new CommandLineError();
    return run(context);
  };
