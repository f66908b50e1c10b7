/** The content shared by the man pages and the reference, without markup. */

import type { Command } from '../lib/command/command.js';
import { allOptions, groupsOf } from '../lib/command/help.js';
import type { OptionSpec } from '../lib/os/arguments/option.js';
import { commandHelp } from '../shell/help.js';
import { isLevel, type Level, type Command as ShellCommand } from '../shell/level.js';
import { COMMON, UP } from '../shell/levels/common.js';
import { ROOT } from '../shell/levels/root/root.js';
import { TOPICS } from '../shell/topics.js';

export const NAVIGATION = [...COMMON, UP];
export const SHOWN_TOPICS = TOPICS.filter(({ name }) => name !== 'CommandLine');

export function commandParagraphs(command: ShellCommand): string[] {
  const { summary, help, aliases, examples, needsLive } = commandHelp(command);
  const paragraphs = [`${summary}.`];
  if (help) paragraphs.push(help);
  if (needsLive) paragraphs.push('Needs a running cluster.');
  if (aliases.length > 0) paragraphs.push(`Aliases: ${aliases.join(', ')}`);
  if (examples.length > 0) paragraphs.push(['Examples:', ...examples].join('\n  '));
  return paragraphs;
}

interface LevelOutline {
  readonly path: readonly string[];
  readonly help: string;
  readonly entries: ({ readonly command: ShellCommand } | { readonly sublevel: string; readonly text: string })[];
}

/** A level with several parents is described once, under its shortest path. */
export async function crmLevels(): Promise<LevelOutline[]> {
  const paths = new Map<Level, readonly string[]>([[ROOT, ['crm']]]);
  const levels: LevelOutline[] = [];
  // Breadth first: the loop also visits the levels that it adds.
  for (const [level, path] of paths) {
    const entries: LevelOutline['entries'] = [];
    for (const entry of level.entries) {
      if (isLevel(entry)) {
        const sublevel = await entry.load();
        const known = paths.get(sublevel);
        if (!known) paths.set(sublevel, [...path, entry.name]);
        entries.push({ sublevel: entry.name, text: known ? `Same as ${known.join(' ')}.` : `${entry.summary}.` });
      } else if (!entry.hidden && !NAVIGATION.includes(entry)) entries.push({ command: entry });
    }
    levels.push({ path, help: level.help, entries });
  }
  return levels;
}

interface OptionGroup {
  readonly id: string | undefined;
  readonly title: string;
  readonly options: [string, OptionSpec][];
}

export function optionGroups(command: Command): OptionGroup[] {
  const visible = Object.entries(allOptions(command)).filter(([, spec]) => !spec.hidden);
  return [{ id: undefined, title: 'Options' }, ...groupsOf(command), { id: 'help', title: 'Help options' }]
    .map(({ id, title }) => ({
      id,
      title: title.replace(/:$/, ''),
      options: visible.filter(([, spec]) => spec.group === id),
    }))
    .filter(({ options }) => options.length > 0);
}

/** The help of --output-as already lists its values. */
export const optionHelp = ({ help, values, group }: OptionSpec): string =>
  values && group !== 'output' ? `${help} (one of: ${values.join(', ')})` : help;
