import { setTimeout as pause } from 'node:timers/promises';
import type { ShellRun } from '../../harness/lab-shell.js';

const WAIT_TIMEOUT_MS = 60_000;
const POLL_INTERVAL_MS = 200;

/**
 * Repeats a command until its output is as expected.
 * @returns the last run, also after the timeout
 */
export async function runUntil(
  run: () => Promise<ShellRun>,
  isExpected: (output: string) => boolean,
): Promise<ShellRun> {
  const deadline = Date.now() + WAIT_TIMEOUT_MS;
  for (;;) {
    const result = await run();
    if (isExpected(result.output) || Date.now() > deadline) return result;
    await pause(POLL_INTERVAL_MS);
  }
}
