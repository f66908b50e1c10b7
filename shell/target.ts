/** Resolves a line to its command without running it. */
import { scanWords, type Word } from './grammar/words.js';
import { type Command, isLevel, type Level } from './level.js';
import { entryOf, namesItself } from './lookup.js';

export interface Target {
  /** The levels that the line passes through, one for each of its first words. A level can repeat. */
  readonly levels: readonly Level[];
  /** Absent if the line ends at a level, or continues with an unknown word. */
  readonly command?: Command;
  /** The words after the levels. */
  readonly words: readonly Word[];
}

export async function targetOf(from: Level, line: string): Promise<Target> {
  const all = scanWords(line);
  const levels: Level[] = [];
  for (;;) {
    const words = all.slice(levels.length);
    const level = levels.at(-1) ?? from;
    if (words[0] && namesItself(level, words[0].text)) {
      levels.push(level);
      continue;
    }
    const entry = words[0] && entryOf(level, words[0].text);
    if (!entry) return { levels, words };
    if (!isLevel(entry)) return { levels, command: entry, words };
    levels.push(await entry.load());
  }
}

export const argumentsIn = ({ words }: Target): string[] => words.slice(1).map(({ text }) => text);

/** Commands with these names are read-only at every level, provided that they have an `output`. */
const READ_ONLY_COMMANDS = new Set([
  ...['status', 'audit', 'health', 'show', 'get', 'get_property', 'list', 'info', 'origin', 'server', 'classes'],
  ...['diff', 'wdiff', 'impact', 'plan', 'ptest', 'blame', 'locate', 'why', 'operations', 'constraints', 'scores'],
  ...['test', 'log', 'logs', 'events', 'incidents', 'resource', 'node', 'transitions', 'peinputs', 'expect'],
  'describe',
]);

/** Whether a line is known to change nothing. */
export function isReadOnly(target: Target): boolean {
  const { command } = target;
  const args = argumentsIn(target);
  if (command?.name === 'verify') return true;
  if (!command?.output || (command.name === 'health' && args.some((word) => /^(--fix|-\w*f)/.test(word)))) return false;
  if (command.name === 'xpath') return args[0] === 'show';
  return READ_ONLY_COMMANDS.has(command.name) || (command.grammar.usage.includes('show') && args[1] === 'show');
}
