import type { OptionSpec } from '../daemon/host/options/option.js';
import { commandHelp } from '../shell/help.js';
import { type Command, isLevel, type Level } from '../shell/level.js';
import { COMMON, UP } from '../shell/levels/common.js';
import { ROOT } from '../shell/levels/root/root.js';
import { OPTIONS } from '../shell/options.js';
import { TOPICS } from '../shell/topics.js';
import { definition, header, option, prose, seeAlso, troff } from './troff.js';

const NAVIGATION = [...COMMON, UP];

function commandEntry(path: readonly string[], command: Command): string[] {
  const { summary, help, usage, aliases, examples, needsLive } = commandHelp(command);
  const paragraphs = [`${summary}.`];
  if (help) paragraphs.push(help);
  if (needsLive) paragraphs.push('Needs a running cluster.');
  if (aliases.length > 0) paragraphs.push(`Aliases: ${aliases.join(', ')}`);
  if (examples.length > 0) paragraphs.push(['Examples:', ...examples].join('\n  '));
  return definition([...path, usage].join(' '), paragraphs.join('\n\n'));
}

/** A subsection for each level. A level with several parents is described once, under its shortest path. */
async function levelSections(): Promise<string[]> {
  const paths = new Map<Level, readonly string[]>([[ROOT, ['crm']]]);
  const lines: string[] = [];
  // Breadth first: the loop also visits the levels that it adds.
  for (const [level, path] of paths) {
    lines.push(`.SS ${troff(path.join(' '))}`, ...prose(level.help));
    for (const entry of level.entries) {
      if (isLevel(entry)) {
        const sublevel = await entry.load();
        const known = paths.get(sublevel);
        const here = [...path, entry.name];
        if (!known) paths.set(sublevel, here);
        lines.push(...definition(`${here.join(' ')} ...`, known ? `Same as ${known.join(' ')}.` : `${entry.summary}.`));
      } else if (!entry.hidden && !NAVIGATION.includes(entry)) lines.push(...commandEntry(path, entry));
    }
  }
  return lines;
}

/** crm(8), from the same tables as `crm help`. */
export async function crmManPage(): Promise<string> {
  const topics = TOPICS.filter(({ name }) => name !== 'CommandLine');
  const lines = [
    ...header('crm', 'cluster configuration and management shell'),
    '.SH SYNOPSIS',
    '\\fBcrm\\fR [\\fIOPTION\\fR]... [\\fILEVEL\\fR]... [\\fICOMMAND\\fR [\\fIARGUMENT\\fR]...]',
    '.SH DESCRIPTION',
    'With a command, crm runs it and exits.',
    'Without one, it starts an interactive shell on a terminal, and otherwise reads commands from standard input.',
    ...topics.flatMap(({ name, summary, text }) => [`.SS ${troff(`${summary} (help ${name})`)}`, ...prose(text)]),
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
