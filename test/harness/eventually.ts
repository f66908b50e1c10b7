import { setTimeout } from 'node:timers/promises';

const POLL_INTERVAL_MS = 50;
const TIMEOUT_MS = 120_000;

/**
 * Polls until a condition holds.
 * @throws if it does not in time
 */
export async function eventually(
  what: string,
  holds: () => boolean | Promise<boolean>,
  timeoutMs = TIMEOUT_MS,
): Promise<void> {
  for (const deadline = Date.now() + timeoutMs; !(await holds()); await setTimeout(POLL_INTERVAL_MS))
    if (Date.now() > deadline) throw new Error(`timed out waiting until ${what}`);
}

const MAX_BACKOFF_MS = 1000;

/**
 * For a poll that starts processes: the longer it has waited, the less often it tries.
 * @param start `performance.now()` at the first try
 */
export const pauseBeforeRetry = (start: number, minimumMs: number): Promise<void> =>
  setTimeout(Math.max(minimumMs, Math.min((performance.now() - start) / 4, MAX_BACKOFF_MS)));
