/**
 * What `cluster upgrade` and `cluster patch` share: nodes take turns, and each next step follows from a record in
 * the CIB and from the state of the nodes. An interrupted run is therefore resumed by starting it again, on any node.
 */
import { CibError } from '../../cib/result/error.js';
import type { Setup } from './setup.js';

const POLL_INTERVAL_MS = 1000;

/** Reports progress within a turn. */
export type Progress = (text: string) => void;

/**
 * Runs a task for each group of nodes in order, and stops at the first failure.
 * @param finished the number of turns that earlier runs have completed
 */
export async function takeTurns(
  setup: Setup,
  turns: readonly (readonly string[])[],
  task: (nodes: readonly string[], progress: Progress) => Promise<void>,
  finished = 0,
): Promise<void> {
  for (const [index, nodes] of turns.entries()) {
    const label = `[${finished + index + 1}/${finished + turns.length}] ${nodes.join(', ')}`;
    await task(nodes, (text) => setup.note(`${label}: ${text}`));
  }
}

/** Repeats a step until it returns true. */
export async function poll({ context }: Setup, step: () => Promise<boolean>): Promise<void> {
  while (!(await step())) await context.sleep(POLL_INTERVAL_MS);
}

/** Adds to an expected failure of a run how to resume it. @param advice no lines if there is nothing to resume */
export async function withResumeAdvice(run: Promise<void>, advice: () => Promise<readonly string[]>): Promise<void> {
  try {
    await run;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new CibError(error.code, error.message, error.place, [...error.details, ...(await advice())]);
  }
}
