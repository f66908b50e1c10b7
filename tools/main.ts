import { processContext, processStreams } from '../lib/command/process.js';
import { runCommand } from '../lib/command/run.js';
import { nearest } from '../lib/command/suggest.js';
import { writeAll } from '../lib/os/stdio.js';
import { TOOLS } from './registry.js';

/** Run the tool of that name with this process's streams. Returns the exit status. */
export async function runTool(name: string, argv: readonly string[]): Promise<number> {
  const load = Object.hasOwn(TOOLS, name) && TOOLS[name];
  if (!load) return unknownCommand(name, Object.keys(TOOLS));
  return runCommand(await load(), name, argv, processContext, processStreams);
}

/**
 * Report an unknown command, and suggest a similar one.
 * @returns the exit status
 */
function unknownCommand(name: string, known: readonly string[]): number {
  const near = nearest(name, known);
  writeAll(2, `metronome: unknown command '${name}'${near ? ` (did you mean ${near}?)` : ''}\n`);
  return 127;
}
