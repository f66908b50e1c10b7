import { optionLine } from './help.js';
import { flag, type OptionTable } from './option.js';
import { type Args, parseArgs, UsageError } from './parse.js';

/** Help or a usage error to print instead of running, and the exit status. */
export interface UsageOutput {
  readonly text: string;
  readonly status: number;
}

const EX_USAGE = 64;

/** Parses a daemon's command line. */
export function readDaemonOptions<const Options extends OptionTable>(
  name: string,
  options: Options,
  words: readonly string[],
): Args<keyof Options & string> | UsageOutput {
  const all = { ...options, help: flag('show this help and exit', { short: '?', aliases: ['h'] }) };
  const usageError = (problem: string): UsageOutput => ({ text: `${name}: ${problem}\n`, status: EX_USAGE });
  try {
    const args = parseArgs<OptionTable>(all, words);
    if (args.has('help')) return { text: helpText(name, all), status: 0 };
    const [extra] = args.positional;
    return extra === undefined ? (args as Args<keyof Options & string>) : usageError(`Unexpected argument ${extra}`);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return usageError(error.message);
  }
}

const helpText = (name: string, options: OptionTable): string =>
  `Usage: ${name} [OPTION]...\n\n${Object.entries(options).map(optionLine).join('\n')}\n`;
