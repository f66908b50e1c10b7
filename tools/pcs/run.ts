import { CibError } from '../../cib/result/error.js';
import { admitLiveAction } from '../../lib/command/live-notice.js';
import { MaskedProgram } from '../../lib/command/masked-program.js';
import type { MakeContext, Streams } from '../../lib/command/run.js';
import { reportSuccess } from '../../lib/command/success.js';
import { versionText } from '../../lib/pcsd/version.js';
import {
  isNoun,
  matchesPlaceholder,
  type Noun,
  type NounIndex,
  type OutputFormat,
  type PcsCommand,
  type PcsResult,
} from './cli/command.js';
import { PcsContext } from './cli/context.js';
import { onCurrentMetadata } from './cli/current-metadata.js';
import { CommandLineError, Refused } from './cli/errors.js';
import { warnOfOlderWords, withActualIds } from './cli/older.js';
import { translateLegacyLine } from './cli/older-lines.js';
import { type OptionName, withDashes } from './cli/options.js';
import { type GivenOptions, type Line, parseLine } from './cli/parse.js';
import { usageOf } from './cli/usage.js';
import { jsonText, prettyJson } from './output/json.js';
import { formatReport, type Report } from './output/reports.js';
import { listed, plural, quoted } from './output/text.js';

/** A resolved command and its remaining arguments. */
interface Route {
  readonly path: readonly string[];
  readonly command: PcsCommand | undefined;
  readonly words: readonly string[];
  readonly actsLive?: boolean;
}

/**
 * Run a pcs command line.
 * @returns the exit status
 */
export async function runLine(
  nouns: NounIndex,
  typed: readonly string[],
  make: MakeContext,
  unmasked: Streams,
  reportLine: (report: Report) => string = formatReport,
): Promise<number> {
  const translated = translateLegacyLine(typed);
  const argv = translated ?? typed;
  const program = new MaskedProgram(typed);
  // Like upstream's, the results of pcs show the stored values.
  const streams = program.streams(unmasked, program.mask.hideInput);
  const emit = (report: Report): void => {
    if (report.severity !== 'debug' || argv.includes('--debug')) streams.stderr(reportLine(report));
  };
  const fail = (text: string): number => {
    emit({ severity: 'error', text });
    return 1;
  };
  if (translated)
    warnOfOlderWords({ deprecation: (text) => emit({ severity: 'deprecation', text }) }, typed, translated);
  let route: Route = { path: [], command: undefined, words: [] };
  try {
    const line = parseLine(argv);
    if (line.negative.length > 0) {
      const text = `Using ${quoted(line.negative)} without '--' is deprecated, those parameters will be considered position independent options in future pcs versions`;
      emit({ severity: 'deprecation', text });
    }
    const infoText = await helpOrVersion(nouns, line);
    if (infoText !== undefined) {
      streams.stdout(infoText);
      return 0;
    }
    route = await routeOf(nouns, line.words);
    if (!route.command) throw new CommandLineError();
    checkOptions(route.command, line.given);
    const world = program.contexts(make)({ program: 'pcs', argv, format: 'text', verbosity: 0 }, streams);
    const { command } = route;
    const answer = await onCurrentMetadata(
      (report) => new PcsContext(line.given, world, report),
      emit,
      async (context) => perform(command, await prepare(route, context), context),
    );
    const status = answer ? print(answer, formatOf(line.given), streams) : 0;
    if (status === 0) reportSuccess(['pcs', ...route.path], [...line.given.keys()]);
    return status;
  } catch (error) {
    if (error instanceof Refused) {
      if (error.message !== '') fail(error.message);
      return error.status;
    }
    if (error instanceof CibError) return fail(errorText(error));
    if (!(error instanceof CommandLineError)) throw error;
    if (error.message !== '') fail(error.message);
    if (error.more.hint !== undefined) streams.stderr(`Hint: ${error.more.hint}\n`);
    if (error.message === '' || error.more.usage) streams.stderr(await usageOf(nouns, route.path));
    return 1;
  }
}

/** The names of read-only commands. */
const READ_ONLY_COMMAND = /^(?:cib|config|describe|get|list|query|ref|relations|show|status|verify|view)$/;

/** A shadow copy counts as edited even if the command fails or changes nothing. */
async function noteEditAttempt({ command, path }: Route, context: PcsContext): Promise<void> {
  if (!context.env['CIB_shadow'] || !command?.options?.includes('f') || context.has('dry-run')) return;
  if (path.some((word) => READ_ONLY_COMMAND.test(word))) return;
  (await import('../../lib/clients/cib/shadow.js')).markEditAttempt(context.env);
}

/** @returns the command's words */
async function prepare(route: Route, context: PcsContext): Promise<readonly string[]> {
  await noteEditAttempt(route, context);
  // `-f` needs no warning, because the command then fails or skips its live steps.
  const notice = route.actsLive && context.isLive ? await admitLiveAction(context.env, 'pcs') : undefined;
  if (notice !== undefined) context.reports.warning(notice);
  return withActualIds(route.path, route.words, context);
}

async function run(command: PcsCommand, words: readonly string[], context: PcsContext): Promise<PcsResult | undefined> {
  try {
    return (await command.run(words, context)) ?? undefined;
  } finally {
    context.awaited?.close();
  }
}

async function perform(
  command: PcsCommand,
  words: readonly string[],
  context: PcsContext,
): Promise<PcsResult | undefined> {
  // Host commands declare --dry-run and implement it themselves.
  if (context.has('dry-run') && !command.options?.includes('dry-run'))
    return (await import('./cli/dry-run.js')).dryRun(command, words, context);
  if (context.has('if-plan')) await (await import('./cli/dry-run.js')).admitPlan(command, words, context);
  context.createMissingFile();
  const answer = await run(command, words, context);
  if (!answer?.cmd || formatOf(context.given) !== 'cmd' || !command.options?.includes('f')) return answer;
  const commands = answer.cmd();
  const { warnOfTakenIds } = await import('./editing/export-ids.js');
  warnOfTakenIds(context.reports, (await context.workspace()).cib, commands);
  return { ...answer, cmd: () => commands };
}

/** A connection error usually means that the cluster was not started. */
const errorText = ({ code, located, details }: CibError): string =>
  code === 'ENOTCONN'
    ? 'unable to get cib, is the cluster running on this host? (pcs cluster start)'
    : [located, ...details].join('\n');

/** The version or help text, if requested. */
async function helpOrVersion(nouns: NounIndex, { words, given }: Line): Promise<string | undefined> {
  if (given.has('version')) return versionText(given.has('full'), (await import('./capabilities.js')).PCS_CAPABILITIES);
  if (given.has('fullhelp')) {
    const all = await Promise.all(Object.keys(nouns).map((noun) => usageOf(nouns, [noun])));
    return all.join('');
  }
  if (given.has('help')) return usageOf(nouns, words);
  const at = words.indexOf('help');
  return at === 0 || at === 1 ? usageOf(nouns, [...words.slice(0, at), ...words.slice(at + 1)]) : undefined;
}

/** Resolve the positional arguments to a command. */
export async function routeOf(nouns: NounIndex, words: readonly string[]): Promise<Route> {
  const [first = '', ...others] = words;
  if (!Object.hasOwn(nouns, first)) return { path: [], command: undefined, words };
  const path = [first];
  const placeholderValues: string[] = [];
  let entry: Noun | PcsCommand = (await nouns[first]?.load()) as Noun;
  let actsLive = entry.actsLive ?? nouns[first]?.actsLive === true;
  let rest: readonly string[] = others;
  while (isNoun(entry)) {
    const { commands, otherwise }: Noun = entry;
    const word = rest[0] ?? otherwise;
    if (word === undefined) return { path, command: undefined, words: rest };
    const name = Object.hasOwn(commands, word)
      ? word
      : Object.keys(commands).find((each) => matchesPlaceholder(each, word));
    if (name === undefined) return { path: [...path, ''], command: undefined, words: rest };
    if (name !== word) placeholderValues.push(word);
    path.push(word);
    entry = commands[name] as Noun | PcsCommand;
    actsLive = entry.actsLive ?? actsLive;
    rest = rest.slice(1);
  }
  return { path, command: entry, words: [...placeholderValues, ...rest], actsLive };
}

export function checkOptions({ options = [], formats = [], changed, hasPlan }: PcsCommand, given: GivenOptions): void {
  const known = new Set<OptionName>([...options, 'debug']);
  if (formats.length > 0) known.add('output-format');
  // Every command that takes -f has a plan.
  if (known.has('f') || hasPlan) known.add('dry-run').add('if-plan');
  // On a live cluster these commands also accept --force, which overrides a lack of quorum.
  if (known.has('f') && !given.has('f')) known.add('force');
  if (known.has('force') || known.has('dry-run')) known.add('override');
  const others = [...given.keys()].filter((name) => !known.has(name)).map(withDashes);
  if (others.length > 0) {
    const verb = plural(others.length, 'is');
    throw new CommandLineError(
      `Specified ${plural(others.length, 'option')} ${listed(others)} ${verb} not supported in this command`,
      changed === undefined || others.includes('--dry-run') || others.includes('--if-plan')
        ? {}
        : { hint: `Syntax has changed from previous version. See 'man pcs' -> Changes in pcs-${changed}.` },
    );
  }
  if (options.includes('dry-run') && given.has('dry-run') && given.has('corosync_conf'))
    throw new CommandLineError("Cannot specify '--dry-run' when '--corosync_conf' is specified");
  const format = formatOf(given);
  const all: readonly OutputFormat[] = ['text', ...formats];
  if (all.includes(format)) return;
  const values = `${plural(all.length, 'value')} ${plural(all.length, 'is')}`;
  throw new CommandLineError(
    `Unknown value '${format}' for '--output-format' option. Supported ${values}: ${listed(new Set(all))}`,
  );
}

const formatOf = (given: GivenOptions): OutputFormat => (given.get('output-format') ?? 'text') as OutputFormat;

function print({ text, json, pretty, cmd, exit = 0 }: PcsResult, format: OutputFormat, streams: Streams): number {
  const lines =
    format === 'json' && json
      ? [pretty ? prettyJson(json()) : jsonText(json())]
      : format === 'cmd' && cmd
        ? [cmd().join(';\n')]
        : text();
  const whole = lines.filter((line, at) => line !== '' || at > 0).join('\n');
  if (whole !== '') streams.stdout(`${whole}\n`);
  return exit;
}
