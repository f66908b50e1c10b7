/** The health check runs the scheduler once for each node, so scrapes share its findings. */
import type { Clock } from '../../lib/os/time/clock.js';

const REFRESH_AFTER_MS = 60_000;
const MAX_AGE_MS = 300_000;
/** Delays the synchronous check, so that the HTTP response is sent first. */
const REFRESH_DELAY_MS = 200;

/**
 * Caches the result of a slow check. A call that finds it over a minute old schedules a refresh.
 * @returns a function that waits for the check only if there is no result from the last five minutes
 */
export function recentResults<Input, Result>(clock: Clock, check: (input: Input) => Result): (input: Input) => Result {
  let last: { readonly result: Result; readonly at: number } | undefined;
  let isScheduled = false;
  const run = (input: Input): Result => {
    last = { result: check(input), at: clock.monotonic() };
    return last.result;
  };
  const refresh = (input: Input): void => {
    isScheduled = false;
    try {
      run(input);
    } catch {
      // The next call repeats the check, and gets the error.
      last = undefined;
    }
  };
  return (input) => {
    if (!last || clock.monotonic() - last.at > MAX_AGE_MS) return run(input);
    if (!isScheduled && clock.monotonic() - last.at > REFRESH_AFTER_MS) {
      isScheduled = true;
      clock.after(REFRESH_DELAY_MS, () => refresh(input));
    }
    return last.result;
  };
}
