import type { OptionSpec } from '../../../lib/os/arguments/option.js';
import { listed } from '../output/text.js';
import { CommandLineError } from './errors.js';
import { OPTIONS, type OptionName, withDashes } from './options.js';

/** The options of a command line. A flag has the value ''. */
export type GivenOptions = ReadonlyMap<OptionName, string>;

export interface Line {
  readonly words: readonly string[];
  readonly given: GivenOptions;
  /** Negative numbers that were not preceded by `--`. */
  readonly negative: readonly string[];
}

const NEGATIVE = /^-(?:infinity|\d+(?:\.\d*)?(?:e[+-]?\d+)?|\.\d+)$/i;

/**
 * Options may appear anywhere, and long ones may be abbreviated, as in getopt_long(3). Everything after `--` is
 * positional. So is a negative number in a line without `--`.
 * @throws CommandLineError
 */
export function parseLine(argv: readonly string[]): Line {
  const words: string[] = [];
  const negative: string[] = [];
  const given = new Map<OptionName, string>();
  const strict = argv.includes('--');
  const setOption = (name: OptionName, value: string): void => {
    if (given.has(name)) throw new CommandLineError(`${withDashes(name)} can only be used once`);
    given.set(name, value);
  };
  for (let at = 0; at < argv.length; at++) {
    const word = argv[at] as string;
    if (word === '--') {
      words.push(...argv.slice(at + 1));
      break;
    }
    if (!strict && NEGATIVE.test(word)) {
      negative.push(word);
      words.push(word);
    } else if (word.startsWith('-') && word !== '-') {
      const [option, attached] = word.startsWith('--')
        ? parseLongOption(word.slice(2))
        : parseShortOption(word.slice(1));
      const { kind } = OPTIONS[option] as OptionSpec;
      if (kind === 'flag' && attached !== undefined) {
        throw new CommandLineError(`option ${withDashes(option)} must not have an argument`, { usage: true });
      }
      if (kind === 'value' && attached === undefined && at + 1 === argv.length) {
        throw new CommandLineError(`option ${withDashes(option)} requires argument`, { usage: true });
      }
      setOption(option, attached ?? (kind === 'value' ? (argv[++at] as string) : ''));
    } else words.push(word);
  }
  return { words, given, negative };
}

function parseLongOption(text: string): [OptionName, string | undefined] {
  const [typed = '', ...rest] = text.split('=');
  const names = (Object.keys(OPTIONS) as OptionName[]).filter((name) => name.length > 1);
  const matches = names.includes(typed as OptionName)
    ? [typed as OptionName]
    : names.filter((name) => name.startsWith(typed));
  if (matches.length > 1) throw new CommandLineError(`option --${typed} not a unique prefix`, { usage: true });
  const [name] = matches;
  if (name === undefined) throw new CommandLineError(`option --${typed} not recognized`, { usage: true });
  return [name, rest.length > 0 ? rest.join('=') : undefined];
}

function parseShortOption(text: string): [OptionName, string | undefined] {
  const letter = text.charAt(0);
  const found = (Object.entries(OPTIONS) as [OptionName, OptionSpec][]).find(
    ([, { short: own, aliases }]) => own === letter || aliases?.includes(letter),
  );
  if (!found) throw new CommandLineError(`option -${letter} not recognized`, { usage: true });
  return [found[0], text.length > 1 ? text.slice(1) : undefined];
}

/** @throws CommandLineError if more than one of the options is given */
export function exclusive(given: GivenOptions, ...names: readonly OptionName[]): void {
  const found = names.filter((name) => given.has(name)).map(withDashes);
  if (found.length > 1) throw new CommandLineError(`Only one of ${listed(found)} can be used`);
}
