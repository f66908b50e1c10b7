import { OVERRIDE_HELP } from '../../../lib/command/override.js';
import { wrap } from '../../../lib/command/wrap.js';
import { isNoun, type Noun, type NounIndex, type PcsCommand } from './command.js';

const WIDTH = 80;
const INDENT = 4;

/** The options that the overview and the man page list, with their help. */
export const GLOBAL_OPTIONS: Readonly<Record<string, string>> = {
  '-f FILE': 'Use this CIB file instead of the live CIB',
  '--force': 'Override errors that can be forced',
  '--override=CODE': OVERRIDE_HELP,
  '--dry-run': 'Show the changes and their impact without applying them',
  '--if-plan=ID': 'Apply the change only if its plan has this id, which --dry-run prints',
  '--output-format=FORMAT': 'text, json, or cmd (pcs commands that recreate the configuration)',
  '--request-timeout=N': 'Timeout in seconds for requests to other hosts (60 or more)',
  '--debug': 'Show the commands run and the requests sent',
  '--version [--full]': 'Show the version',
  '-h, --help': 'Show help; after a command, the help of that command',
};

/**
 * The help of the commands under a path: `pcs resource`, `pcs resource op add`.
 * @param path the words after `pcs`, with '' for an unknown command. An unknown path gets the help of its longest
 * known prefix.
 */
export async function usageOf(nouns: NounIndex, [name, ...path]: readonly string[]): Promise<string> {
  const found = name !== undefined && Object.hasOwn(nouns, name) ? nouns[name] : undefined;
  if (!found) return overview(nouns);
  const all = commandsOf(await found.load(), []);
  const commandsUnder = (words: readonly string[]) =>
    all.filter((listed) => words.every((word, at) => word === '' || listed.name[at] === word));
  let words = path;
  while (commandsUnder(words).length === 0) words = words.length === 1 ? [''] : words.slice(0, -1);
  const following = found.placeholder ?? (path.length === 0 ? '[commands]...' : `${words.join(' ')}...`);
  const title = `\nUsage: pcs ${name} ${following}\n`;
  const summaryText = path.length === 0 ? `${found.summary}\n\nCommands:\n` : '';
  return `${title}${summaryText}${commandsUnder(words).map(helpOf).join('\n')}`;
}

interface NamedCommand {
  readonly name: readonly string[];
  readonly command: PcsCommand;
}

export function commandsOf(noun: Noun, before: readonly string[]): NamedCommand[] {
  return Object.entries(noun.commands).flatMap(([word, entry]) => {
    if (entry.hidden) return [];
    const name = [...before, word];
    return isNoun(entry) ? commandsOf(entry, name) : [{ name, command: entry }];
  });
}

const helpOf = ({ name, command }: NamedCommand): string =>
  `${paragraphs([...name, command.syntax].join(' ').trim(), INDENT, INDENT)}\n${paragraphs(command.help, 2 * INDENT)}\n`;

function overview(nouns: NounIndex): string {
  const widest = Math.max(...Object.keys(nouns).map((name) => name.length));
  const lines = Object.entries(nouns).map(([name, { summary }]) => `    ${name.padEnd(widest)}  ${summary}\n`);
  const options = Object.entries(GLOBAL_OPTIONS).map(([name, help]) => `    ${name.padEnd(24)} ${help}\n`);
  return (
    '\n' +
    'Usage: pcs [-f FILE] [OPTION]... COMMAND [SUBCOMMAND]...\n' +
    'Configure and manage a Pacemaker and Corosync cluster.\n\n' +
    'Options:\n' +
    `${options.join('')}\n` +
    'Commands:\n' +
    `${lines.join('')}`
  );
}

/** Wrap paragraphs at 80 columns, with an optional hanging indent. */
const paragraphs = (text: string, indent: number, hanging = 0): string =>
  text
    .split('\n')
    .flatMap((paragraph) => wrap(paragraph, WIDTH - indent, hanging))
    .map((line) => (' '.repeat(indent) + line).trimEnd())
    .join('\n');
