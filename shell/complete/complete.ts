import { ignoreCibError } from '../../cib/result/error.js';
import type { Candidate } from '../grammar/expectation.js';
import { scanWords, type Word } from '../grammar/words.js';
import { type Command, isLevel, type Level } from '../level.js';
import { CD } from '../levels/common.js';
import { entryOf, visibleIn } from '../lookup.js';
import type { Session } from '../session.js';
import { optionsAt, targetOf } from '../target.js';
import { argumentWords, expectedAfter } from './expected.js';
import { completionSources } from './sources.js';

export interface Completion {
  /** Replacements for the word at the cursor. */
  readonly candidates: readonly Candidate[];
  /** The part of that word that has been typed. */
  readonly word: string;
  /** The command whose arguments are being typed. */
  readonly command?: Command | undefined;
  /** The arguments expected at the cursor, as named in the command's usage. */
  readonly expected: readonly string[];
}

/** The completions for a position, before filtering by the typed prefix. */
export type Offer = Omit<Completion, 'word'>;

/** Complete a line: run the command's grammar on the words before the cursor, and collect what it would accept next. */
export async function complete(session: Session, line: string, level = session.level): Promise<Completion> {
  const words = await wordsOf(level, line);
  const last = words.at(-1);
  const typing = last !== undefined && last.end === line.length;
  const word = typing ? last.text : '';
  const offer = await offerAfter(session, level, typing ? words.slice(0, -1) : words, word);
  // Control characters would be interpreted by the terminal.
  const candidates = unique(offer.candidates.filter(({ text }) => text.startsWith(word) && !/\p{C}/u.test(text)));
  return { ...offer, candidates, word };
}

/** The words of a line, as its command splits them. */
export async function wordsOf(from: Level, line: string): Promise<readonly Word[]> {
  const { command, words } = await targetOf(from, line);
  const all = scanWords(line);
  if (!command?.split || command.raw) return all;
  return [...all.slice(0, all.length - words.length + 1), ...command.split(words.slice(1), line)];
}

export async function offerAfter(
  session: Session,
  from: Level,
  before: readonly Word[],
  partial: string,
): Promise<Offer> {
  let level = from;
  for (let at = optionsAt(before, 0).length; at < before.length; at += 1 + optionsAt(before, at + 1).length) {
    const word = before[at] as Word;
    const entry = entryOf(level, word.text);
    if (!entry) return { candidates: [], expected: [] };
    if (!isLevel(entry)) {
      const words = [{ ...word, text: entry.name }, ...before.slice(at + 1)];
      return { ...(await argumentsAfter(session, level, words, entry, partial)), command: entry };
    }
    level = await entry.load();
  }
  return { candidates: namesAt(level, partial), expected: ['<command>'] };
}

/** The commands of a level, or of the sublevel that the words name. */
async function namesBelow(level: Level, words: readonly Word[], partial: string): Promise<Candidate[]> {
  let current = level;
  for (const { text } of words) {
    const entry = entryOf(current, text);
    if (!entry || !isLevel(entry)) return [];
    current = await entry.load();
  }
  return namesAt(current, partial);
}

/** Command names, except hidden ones. Aliases are offered only if no name matches. */
function namesAt(level: Level, partial: string): Candidate[] {
  const entries = visibleIn(level);
  const names = entries.map(({ name, summary }) => ({ text: name, about: summary }));
  if (partial === '' || names.some(({ text }) => text.startsWith(partial))) return names;
  return entries.flatMap(({ aliases = [], summary }) => aliases.map((text) => ({ text, about: summary })));
}

async function topics(): Promise<Candidate[]> {
  const { TOPICS } = await import('../topics.js');
  return TOPICS.map(({ name, summary }) => ({ text: name, about: summary }));
}

/** Complete a path of levels for `cd`. */
async function levelPaths(stack: readonly Level[], partial: string): Promise<Candidate[]> {
  const steps = partial.split('/').slice(0, -1);
  const path = partial.startsWith('/') ? stack.slice(0, 1) : [...stack];
  for (const step of steps) {
    if (step === '..') path.pop();
    const entry = step === '' || step.startsWith('.') ? undefined : entryOf(path.at(-1) as Level, step);
    if (entry && isLevel(entry)) path.push(await entry.load());
    if (path.length === 0) return [];
  }
  const before = steps.map((step) => `${step}/`).join('');
  const below = (path.at(-1) as Level).entries.filter(isLevel);
  return [
    ...(path.length > 1 && steps.every((step) => step === '..')
      ? [{ text: `${before}..`, open: true, about: 'The parent level' }]
      : []),
    ...below.map(({ name, summary }) => ({ text: before + name, open: true, about: summary })),
  ];
}

async function argumentsAfter(
  session: Session,
  level: Level,
  words: readonly Word[],
  entry: Command,
  partial: string,
): Promise<Offer> {
  if (entry.argumentCompletion) {
    const topical = entry.argumentCompletion === 'topics' && words.length === 1;
    const candidates = [...(await namesBelow(level, words.slice(1), partial)), ...(topical ? await topics() : [])];
    return { candidates, expected: ['<subject>'] };
  }
  if (entry === CD && words.length === 1) {
    return { candidates: await levelPaths(session.stack, partial), expected: ['<path>'] };
  }
  const sources = await completionSources(session, argumentWords(session, entry, words));
  const expectations = expectedAfter(session, entry, words, partial.startsWith('-'));
  const found = await Promise.all(expectations.map(({ find }) => find?.(sources, partial).catch(ignoreCibError)));
  // What the state says of a word replaces its usual description and rank.
  const all = [
    ...found.flatMap((each) => each ?? []),
    ...expectations.flatMap(({ complete }) => complete?.(sources, partial) ?? []),
  ];
  // After `--all`, offer neither node names nor a second `--all`.
  const candidates = words.some(({ text }) => text === '--all')
    ? all.filter(({ text }) => text.startsWith('-') && text !== '--all')
    : all;
  return { candidates, expected: [...new Set(expectations.map(({ title }) => title))].filter(Boolean) };
}

function unique(candidates: readonly Candidate[]): Candidate[] {
  const seen = new Map(candidates.toReversed().map((candidate) => [candidate.text, candidate]));
  return [...seen.values()].sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : 0));
}
