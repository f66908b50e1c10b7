import type { OptionSpec } from '../lib/os/arguments/option.js';
import { commandHelp } from '../shell/help.js';
import type { Command } from '../shell/level.js';
import { OPTIONS } from '../shell/options.js';
import { commandParagraphs, crmLevels, NAVIGATION, SHOWN_TOPICS } from './outline.js';
import { definition, header, option, prose, seeAlso, troff } from './troff.js';

const commandEntry = (path: readonly string[], command: Command): string[] =>
  definition([...path, commandHelp(command).usage].join(' '), commandParagraphs(command).join('\n\n'));

const levelSections = async (): Promise<string[]> =>
  (await crmLevels()).flatMap(({ path, help, entries }) => [
    `.SS ${troff(path.join(' '))}`,
    ...prose(help),
    ...entries.flatMap((entry) =>
      'command' in entry
        ? commandEntry(path, entry.command)
        : definition(`${path.join(' ')} ${entry.sublevel} ...`, entry.text),
    ),
  ]);

/** crm(8), from the same tables as `crm help`. */
export async function crmManPage(): Promise<string> {
  const lines = [
    ...header('crm', 'cluster configuration and management shell'),
    '.SH SYNOPSIS',
    '\\fBcrm\\fR [\\fIOPTION\\fR]... [\\fILEVEL\\fR]... [\\fICOMMAND\\fR [\\fIARGUMENT\\fR]...]',
    '.SH DESCRIPTION',
    'With a command, crm runs it and exits.',
    'Without one, it starts an interactive shell on a terminal, and otherwise reads commands from standard input.',
    ...SHOWN_TOPICS.flatMap(({ name, summary, text }) => [`.SS ${troff(`${summary} (help ${name})`)}`, ...prose(text)]),
    '.SH OPTIONS',
    ...Object.entries<OptionSpec>(OPTIONS).flatMap(option),
    '.SH COMMANDS',
    '.SS Navigation',
    ...NAVIGATION.flatMap((command) => commandEntry([], command)),
    ...(await levelSections()),
    '.SH EXIT STATUS',
    '0 on success, 1 if a command failed, 2 for invalid options, unless the command documents another status.',
    ...seeAlso('pcs', 'crm_mon', 'crm_resource', 'cibadmin'),
  ];
  return `${lines.join('\n')}\n`;
}
