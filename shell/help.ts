import type { Option } from '../cib/options/option.js';
import { wrap } from '../lib/command/wrap.js';
import type { Environment } from '../lib/os/environment.js';
import type { ValueOf } from '../lib/shape/shape.js';
import type { HELP_OUTPUT } from './answer/help.js';
import { optionsHelp } from './grammar/options.js';
import { groupedByTask, HELP_LAYOUTS, type HelpLayout } from './help-groups.js';
import { type Command, type Entry, isLevel, type Level } from './level.js';
import { allEntries, entryOf, isNamed, visibleIn } from './lookup.js';
import type { Paint } from './syntax/paint.js';
import { TOPICS } from './topics.js';

const WIDTH = 78;
const SCREEN_WIDTH = 80;
const NAME_COLUMN = 18;
/** In search results, a longer name gets a line of its own. */
const MAX_NAME_COLUMN = 42;

export type Help = ValueOf<typeof HELP_OUTPUT>;
type CommandHelp = Extract<Help, { kind: 'command' }>;
type LevelHelp = Extract<Help, { kind: 'level' }>;
type Named = LevelHelp['commands'][number];

/**
 * Help on a command, level or topic; by default on the current level. Any other subject is searched for in all levels.
 * @returns undefined if nothing matches
 */
export async function helpAbout(
  stack: readonly Level[],
  subject: readonly string[],
  env: Environment,
): Promise<Help | undefined> {
  if (subject.length === 0) return levelHelp(stack.at(-1) as Level);
  if (subject.length === 1 && /^topics$/i.test(subject[0] as string)) {
    return { kind: 'topics', topics: TOPICS.map(({ name, summary }) => ({ name, summary })) };
  }
  const topic = TOPICS.find(({ name }) => name.toLowerCase() === subject.join(' ').toLowerCase());
  if (topic) return { kind: 'topic', ...topic };
  const found = await resolve(stack, subject);
  if (found) return 'level' in found ? levelHelp(found.level) : commandHelp(found.command);
  const name = /^(?:configure )?(?:(?:property|meta|op) )?(\S+)$/.exec(subject.join(' '))?.[1] ?? '';
  // A plain word such as `timeout` may also be meant as a keyword to search for.
  const isSetting = subject.length > 1 || name.includes('-');
  return (isSetting ? await settingHelp(name) : undefined) ?? search(stack[0] as Level, subject, env);
}

async function settingHelp(name: string): Promise<Help | undefined> {
  const { RESOURCE_OPTIONS } = await import('./complete/options.js');
  return (await propertyHelp(name)) ?? optionHelp(RESOURCE_OPTIONS, name);
}

/** Undefined if no cluster property has that name. */
export const propertyHelp = async (name: string): Promise<Help | undefined> =>
  optionHelp((await import('../cib/options/cluster.js')).CLUSTER_OPTIONS.options, name);

function optionHelp(options: readonly Option[], name: string): Help | undefined {
  const option = options.find((each) => each.name === name || each.alias === name);
  if (!option) return undefined;
  const { type, short, long, values, alias } = option;
  const lines = [
    long ?? short,
    values && `Allowed values: ${values.join(', ')}`,
    alias && `Names: ${option.name}, formerly ${alias}`,
  ];
  const summary = `${name} (${type}${option.default ? `, [${option.default}]` : ''}): ${short}`;
  return { kind: 'topic', name, summary, text: lines.filter(Boolean).join('\n') };
}

/** The help of the only command of that name, or else a list of matches. */
async function search(root: Level, words: readonly string[], env: Environment): Promise<Help | undefined> {
  const [all, { findMatches, loadAgents }] = await Promise.all([allEntries(root), import('./help-search.js')]);
  await loadAgents(env);
  const matches = findMatches(all, words, env);
  const only = all.find(({ entry }) => matches.length === 1 && isNamed(entry, words.join(' ')));
  if (!only || isLevel(only.entry)) return matches.length > 0 ? { kind: 'matches', matches } : undefined;
  const help = commandHelp(only.entry);
  return { ...help, usage: [...only.path.slice(0, -1), help.usage].join(' ') };
}

/** A level or command, with its path from the level where the lookup began. */
export type Found = { readonly path: readonly string[] } & ({ readonly level: Level } | { readonly command: Command });

/** Resolve a path from the current level, or else from the top. */
export async function resolve(stack: readonly Level[], subject: readonly string[]): Promise<Found | undefined> {
  let level = stack.at(-1) as Level;
  const path: string[] = [];
  for (const [at, name] of subject.entries()) {
    const here = entryOf(level, name);
    const entries = here ? [here] : at === 0 ? await findAnywhere(stack[0] as Level, name) : [];
    const entry = entries.at(-1);
    if (!entry) return undefined;
    path.push(...entries.map((each) => each.name));
    if (!isLevel(entry)) return at === subject.length - 1 ? { path, command: entry } : undefined;
    level = await entry.load();
  }
  return { path, level };
}

/** The path to a top-level entry, or to a second-level sublevel, of this name. */
async function findAnywhere(root: Level, name: string): Promise<Entry[]> {
  const topLevel = entryOf(root, name);
  if (topLevel) return [topLevel];
  for (const entry of root.entries.filter(isLevel)) {
    const sublevel = (await entry.load()).entries.filter(isLevel).find((each) => each.name === name);
    if (sublevel) return [entry, sublevel];
  }
  return [];
}

function paragraphsOf({ help, grammar: { options } }: Command): Pick<CommandHelp, 'help'> {
  const parts = [...(help ? [help] : []), ...(options ? [optionsHelp(options)] : [])];
  return parts.length > 0 ? { help: parts.join('\n\n') } : {};
}

export const commandHelp = (command: Command): CommandHelp => ({
  kind: 'command',
  name: command.name,
  summary: command.summary,
  ...paragraphsOf(command),
  usage: [command.name, command.grammar.usage].filter(Boolean).join(' '),
  aliases: command.aliases ?? [],
  examples: command.examples ?? [],
  needsLive: command.needsLive === true,
});

function levelHelp(level: Level): LevelHelp {
  const { name, summary, help } = level;
  const visible = visibleIn(level);
  const named = (list: readonly Entry[]): Named[] => list.map(({ name, summary }) => ({ name, summary }));
  const levels = named(visible.filter(isLevel));
  return { kind: 'level', name, summary, help, levels, commands: named(visible.filter((entry) => !isLevel(entry))) };
}

/** Help as text, ending in a newline. */
export function helpText(help: Help, paint: Paint): string {
  switch (help.kind) {
    case 'command':
      return commandText(help, paint);
    case 'level':
      return levelText(help, paint);
    case 'topic':
      return `${paint.help.topic(help.summary)}\n\n${paragraphs(help.text)}\n`;
    case 'topics':
      return `${rows(help.topics, '', paint)}\n`;
    case 'matches':
      return matchesText(help, paint);
  }
}

/** A terminal gets the help of a large level by task. */
export function terminalHelpText(help: Help, paint: Paint): string {
  const layout = help.kind === 'level' && HELP_LAYOUTS[help.name];
  return layout ? tasksText(help, layout, paint) : helpText(help, paint);
}

function commandText({ summary, help, usage, aliases, examples, needsLive }: CommandHelp, paint: Paint): string {
  const { topic, header, block } = paint.help;
  const parts = [topic(summary)];
  if (help) parts.push(paragraphs(help));
  parts.push(`${header('Usage:')}\n\n${indent(usage)}`);
  if (aliases.length > 0) parts.push(`Aliases: ${aliases.join(', ')}`);
  if (examples.length > 0)
    parts.push(`${header('Examples:')}\n\n${examples.map((line) => `  ${block(line)}`).join('\n')}`);
  if (needsLive) parts.push('Needs a running cluster.');
  return `${parts.join('\n\n')}\n`;
}

function levelText({ summary, help, levels, commands }: LevelHelp, paint: Paint): string {
  const { topic, header } = paint.help;
  const parts = [topic(summary), paragraphs(help)];
  if (levels.length > 0) parts.push(`${header('Levels:')}\n\n${rows(levels, '/', paint)}`);
  if (commands.length > 0) parts.push(`${header('Commands:')}\n\n${rows(commands, '', paint)}`);
  return `${parts.join('\n\n')}\n`;
}

/** The everyday commands have their summaries, and the others only their names, so that it fits on a screen. */
function tasksText({ summary, help, levels, commands }: LevelHelp, layout: HelpLayout, paint: Paint): string {
  const { topic, header, block } = paint.help;
  const nameOf = (entry: Named): string => (levels.includes(entry) ? `${entry.name}/` : entry.name);
  const entryText = (entry: Named): string => {
    const column = 2 + Math.max(NAME_COLUMN, nameOf(entry).length + 1);
    return row(nameOf(entry), wrap(entry.summary, SCREEN_WIDTH - column).join(`\n${' '.repeat(column)}`), paint);
  };
  const [[heading, everyday] = ['', []], ...others] = groupedByTask(layout, [...levels, ...commands]);
  const groupText = ([task, entries]: [string, Named[]]): string =>
    wrap(`${task}: ${entries.map(nameOf).join(' ')}`, SCREEN_WIDTH - 2)
      .join('\n  ')
      .replace(`${task}:`, header(`${task}:`));
  const lines = [
    topic(summary),
    paragraphs(layout.lead ?? help),
    header(`${heading}:`),
    ...everyday.map(entryText),
    ...others.map(groupText),
    `${header('Examples:')} ${layout.examples.map(block).join('\n          ')}`,
  ];
  return `${lines.join('\n')}\n`;
}

function matchesText({ matches }: Extract<Help, { kind: 'matches' }>, paint: Paint): string {
  const column = Math.min(MAX_NAME_COLUMN, Math.max(...matches.map(({ name }) => name.length)) + 2);
  const lines = matches.map(({ name, summary }) => {
    const folded = wrap(summary, WIDTH - column - 2).join(`\n  ${' '.repeat(column)}`);
    const gap = name.length < column ? ' '.repeat(column - name.length) : `\n  ${' '.repeat(column)}`;
    return `  ${paint.help.keyword(name)}${gap}${folded}\n`;
  });
  return lines.join('');
}

const rows = (named: readonly Named[], mark: string, paint: Paint): string =>
  named.map(({ name, summary }) => row(`${name}${mark}`, summary, paint)).join('\n');

const row = (name: string, summary: string, paint: Paint): string =>
  `  ${paint.help.keyword(name)}${' '.repeat(Math.max(1, NAME_COLUMN - name.length))}${summary}`;

const indent = (text: string): string =>
  text
    .split('\n')
    .map((line) => `  ${line}`)
    .join('\n');

/** Wrap paragraphs at spaces. Indented lines are not wrapped. */
const paragraphs = (text: string): string =>
  text
    .split('\n')
    .flatMap((line) => (line.startsWith(' ') ? line : wrap(line, WIDTH)))
    .join('\n');
