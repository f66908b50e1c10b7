import { processContext, processStreams } from '../lib/command/process.js';
import { runCommand } from '../lib/command/run.js';
import { TOOLS } from './registry.js';
import { unknownCommand } from './unknown.js';

/** Run the tool of that name with this process's streams. Returns the exit status. */
export async function runTool(name: string, argv: readonly string[]): Promise<number> {
  const load = Object.hasOwn(TOOLS, name) && TOOLS[name];
  if (!load) return unknownCommand(name, Object.keys(TOOLS));
  return runCommand(await load(), name, argv, processContext, processStreams);
}
