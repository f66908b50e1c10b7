/** After a line has failed: a line with nearly the same words that its command would take. It is only suggested. */

import type { Word } from '../grammar/words.js';
import type { Level } from '../level.js';
import type { Session } from '../session.js';
import { argumentsOf, targetOf } from '../target.js';
import { offerAfter } from './complete.js';

/** Words of plain English, and of the language of `test`. */
const FILLERS = ['to', 'from', 'on', 'node'];
const MAX_ARGUMENTS = 5;

function rewordings(words: readonly Word[]): (readonly Word[])[] {
  const shorter = words.flatMap(({ text }, at) => (FILLERS.includes(text) ? [words.toSpliced(at, 1)] : []));
  const swapped = words.slice(1).map((word, at) => words.toSpliced(at, 2, word, words[at] as Word));
  return [...shorter, ...swapped].filter((each) => each.length > 0);
}

/** Whether Tab would offer each argument at its place. */
async function isOffered(
  session: Session,
  level: Level,
  name: readonly Word[],
  args: readonly Word[],
): Promise<boolean> {
  for (const [at, { text }] of args.entries()) {
    const { candidates } = await offerAfter(session, level, [...name, ...args.slice(0, at)], text);
    if (!candidates.some((candidate) => candidate.text === text)) return false;
  }
  return true;
}

export async function reworded(session: Session, level: Level, line: string): Promise<string | undefined> {
  const target = await targetOf(level, line);
  const { command, path } = target;
  if (!command || command.isStatement) return undefined;
  const { words } = argumentsOf(session, command, target);
  const name = [...path, ...words.slice(0, 1)];
  const args = words.slice(1);
  if (args.length > MAX_ARGUMENTS || (await isOffered(session, level, name, args))) return undefined;
  for (const each of rewordings(args))
    if (await isOffered(session, level, name, each)) return [...name, ...each].map(({ text }) => text).join(' ');
  return undefined;
}
