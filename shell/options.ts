import { CibError } from '../cib/result/error.js';
import { parseGivenDuration } from '../cib/time/span.js';
import { parsePlanId } from '../lib/command/plan-id.js';
import { optionLine } from '../lib/os/arguments/help.js';
import { flag, type OptionSpec, value } from '../lib/os/arguments/option.js';
import { type Args, parseArgs, UsageError } from '../lib/os/arguments/parse.js';
import { SyntaxFault } from './grammar/fault.js';
import type { GivenValues, OptionRow, OptionTable } from './grammar/options.js';
import type { ShellOptions } from './session.js';
import { DISPLAYS, type Display } from './terminal/colors.js';

/** The command line of `crm`. */
export interface CommandLine {
  readonly options: ShellOptions;
  readonly file: string | undefined;
  readonly cib: string | undefined;
  readonly host: string | undefined;
  readonly usesSudo: boolean;
  readonly display: Display | undefined;
  readonly show?: 'help' | 'version';
  /** File for a profile of the run. */
  readonly profile: string | undefined;
  /** Words of a command to run. */
  readonly words: readonly string[];
}

export const OPTIONS = {
  file: value('FILE', 'read commands from a file (- for standard input)', { short: 'f', complete: 'file' }),
  cib: value('NAME', 'work on this shadow copy', { short: 'c', complete: 'shadow' }),
  host: value('[USER@]HOST', 'work on the cluster of this node, through ssh; the default is CRM_HOST'),
  sudo: flag('with --host: act as root there, through sudo'),
  yes: flag('answer every question with yes; it accepts no finding'),
  force: flag('as --yes, and also override most checks and a lack of quorum', { short: 'F' }),
  override: value('CODE', 'accept the finding with this code, which a refusal names; only this accepts a harm'),
  no: flag('answer every question with no; not a dry run, since most changes ask none', { short: 'n' }),
  'dry-run': flag('preview a command or script: show its diff and the planned actions, and change nothing'),
  wait: flag('wait until the cluster is idle after each change; exit with 3 if it failed', { short: 'w' }),
  'keep-going': flag('continue a script after an error, and commit its other edits, as crmsh does'),
  'if-plan': value('ID', 'commit only if the plan is still the one with this id, which previews print'),
  'no-interrupt': flag('refuse a change that would or might interrupt a running resource'),
  follow: flag('print each action that a change causes, then a verdict; exit with 3 if it failed'),
  'rollback-on-failure': flag('as --follow, but roll the change back if it fails, or if this command dies'),
  soak: value('DURATION', 'as --follow, and keep judging the change for this long'),
  probe: value('COMMAND', 'as --follow, and require this shell command to pass after the change'),
  queue: flag('if another commit awaits confirmation or rollback, wait for that, and then plan this one'),
  comment: value('TEXT', 'record this comment with each change, for `cib log`'),
  display: value('TYPE', 'output style', { short: 'D', values: DISPLAYS }),
  opt: value(
    'FORMAT',
    'output format: text, xml or json (see `crm schema`); or SECTION.NAME=VALUE to set an option for this run',
    { short: 'o' },
  ),
  'regression-tests': flag('show each line of a script before it is run, and print `ra list` in one column', {
    short: 'R',
  }),
  help: flag('show this help', { short: 'h' }),
  version: flag('show the version'),
  history: value('SOURCE', 'history source: a report or a saved session', { short: 'H', complete: 'file' }),
  profile: value('FILE', "write a profile of the run, for Chrome's developer tools", { short: 'X', complete: 'file' }),
  debug: flag('print debug messages', { short: 'd' }),
  scriptdir: value('DIR', 'extra directory of cluster scripts', { complete: 'directory' }),
};

type OptionName = keyof typeof OPTIONS;

/** The options that also work on a line. `-n` does not, because it would be taken for a dry run. */
const ON_LINES = [
  'yes',
  'force',
  'override',
  'dry-run',
  'wait',
  'if-plan',
  'no-interrupt',
  'follow',
  'rollback-on-failure',
  'soak',
  'probe',
  'queue',
  'comment',
  'opt',
  'help',
] as const satisfies readonly OptionName[];

/** A command that ran without one of these could do harm, so they are never taken for a value. */
export const PROTECTIONS = ['--dry-run', '--if-plan', '--no-interrupt', '--rollback-on-failure'];

export const FORMATS = ['text', 'xml', 'json'];

function rowOf(name: OptionName, hasShort: boolean): [string, OptionRow] {
  const { short, arg, help }: OptionSpec = OPTIONS[name];
  const flags = [...(short && hasShort ? [`-${short}`] : []), `--${name}`];
  const row = { flags, summary: help, ...(arg && { value: arg }) };
  return [name, name === 'opt' ? { ...row, summary: 'output format', choices: FORMATS } : row];
}

export const LINE_OPTIONS: OptionTable = Object.fromEntries(ON_LINES.map((name) => rowOf(name, true)));

/** The others. A line refuses them by name. */
export const PROCESS_OPTIONS: OptionTable = Object.fromEntries(
  (Object.keys(OPTIONS) as OptionName[]).filter((name) => !(name in LINE_OPTIONS)).map((name) => rowOf(name, false)),
);

/** `crm --help` teaches one way to preview, to wait and to accept a finding. It only names these further ones. */
const FURTHER: readonly string[] = [
  'force',
  'no',
  'if-plan',
  'no-interrupt',
  'follow',
  'rollback-on-failure',
  'soak',
  'probe',
  'queue',
] satisfies OptionName[];

const linesOf = (isListed: (name: string) => boolean): string =>
  Object.entries<OptionSpec>(OPTIONS)
    .filter(([name]) => isListed(name))
    .map(optionLine)
    .join('\n');

/** The options, as `help CommandLine` lists them. */
export const optionsText = (): string => linesOf(() => true);

export const briefHelp = (): string => `  crm [OPTIONS] [COMMAND ...]

${linesOf((name) => !FURTHER.includes(name))}

To preview a change, use --dry-run, or \`plan\` for staged edits. To wait for its result, use -w. If a finding refuses
it, correct the mistake, or accept that finding with --override.

\`crm help\` lists the commands, and \`crm help CommandLine\` explains these further options:
  ${FURTHER.map((name) => `--${name}`).join(', ')}`;

/**
 * The options before the command hold for the whole run; all later arguments are a line.
 * @throws UsageError
 */
export function parseCommandLine(args: readonly string[]): CommandLine {
  return interpret(parseArgs(OPTIONS, args, { leading: true, abbreviates: true }));
}

const NO_PLAN_ID = 'Expected a plan id for --if-plan';
const isPlanId = (text: string): boolean => /^\s*[^\s-]/.test(text);

/** --soak and --probe, each of which implies --follow. */
function checksOf(soak: string | undefined, probe: string | undefined, fail: (problem: string) => never): LineOptions {
  // An unset variable in a script must not make the check pass.
  if (probe?.trim() === '') fail('Expected a command for --probe');
  try {
    return {
      ...(soak !== undefined && { follow: true, soakMs: parseGivenDuration(soak, 'seconds') }),
      ...(probe !== undefined && { follow: true, probe }),
    };
  } catch (error) {
    if (error instanceof CibError) fail(`--soak: ${error.message}`);
    throw error;
  }
}

function failUsage(problem: string): never {
  throw new UsageError(problem);
}

function interpret(args: Args<OptionName>): CommandLine {
  const cib = args.value('cib');
  const display = args.value('display');
  // An unset variable in a script must not select the live cluster.
  if (cib?.trim() === '') throw new UsageError('Empty value not allowed for -c/--cib');
  if (cib?.startsWith('-')) throw new UsageError(`Invalid value '${cib}' for -c/--cib: expected a shadow copy`);
  if (display !== undefined && !DISPLAYS.includes(display as Display))
    throw new UsageError(`unknown output type: ${display}`);
  const ifPlan = args.value('if-plan');
  if (ifPlan !== undefined && !isPlanId(ifPlan)) throw new UsageError(NO_PLAN_ID);
  const optValues = args.values('opt');
  const format = optValues.findLast((text) => FORMATS.includes(text)) ?? 'text';
  const settings = optValues
    .filter((text) => !FORMATS.includes(text))
    .map((text) => {
      const [, option, setting] = /^([^=.]+\.[^=.]+)=(.*)$/s.exec(text) ?? [];
      if (option === undefined || setting === undefined) {
        throw new UsageError(`Expected -o text, xml, json or <section>.<name>=<value>: ${text}`);
      }
      return [option, setting] as const;
    });
  return {
    options: {
      yes: args.has('yes'),
      force: args.has('force'),
      overrides: args.values('override'),
      no: args.has('no'),
      dryRun: args.has('dry-run'),
      wait: args.has('wait'),
      keepGoing: args.has('keep-going'),
      ifPlan: ifPlan && parsePlanId(ifPlan),
      comment: args.value('comment'),
      noInterrupt: args.has('no-interrupt'),
      follow: args.has('follow'),
      rollbackOnFailure: args.has('rollback-on-failure'),
      queue: args.has('queue'),
      ...checksOf(args.value('soak'), args.value('probe'), failUsage),
      format: format as ShellOptions['format'],
      transcript: args.has('regression-tests'),
      scripts: args.value('scriptdir'),
      debug: args.has('debug'),
      history: args.value('history'),
      settings,
    },
    file: args.value('file'),
    cib,
    host: args.value('host'),
    usesSudo: args.has('sudo'),
    profile: args.value('profile'),
    display: display as Display | undefined,
    ...(args.has('help') ? { show: 'help' } : args.has('version') ? { show: 'version' } : {}),
    words: args.positional,
  };
}

/** Only those that the line gives. */
export type LineOptions = Partial<ShellOptions>;

const FLAG_FIELDS = {
  yes: 'yes',
  force: 'force',
  'dry-run': 'dryRun',
  wait: 'wait',
  'no-interrupt': 'noInterrupt',
  follow: 'follow',
  'rollback-on-failure': 'rollbackOnFailure',
  queue: 'queue',
} as const;

/**
 * A line can only add options, so it cannot relax those of its process.
 * @returns the valid options, which apply to the report of a fault too
 */
export function lineOptionsOf(
  given: GivenValues,
  process: ShellOptions,
): { readonly options?: LineOptions; readonly fault?: SyntaxFault } {
  if (given.size === 0) return {};
  const flags = Object.entries(FLAG_FIELDS).filter(([name]) => given.has(name));
  let options: LineOptions = Object.fromEntries(flags.map(([, field]) => [field, true]));
  try {
    for (const { text, fail } of given.get('opt') ?? []) {
      if (!FORMATS.includes(text)) fail('Expected -o text, xml or json');
      options = { ...options, format: text as ShellOptions['format'] };
    }
    for (const { text, fail } of given.get('if-plan') ?? []) {
      const earlier = options.ifPlan ?? process.ifPlan ?? parsePlanId(text);
      if (!isPlanId(text)) fail(NO_PLAN_ID);
      if (earlier !== parsePlanId(text)) fail(`--if-plan already names the plan ${earlier}`);
      options = { ...options, ifPlan: earlier };
    }
    for (const { text, fail } of given.get('soak') ?? []) {
      const { soakMs = 0 } = checksOf(text, undefined, fail);
      options = { ...options, follow: true, soakMs: Math.max(soakMs, process.soakMs ?? 0) };
    }
    for (const { text, fail } of given.get('probe') ?? []) {
      if (process.probe !== undefined && process.probe !== text) fail('--probe already names another command');
      options = { ...options, ...checksOf(undefined, text, fail) };
    }
    for (const { text } of given.get('override') ?? [])
      options = { ...options, overrides: [...(options.overrides ?? process.overrides ?? []), text] };
    for (const { text } of given.get('comment') ?? []) options = { ...options, comment: text };
    return { options };
  } catch (fault) {
    if (!(fault instanceof SyntaxFault)) throw fault;
    return { options, fault };
  }
}

export const USAGE = 'usage: crm [-h|--help] [OPTIONS] [SUBCOMMAND ARGS...]\nor crm help SUBCOMMAND\n';
