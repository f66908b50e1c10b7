/** Resolves a line to its command, options and effect without running it. */
import { tryOrUndefined } from '../cib/result/error.js';
import type { Effect } from './effect.js';
import { type Arguments, looksLikeOption, OptionScanner, readArguments, takeOptions } from './grammar/take-options.js';
import { scanWords, type Word } from './grammar/words.js';
import { type Command, effectOf, isLevel, type Level } from './level.js';
import { entryAt, namesItself } from './lookup.js';
import type { Session } from './session.js';

export interface Target {
  readonly line: string;
  /** The levels that the line passes through. A level can repeat. */
  readonly levels: readonly Level[];
  /** The word for each of these levels. */
  readonly path: readonly Word[];
  /** The words of crm's own options before the command. */
  readonly leading: readonly Word[];
  /** Absent if the line ends at a level, or continues with an unknown word. */
  readonly command?: Command;
  /** The words after the levels. */
  readonly words: readonly Word[];
}

/** The words of crm's own options that begin at an index. `--help` is a command there. */
export function optionsAt(words: readonly Word[], start: number): readonly Word[] {
  const scanner = new OptionScanner();
  let at = start;
  for (let text = words[at]?.text; text && looksLikeOption(text); text = words[at]?.text) {
    const count = scanner.read(words, at);
    if (scanner.fault || scanner.crm.has('help')) break;
    at += count;
  }
  return words.slice(start, at);
}

/** @param root has the commands that are available at every level */
export async function targetOf(from: Level, line: string, root = from): Promise<Target> {
  const all = scanWords(line);
  const levels: Level[] = [];
  const path: Word[] = [];
  const leading: Word[] = [];
  for (;;) {
    leading.push(...optionsAt(all, path.length + leading.length));
    const words = all.slice(path.length + leading.length);
    const target = { line, levels, path, leading, words };
    const [word] = words;
    const level = levels.at(-1) ?? from;
    if (!word) return target;
    if (namesItself(level, word.text)) levels.push(level);
    else {
      const entry = entryAt(root, level, word.text);
      if (!entry) return target;
      if (!isLevel(entry)) return { ...target, command: entry };
      levels.push(await entry.load());
    }
    path.push(word);
  }
}

/** The options and other words of a line that has a command. */
export function argumentsOf(session: Session, command: Command, { line, leading, words }: Target): Arguments {
  const before = new OptionScanner();
  for (let at = 0; at < leading.length; ) at += before.read(leading, at);
  const given = takeOptions(session, command, words, line);
  for (const [name, values] of before.crm) given.crm.set(name, [...values, ...(given.crm.get(name) ?? [])]);
  return given;
}

/** What a line would do. Undefined if that depends on a command or arguments that are not valid. */
export function effectOfLine(session: Session, target: Target): Effect | undefined {
  const { command } = target;
  if (!command) return undefined;
  if (typeof command.effect === 'string') return command.effect;
  return tryOrUndefined(() =>
    effectOf(command, readArguments(session, command, argumentsOf(session, command, target))),
  );
}
