import type { Command } from '../lib/command/command.js';
import { optionGroups } from './outline.js';
import { header, option, troff } from './troff.js';

/** The man page of one command, section 8. */
export function manPage(command: Command): string {
  const lines = [
    ...header(command.name, command.summary),
    '.SH SYNOPSIS',
    `\\fB${troff(command.name)}\\fR [\\fIOPTION\\fR]...${command.usage ? ` ${troff(command.usage)}` : ''}`,
  ];
  if (command.description) lines.push('.SH DESCRIPTION', troff(command.description).replaceAll('\n\n', '\n.PP\n'));
  for (const { title, options } of optionGroups(command)) {
    lines.push(`.SH ${troff(title.toUpperCase())}`, ...options.flatMap(option));
  }
  if (command.examples?.length) {
    lines.push('.SH EXAMPLES');
    for (const example of command.examples)
      lines.push('.PP', `${troff(example.text)}:`, '.PP', '.nf', `    ${troff(example.command)}`, '.fi');
  }
  return `${lines.join('\n')}\n`;
}
