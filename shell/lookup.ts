import { CibError } from '../cib/result/error.js';
import { nearest } from '../lib/command/suggest.js';
import { type Entry, isLevel, type Level } from './level.js';

export const isNamed = (entry: Entry, name: string): boolean =>
  entry.name === name || entry.aliases?.includes(name) === true;

/** A level's own name is accepted as a prefix: `cib use live` in `cib`. The top level has no such name. */
export const namesItself = ({ name, entries }: Level, word: string): boolean =>
  word === name && name !== 'root' && !entries.some((entry) => isNamed(entry, word));

export const visibleIn = ({ entries }: Level): Entry[] =>
  entries.filter((entry) => !('hidden' in entry && entry.hidden));

/** Look up an entry by name, alias, prefix or abbreviation (`cfg` for configure). If several match, crmsh's wins. */
export function entryOf(level: Level, name: string): Entry | undefined {
  const exact = level.entries.find((entry) => isNamed(entry, name));
  if (exact) return exact;
  const visible = visibleIn(level);
  const prefixed = visible.filter((entry) => entry.name.startsWith(name.toLowerCase()));
  const found = prefixed.length > 0 ? prefixed : visible.filter((entry) => isShortFor(name, entry.name));
  const [only, other] = found.length > 1 ? found.filter(({ later }) => !later) : found;
  return other ? undefined : only;
}

/** As `entryOf`, or one of the root's commands that are available at every level. */
export const entryAt = (root: Level, level: Level, name: string): Entry | undefined =>
  entryOf(level, name) ?? root.entries.find((each) => each.name === name && 'everywhere' in each);

/**
 * As `entryOf`.
 * @throws CibError with a suggestion if there is none
 */
export function findEntry(level: Level, name: string): Entry {
  const found = entryOf(level, name);
  if (found) return found;
  throw misspelled(level, name);
}

function misspelled(level: Level, name: string): CibError {
  const visible = visibleIn(level);
  const prefixed = visible.filter((entry) => entry.name.startsWith(name.toLowerCase()));
  const near = nearest(
    name,
    visible.flatMap((entry) => [entry.name, ...(entry.aliases ?? [])]),
  );
  const hint =
    prefixed.length > 1
      ? ` (ambiguous: ${prefixed.map((entry) => entry.name).join(', ')})`
      : near === undefined
        ? ''
        : ` (did you mean ${near}?)`;
  return new CibError('EINVAL', `No such command${hint}`);
}

/**
 * The error for a word that is no command of a level. Other tools' words come before other levels and before spelling.
 */
export async function unknownCommand(root: Level, level: Level, name: string): Promise<CibError> {
  const { namesFor } = await import('./everyday-words.js');
  const meanings = namesFor(name.toLowerCase()).filter((each) => !each.startsWith('-'));
  const local = meanings.find((each) => each.startsWith(`${level.name} `)) ?? meanings[0];
  const others = (await findInOtherLevels(root, name)).map(({ path }) => path.join(' '));
  const lines = [...new Set([...(local ? [local] : []), ...others])].map((path) => `\`crm ${path}\``);
  if (lines.length === 0) return misspelled(level, name);
  return new CibError(
    'EINVAL',
    `No such command${others.length > 0 ? ' at this level' : ''} (use ${lines.join(' or ')})`,
  );
}

/** An abbreviation starts with the name's first letter and is at most half as long. Longer words are likely typos. */
function isShortFor(letters: string, name: string): boolean {
  if (letters.length * 2 > name.length || !/^[a-z_-]+$/i.test(letters)) return false;
  return new RegExp(`^${[...letters].join('.*')}`, 'i').test(name);
}

/** A command or level with its full path. */
export interface EntryWithPath {
  readonly path: readonly string[];
  readonly entry: Entry;
}

/** All commands and levels, each listed once under its shortest path. Loads every level. */
export async function allEntries(root: Level): Promise<EntryWithPath[]> {
  const all: EntryWithPath[] = [];
  const levels = new Map<Level, readonly string[]>([[root, []]]);
  const seen = new Set<Entry>();
  for (const [level, parentPath] of levels) {
    for (const entry of visibleIn(level)) {
      const sublevel = isLevel(entry) ? await entry.load() : undefined;
      if (seen.has(entry) || (sublevel && levels.has(sublevel))) continue;
      const path = [...parentPath, entry.name];
      seen.add(entry);
      all.push({ path, entry });
      if (sublevel) levels.set(sublevel, path);
    }
  }
  return all;
}

/** Look up a name outside the current level: the top-level entry, or else all entries of that name. */
export async function findInOtherLevels(root: Level, name: string): Promise<EntryWithPath[]> {
  const entry = root.entries.find((each) => isNamed(each, name));
  if (entry) return [{ path: [entry.name], entry }];
  return (await allEntries(root)).filter((each) => isNamed(each.entry, name));
}
