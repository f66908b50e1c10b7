import { setTimeout } from 'node:timers/promises';

const POLL_INTERVAL_MS = 50;
const TIMEOUT_MS = 120_000;

/** Polls until a condition holds. @throws if it does not in time */
export async function eventually(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  for (const deadline = Date.now() + TIMEOUT_MS; !(await holds()); await setTimeout(POLL_INTERVAL_MS))
    if (Date.now() > deadline) throw new Error(`timed out waiting until ${what}`);
}
