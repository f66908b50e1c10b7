import { nearest } from '../lib/command/suggest.js';
import { writeAll } from '../lib/os/stdio.js';

/**
 * Report an unknown command, and suggest a similar one.
 * @returns the exit status
 */
export function unknownCommand(name: string, known: readonly string[]): number {
  const near = nearest(name, known);
  writeAll(2, `metronome: unknown command '${name}'${near ? ` (did you mean ${near}?)` : ''}\n`);
  return 127;
}
