/** Divides a trial's time between its actions, its soak and the client's rollback, which precedes the cluster's. */

/** In milliseconds since 1970. */
export interface Deadlines {
  readonly actions: number;
  readonly verdict: number;
}

/** The share of the time outside the soak that is left for the rollback. */
const ROLLBACK_SHARE = 0.1;

/** @param end the trial's deadline, which the soak has extended */
export function deadlinesOf(now: number, end: number, soakMs = 0): Deadlines {
  const rollbackMs = Math.max(0, end - now - soakMs) * ROLLBACK_SHARE;
  const verdict = end - rollbackMs;
  return { actions: verdict - soakMs, verdict };
}
