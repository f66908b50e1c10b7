import { HIDDEN } from '../../cib/options/secrets.js';
import { EXIT, type ExitCode, type ExitName } from '../../cib/result/codes.js';
import { CibError } from '../../cib/result/error.js';
import { forced } from '../clients/cib/forced.js';
import { type Args, OptionError, parseArgs, UsageError } from '../os/arguments/parse.js';
import type { Command, CommandResult, Format } from './command.js';
import type { Context, LogLevel } from './context.js';
import { allOptions, helpText } from './help.js';
import { mayLackQuorum, withOverrides } from './override.js';
import { renderText } from './render.js';
import { reportSuccess } from './success.js';
import { suggest } from './suggest.js';
import { ToolOutput } from './tool-output.js';
import { PRODUCT } from './version.js';

/** The output streams of a command. */
export interface Streams {
  stdout(text: string): void;
  stderr(text: string): void;
  /** Redirect standard output into a file; throws CibError if it cannot be written. */
  redirect(file: string, format: Format): void;
  /** The text stays in this process, and the program that prints it masks it. */
  readonly isCaptured?: true;
}

/** Receives the result as data in an in-process call, even if the command has no option for that format. */
export interface ResultReceiver {
  readonly format: Format;
  take(outcome: CommandResult<unknown>, context: Context): void;
}

/** The part of the context that depends on the command and its arguments. */
export type Invocation = Pick<Context, 'program' | 'argv' | 'format' | 'verbosity'> & {
  readonly logs?: LogLevel | undefined;
  /** For the journal, instead of the arguments of this process. */
  readonly commandLine?: string | undefined;
};

/**
 * Creates the context after the arguments are parsed.
 * @param streams replace the context's own
 */
export type MakeContext = (shape: Invocation, streams?: Streams) => Context;

/**
 * Run one command line and print its result. Throws only on bugs.
 * @returns the exit status
 */
export async function runCommand(
  command: Command,
  program: string,
  argv: readonly string[],
  makeContext: MakeContext,
  unmasked: Streams,
  receiver?: ResultReceiver,
): Promise<number> {
  const output = new ToolOutput(argv, unmasked);
  const { streams } = output;
  let args: Args;
  const deprecations: string[] = [];
  try {
    args = parseArgs(allOptions(command), argv, {
      attached: (option, value) => {
        if (!command.script) deprecations.push(attachedValueWarning(option, value));
      },
    });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    if (command.secretsIn) {
      streams.stderr(`${program}: Invalid option; write -- before a value that begins with a dash\n`);
      return EXIT.USAGE.number;
    }
    if (command.script) return reportScriptUsageError(command, `${program}: ${getoptMessage(error)}`, streams);
    streams.stderr(`${deprecations.join('')}${program}: ${error.message}${suggest(error, allOptions(command))}\n`);
    return EXIT.USAGE.number;
  }
  const format = (receiver?.format ?? args.value('output-as') ?? command.formats?.[0] ?? 'text') as Format;
  const help = args.given.find((item) => item.name === 'help' || item.name.startsWith('help-'));
  if (help) {
    streams.stdout(helpText(command, help.name === 'help' ? 'main' : help.name.slice('help-'.length)));
    return EXIT.OK.number;
  }
  if (args.has('output-as') && !command.formats?.includes(format)) {
    streams.stderr(`${program}: Error creating output format ${format}: Unknown output format\n`);
    return EXIT.ERROR.number;
  }
  const shown = withoutSecrets(command, program, argv, args);
  const invocation = { program, ...shown, format, verbosity: args.count('verbose'), logs: command.logs };
  const context = output.contextFor(command, args, makeContext, invocation);
  const to = args.value('output-to') ?? '-';
  // With --output-to, crm_mon may never end, and must be able to report that it cannot write the file.
  const warnings = isStructured(format) && to === '-' && !receiver ? collectWarnings(context) : [];
  for (const text of deprecations) context.warn(text);
  if (args.has('override')) Object.assign(context, { env: withOverrides(context.env, args.values('override')) });
  // Resource agents expect their writes to succeed without quorum, as they do on Pacemaker.
  if (mayLackQuorum(isForced(command, args), context.env) || context.env['OCF_RESOURCE_INSTANCE']) {
    const open = context.cib.bind(context);
    context.cib = async (variables) => forced(await open(variables));
  }
  try {
    if (to !== '-') streams.redirect(to, format);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    streams.stderr(`${program}: Error creating output format ${format}: ${error.rc.description}\n`);
    return EXIT.ERROR.number;
  }
  if (args.has('version')) return print(PRODUCT_COMMAND, { value: undefined }, warnings, context, output);
  for (const text of command.ignored?.(args) ?? []) context.warn(`${program}: warning: ${text}\n`);
  try {
    const outcome = await outcomeOf(command, args, context);
    const given = args.given.map(({ name }) => name);
    if (exitCode(outcome.exit).number === 0) reportSuccess([command.name], given);
    if (!receiver) return print(command, outcome, warnings, context, output);
    receiver.take(outcome, context);
    return exitCode(outcome.exit).number;
  } catch (error) {
    if (command.script && error instanceof UsageError)
      return reportScriptUsageError(command, `error: ${error.message}`, streams);
    throw error;
  }
}

/** The arguments for `request` and the journal. A secret follows any name that is spelt like it. */
function withoutSecrets(
  { secretsIn }: Command,
  program: string,
  argv: readonly string[],
  { positional }: Args,
): Pick<Invocation, 'argv' | 'commandLine'> {
  if (!secretsIn) return { argv };
  const shown = secretsIn(positional).reduce((words, secret) => words.with(words.lastIndexOf(secret), HIDDEN), argv);
  return { argv: shown, commandLine: [program, ...shown].join(' ') };
}

const isStructured = (format: Format): boolean => format === 'xml' || format === 'json';

/** Keep a command's warnings for its document, because callers may parse both streams as one. */
function collectWarnings(context: Context): Iterable<string> {
  const warnings = new Set<string>();
  context.warn = (text) => {
    if (text.trim() !== '') warnings.add(text.trimEnd());
  };
  return warnings;
}

const isForced = (command: Command, args: Args<string>): boolean => args.has('force') && !command.requiresForce?.(args);

async function noteUseOfCopy(
  { edits, actsLive, liveHarm }: Pick<Command, 'edits' | 'actsLive' | 'liveHarm'>,
  args: Args<string>,
  { env, program, warn }: Context,
): Promise<void> {
  if (env['CIB_shadow'] && edits?.some((name) => args.has(name))) {
    (await import('../clients/cib/shadow.js')).markEditAttempt(env);
  }
  if (!actsLive?.some((name) => args.has(name) || args.positional[0] === name)) return;
  const notice = await (await import('./live-notice.js')).admitLiveAction(env, program, liveHarm?.(args, env));
  if (notice !== undefined) warn(`warning: ${notice}\n`);
}

const attachedValueWarning = (option: string, value: string): string =>
  `Deprecated argument format '${option}${value}' used.\nPlease use '${option} ${value}' instead.  Support will be removed in a future release.\n`;

/** The wording of getopt(1), which Pacemaker's shell scripts use. */
function getoptMessage(error: UsageError): string {
  if (!(error instanceof OptionError)) return error.message;
  const { fault, option, isLong } = error;
  if (fault === 'unknown') return isLong ? `unrecognized option '${option}'` : `invalid option -- '${option.slice(1)}'`;
  return isLong ? `option '${option}' requires an argument` : `option requires an argument -- '${option.slice(1)}'`;
}

function reportScriptUsageError(command: Command, message: string, streams: Streams): number {
  streams.stderr(`${message}\n`);
  streams.stdout(`\n${helpText(command, 'main')}`);
  return EXIT[command.script?.misuse ?? 'USAGE'].number;
}

async function outcomeOf(command: Command, args: Args, context: Context): Promise<CommandResult<unknown>> {
  try {
    if (context.env['CIB_shadow'] || context.env['CIB_file']) await noteUseOfCopy(command, args, context);
    return await command.run(args, context);
  } catch (error) {
    if (error instanceof UsageError && !command.script)
      return { exit: 'USAGE', errors: [`${context.program}: ${error.message}`] };
    if (error instanceof CibError) {
      return { exit: error.rc.exit, errors: [`${context.program}: ${error.located}`, ...error.details] };
    }
    throw error;
  }
}

const PRODUCT_COMMAND: Pick<Command, 'render'> = {
  render: { text: () => PRODUCT.text, xml: () => [PRODUCT.xml()] },
};

export function exitCode(exit: ExitName | number | undefined): ExitCode {
  if (typeof exit !== 'number') return EXIT[exit ?? 'OK'];
  const known = Object.values(EXIT).find(({ number }) => number === exit);
  const description = exit > 128 && exit < 255 ? 'Interrupted by signal' : 'Unknown exit status';
  return known ?? { name: 'CRM_EX_UNKNOWN', number: exit, description };
}

function print(
  command: Pick<Command, 'render'>,
  result: CommandResult<unknown>,
  warnings: Iterable<string>,
  context: Context,
  output: ToolOutput,
): number {
  const outcome = { ...result, errors: [...(result.errors ?? []), ...warnings] };
  const exit = exitCode(outcome.exit);
  if (isStructured(context.format) && outcome.printed === undefined) {
    output.printDocument(command, outcome, exit, context);
    return exit.number;
  }
  const { stdout, stderr } = renderText(command, outcome, context);
  if (stderr !== '') output.streams.stderr(stderr);
  if (stdout !== '') output.streams.stdout(stdout);
  return exit.number;
}
