import type { Command } from '../tools/command/command.js';
import { allOptions, groupsOf } from '../tools/command/help.js';
import { header, option, troff } from './troff.js';

/** The man page of one command, section 8. */
export function manPage(command: Command): string {
  const table = Object.entries(allOptions(command)).filter(([, spec]) => !spec.hidden);
  const lines = [
    ...header(command.name, command.summary),
    '.SH SYNOPSIS',
    `\\fB${troff(command.name)}\\fR [\\fIOPTION\\fR]...${command.usage ? ` ${troff(command.usage)}` : ''}`,
  ];
  if (command.description) lines.push('.SH DESCRIPTION', troff(command.description).replaceAll('\n\n', '\n.PP\n'));
  for (const group of [
    { id: undefined, title: 'OPTIONS' },
    ...groupsOf(command),
    { id: 'help', title: 'HELP OPTIONS' },
  ]) {
    const listed = table.filter(([, spec]) => spec.group === group.id);
    if (listed.length > 0)
      lines.push(`.SH ${troff(group.title.replace(/:$/, '').toUpperCase())}`, ...listed.flatMap(option));
  }
  if (command.examples?.length) {
    lines.push('.SH EXAMPLES');
    for (const example of command.examples)
      lines.push('.PP', `${troff(example.text)}:`, '.PP', '.nf', `    ${troff(example.command)}`, '.fi');
  }
  return `${lines.join('\n')}\n`;
}
