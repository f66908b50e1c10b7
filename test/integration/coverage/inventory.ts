/** Lists the commands and options in the tables of crm, pcs and the tools, and marks those that have succeeded. */
import { crmReport } from '../../../shell/crm_report.js';
import { type Command, isLevel, type Level } from '../../../shell/level.js';
import { ROOT } from '../../../shell/levels/root/root.js';
import { allEntries, entryOf } from '../../../shell/lookup.js';
import { isNoun, type Noun, type PcsCommand } from '../../../tools/pcs/cli/command.js';
import { withDashes } from '../../../tools/pcs/cli/options.js';
import { NOUNS } from '../../../tools/pcs/nouns.js';
import { routeOf } from '../../../tools/pcs/run.js';
import { TOOLS } from '../../../tools/registry.js';
import type { Success } from './recorder.js';

export interface Item {
  readonly name: string;
  readonly hasRun: boolean;
}

export interface CommandItem extends Item {
  readonly options: readonly Item[];
}

/** The words that each table entry has succeeded with. Entries are the keys, since some are reached by several paths. */
type Runs = ReadonlyMap<unknown, ReadonlySet<string>>;

export async function inventory(successes: readonly Success[]): Promise<CommandItem[]> {
  const runs = new Map<unknown, Set<string>>();
  // A dry run of pcs counts only for --dry-run.
  const dryRuns = new Set<unknown>();
  for (const [[program, ...path], given] of successes) {
    const entry =
      program === 'crm'
        ? await crmEntry(ROOT, path)
        : program === 'pcs'
          ? (await routeOf(NOUNS, path)).command
          : program;
    if (program === 'pcs' && given.includes('dry-run')) {
      dryRuns.add(entry);
      continue;
    }
    const words = runs.get(entry) ?? new Set();
    for (const word of given) words.add(word);
    runs.set(entry, words);
  }
  return [...(await crmCommands(runs)), ...(await pcsCommands(runs, dryRuns)), ...(await toolCommands(runs))];
}

async function crmEntry(level: Level, [name = '', ...rest]: readonly string[]): Promise<Command | undefined> {
  const entry = entryOf(level, name) ?? entryOf(ROOT, name);
  return entry && isLevel(entry) ? crmEntry(await entry.load(), rest) : entry;
}

async function crmCommands(runs: Runs): Promise<CommandItem[]> {
  return (await allEntries(ROOT)).flatMap(({ path, entry }) => {
    if (isLevel(entry)) return [];
    const options = crmOptions(entry).map((spellings) => ({
      name: spellings.at(-1) ?? '',
      hasRun: spellings.some((word) => runs.get(entry)?.has(word)),
    }));
    return { name: ['crm', ...path].join(' '), hasRun: runs.has(entry), options };
  });
}

/** The spellings of each option, and the keywords in the usage line. A statement's keywords are syntax, not options. */
function crmOptions({ grammar, isStatement }: Command): (readonly string[])[] {
  if (isStatement) return [];
  const keywords = grammar.usage
    .replace(/<[^>]*>/g, '<>')
    .split(/[\s[\]{}|]+/)
    .filter((word) => /^-*[a-z][\w-]*$/.test(word));
  const flags = Object.values(grammar.options ?? {}).map((row) => row.flags);
  return [...flags, ...[...new Set(keywords)].map((word) => [word])];
}

async function pcsCommands(runs: Runs, dryRuns: ReadonlySet<unknown>): Promise<CommandItem[]> {
  const items = new Map<PcsCommand, CommandItem>();
  const visit = (name: string, entry: Noun | PcsCommand): void => {
    if (isNoun(entry)) {
      for (const [word, below] of Object.entries(entry.commands)) visit(`${name} ${word}`, below);
    } else if (!items.has(entry)) {
      const names = [...(entry.options ?? []), ...(entry.formats?.length ? (['output-format'] as const) : [])];
      const options = names.map((option) => ({
        name: withDashes(option),
        hasRun: option === 'dry-run' ? dryRuns.has(entry) : (runs.get(entry)?.has(option) ?? false),
      }));
      items.set(entry, { name, hasRun: runs.has(entry), options });
    }
  };
  for (const [name, { load }] of Object.entries(NOUNS)) visit(`pcs ${name}`, await load());
  return [...items.values()];
}

/** Help groups whose options select what a tool does, such as `cibadmin --query`. These count as commands. */
const COMMAND_GROUPS = ['command', 'commands', 'queries', 'advanced', 'definition', 'fence'];

async function toolCommands(runs: Runs): Promise<CommandItem[]> {
  const tools = [...(await Promise.all(Object.values(TOOLS).map((load) => load()))), crmReport];
  return tools.flatMap(({ name, options: table }) => {
    const options: Item[] = [];
    const commands: CommandItem[] = [{ name, hasRun: runs.has(name), options }];
    for (const [option, { group = '' }] of Object.entries(table)) {
      const hasRun = runs.get(name)?.has(option) ?? false;
      if (COMMAND_GROUPS.includes(group)) commands.push({ name: `${name} --${option}`, hasRun, options: [] });
      else options.push({ name: `--${option}`, hasRun });
    }
    return commands;
  });
}
