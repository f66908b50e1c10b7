import type { ExitName } from '../../cib/result/codes.js';
import type { Element } from '../../cib/xml/element.js';
import type { HelpGroup, OptionTable, ValueKind } from '../os/arguments/option.js';
import type { Args } from '../os/arguments/parse.js';
import type { Context, LogLevel } from './context.js';
import type { LiveHarm } from './live-notice.js';

export type Format = 'text' | 'xml' | 'json' | 'html' | 'console' | 'none';

/** A command's result, before it is rendered. */
export interface CommandResult<Value> {
  /** Plain data: `--output-as=json` prints just this. */
  readonly value?: Value;
  /** Printed verbatim, instead of rendering `value`. */
  readonly printed?: string;
  readonly exit?: ExitName | number;
  /** Complete lines for standard error, or for `<errors>` in XML output. */
  readonly errors?: readonly string[];
}

/** Formats a value. JSON output needs no renderer: it is the value itself. */
export interface Renderer<Value> {
  /** Text with its newlines; '' prints nothing. */
  text(value: Value, context: Context): string;
  /** Children of `<pacemaker-result>`. */
  xml(value: Value, context: Context): readonly Element[];
}

export interface Example {
  readonly text: string;
  readonly command: string;
}

export interface Command<Value = unknown, Options extends OptionTable = OptionTable> {
  readonly name: string;
  /** One line, lower case, no full stop. */
  readonly summary: string;
  /** Paragraphs for help and man page. */
  readonly description?: string;
  /** Follows "[OPTION?]" in the usage line. */
  readonly usage?: string;
  /** Help groups other than the main one, in order. */
  readonly groups?: readonly HelpGroup[];
  readonly options: Options;
  /** Formats of --output-as; none if the tool has no such option. */
  readonly formats?: readonly Format[];
  readonly positional?: { readonly title: string; readonly complete?: ValueKind; readonly many?: boolean };
  /** The positional arguments that no output or record may show. An error in the options then quotes no argument. */
  secretsIn?(positional: readonly string[]): readonly string[];
  readonly examples?: readonly Example[];
  /** The least severe log level that is shown without further -V options. Default: `error`. */
  readonly logs?: LogLevel;
  /** Set if Pacemaker's tool is a shell script: usage errors get getopt(1)'s wording, the help and this exit status. */
  readonly script?: { readonly misuse: ExitName };
  /** The options with which it changes the configuration: a shadow copy then counts as edited, even if it fails. */
  readonly edits?: readonly string[];
  /** Whether these arguments need `--force`. That then overrides nothing. */
  requiresForce?(args: Args<keyof Options & string>): boolean;
  /** The options or subcommands with which it changes the live cluster, even if a shadow copy or file is in use. */
  readonly actsLive?: readonly string[];
  /** How these arguments could stop a live service, if they could. */
  liveHarm?(args: Args<keyof Options & string>, env: Context['env']): LiveHarm | undefined;
  /** Its result is data, always or with these options or subcommands, and so is not searched for secrets. */
  readonly printsData?: true | readonly string[];
  /** A warning for each given option that another one leaves without effect: see `exclusive.ts`. */
  ignored?(args: Args<keyof Options & string>): readonly string[];
  readonly render: Renderer<Value>;
  run(args: Args<keyof Options & string>, context: Context): Promise<CommandResult<Value>> | CommandResult<Value>;
}

/** Infers the option names of a command table, so that `args.value('nam')` is a type error. */
export function command<Value, const Options extends OptionTable>(
  spec: Command<Value, Options>,
): Command<Value, Options> {
  return spec;
}
