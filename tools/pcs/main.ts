import { processContext, processStreams } from '../../lib/command/process.js';
import { NOUNS } from './nouns.js';
import { runLine } from './run.js';

/**
 * The entry point of `pcs`.
 * @returns the exit status
 */
export const runPcs = (argv: readonly string[]): Promise<number> =>
  runLine(NOUNS, argv, processContext, processStreams);
