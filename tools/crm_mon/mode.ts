import { tryInterval } from '../../cib/time/interval.js';
import type { Context } from '../../lib/command/context.js';
import { type Args, UsageError } from '../../lib/os/arguments/parse.js';
import type { Name } from './options.js';
import { isFile } from './status.js';

export interface Mode {
  readonly format: 'text' | 'console' | 'html' | 'xml' | 'legacy-xml' | 'json' | 'none';
  /** `update` and `background` refresh the output continuously. */
  readonly run: 'once' | 'update' | 'background';
  /** The output file; undefined for standard output. */
  readonly to: string | undefined;
  readonly intervalMs: number;
  readonly cgi: boolean;
}

const DEFAULT_INTERVAL_MS = 5000;

/**
 * Derive the mode from the options and the environment.
 * @throws UsageError for conflicting options
 */
export function modeOf(args: Args<Name>, context: Context): Mode {
  const intervalMs = intervalOf(args);
  const output = args.value('as-html') ?? args.value('output-to' as Name);
  const to = output === '-' ? undefined : output;
  const requested = requestedRunMode(args);
  const common = { to, intervalMs, cgi: args.has('html-cgi') || args.has('web-cgi') };
  const format = deprecatedFormat(args) ?? context.format;
  if (format !== 'text' && format !== 'console') {
    // A file can be rewritten, but standard output cannot.
    const mode = requested ?? 'once';
    return checkDaemonOptions({ ...common, format, run: mode === 'update' && to === undefined ? 'once' : mode }, args);
  }
  const explicitText = args.has('disable-ncurses') || args.value('output-as' as Name) === 'text';
  const once = requested === 'once' || requested === 'background' || isFile(args, context) || to !== undefined;
  // The terminal check comes last because it is slow.
  if (!explicitText && !once && context.terminal) return { ...common, format: 'console', run: 'update' };
  const mode = requested ?? 'once';
  return checkDaemonOptions(
    { ...common, format: 'text', run: mode === 'update' && to === undefined ? 'once' : mode },
    args,
  );
}

/** The last option wins, except that --interval does not override --daemonize. */
function requestedRunMode(args: Args<Name>): Mode['run'] | undefined {
  let requested: Mode['run'] | undefined;
  for (const { name } of args.given) {
    if (name === 'daemonize') requested = 'background';
    else if (name === 'one-shot' || name === 'web-cgi' || name === 'simple-status') requested = 'once';
    else if (name === 'interval' && requested !== 'background') requested = 'update';
  }
  return requested;
}

function deprecatedFormat(args: Args<Name>): 'legacy-xml' | 'html' | undefined {
  if (args.has('as-xml')) return 'legacy-xml';
  return args.has('as-html') || args.has('web-cgi') ? 'html' : undefined;
}

function intervalOf(args: Args<Name>): number {
  const text = args.value('interval');
  if (text === undefined) return DEFAULT_INTERVAL_MS;
  const intervalMs = tryInterval(text);
  if (intervalMs === undefined) throw new UsageError(`Invalid value for -i: ${text}`);
  // An interval of 0 would query the CIB in a busy loop.
  return intervalMs || DEFAULT_INTERVAL_MS;
}

function checkDaemonOptions(mode: Mode, args: Args<Name>): Mode {
  if (mode.run !== 'background' || args.has('external-agent')) return mode;
  if (mode.to === undefined) {
    const needs = "--output-to (with value not set to '-') and --external-agent";
    throw new UsageError(`--daemonize requires at least one of ${needs}`);
  }
  if (mode.format === 'none') {
    throw new UsageError('--daemonize requires --external-agent if used with --output-as=none');
  }
  return mode;
}
