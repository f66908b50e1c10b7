/** After a line has failed: a line with nearly the same words that its command would take. It is only suggested. */

import type { Word } from '../grammar/words.js';
import type { Level } from '../level.js';
import type { Session } from '../session.js';
import { argumentsOf, targetOf } from '../target.js';
import { offerAfter } from './complete.js';

/** By command, the word of plain English or of `test` that may be left out before its last argument. */
const FILLERS: Readonly<Record<string, string>> = {
  clear: 'from',
  why: 'on',
  describe: 'node',
};
const MAX_ARGUMENTS = 5;

function rewordings(name: string, words: readonly Word[]): (readonly Word[])[] {
  const shorter = words.length > 1 && words.at(-2)?.text === FILLERS[name] ? [words.toSpliced(-2, 1)] : [];
  const swapped = words.slice(1).map((word, at) => words.toSpliced(at, 2, word, words[at] as Word));
  return [...shorter, ...swapped];
}

/** The line with other arguments in the places of its own. Its options stay. */
function replaced(line: string, args: readonly Word[], others: readonly Word[]): string {
  let text = line;
  for (const [at, { start, end }] of [...args.entries()].toReversed()) {
    const other = others[at];
    text = other
      ? text.slice(0, start) + line.slice(other.start, other.end) + text.slice(end)
      : text.slice(0, start - 1) + text.slice(end);
  }
  return text;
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
  for (const each of rewordings(command.name, args))
    if (await isOffered(session, level, name, each)) return replaced(line, args, each);
  return undefined;
}
