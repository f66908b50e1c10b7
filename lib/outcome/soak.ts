/** The operator's probe and the soak, which follow a change's actions. */

import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesOf } from '../../cib/cluster/model/relations.js';
import type { Primitive } from '../../cib/cluster/model/resource.js';
import { configuredOperations } from '../../cib/cluster/operations/config.js';
import { firstOf } from '../../cib/order/lists.js';
import { MAX_NAMED } from '../services/unmet.js';
import { DEFAULT_TIMEOUT_MS, waitUntil } from '../waiting/waiting.js';
import type { Deadlines } from './deadlines.js';
import type { Expectation } from './expectation.js';
import type { Follower } from './follower.js';
import { attribute } from './judge.js';
import type { Outcome } from './outcome.js';

/** How long the probe may fail before it first passes. */
export const PROBE_GRACE_MS = 30_000;
const PROBE_INTERVAL_MS = 1000;

export interface Checks {
  /** For how long a change that has worked is judged further. */
  readonly soakMs?: number | undefined;
  /**
   * Runs the operator's check once.
   * @returns undefined if it has passed, or else how it ended
   */
  readonly probe?: (() => Promise<string | undefined>) | undefined;
  onSoak?(): void;
}

export interface TrialLimits {
  readonly deadlines: Deadlines | undefined;
  hasEnded(): Promise<boolean>;
}

const hasMonitor = (primitive: Primitive): boolean =>
  configuredOperations(primitive).some(
    ({ name, intervalMs, enabled }) => name === 'monitor' && intervalMs > 0 && enabled,
  );

const isWatched = (primitive: Primitive): boolean =>
  hasMonitor(primitive) && !primitive.maintenance && !primitive.activeNodes.some(({ maintenance }) => maintenance);

const nameOf = ({ id }: Primitive): string => withoutInstance(id);
const placeOf = (primitive: Primitive): string => `${nameOf(primitive)} ${primitive.activeNodes[0]?.name}`;

/** @returns what finds the change's primitives that run unwatched, unless the change itself has suspended them */
function watchOf({ after, scope, impact }: Expectation): (cluster: Cluster) => string[] {
  const deferred = new Set(impact?.deferred?.map(({ subject }) => withoutInstance(subject)));
  const monitored = primitivesOf(after).filter(hasMonitor);
  const tested = new Set(monitored.map(nameOf).filter((name) => scope.has(name) || deferred.has(name)));
  const suspended = new Set(monitored.filter((each) => !isWatched(each) && !deferred.has(nameOf(each))).map(placeOf));
  return (cluster) =>
    primitivesOf(cluster)
      .filter((each) => each.activeNodes.length > 0 && tested.has(nameOf(each)))
      .filter((each) => !isWatched(each) && !suspended.has(placeOf(each)))
      .map(nameOf);
}

interface Problem {
  readonly verdict: Outcome['verdict'];
  readonly text: string;
}

/** Waits until the probe passes, and then for the soak. A failed action or an overwritten value ends it early. */
export async function soak(follower: Follower, checks: Checks, trial?: TrialLimits): Promise<Problem | undefined> {
  const { log, expected, context } = follower;
  const { soakMs = 0, probe } = checks;
  const now = (): number => context.now().getTime();
  const start = now();
  const deadline = trial?.deadlines?.verdict ?? start + soakMs + (context.timeoutMs || DEFAULT_TIMEOUT_MS);
  const unwatchedIn = soakMs > 0 ? watchOf(expected) : () => [];
  let hasPassed = false;
  let watchedMs = 0;
  let checkedAt = start;
  let probedAt = Number.NEGATIVE_INFINITY;
  let isPaused = false;
  let unmonitored: string | undefined;
  let problem: Problem | undefined;
  const fail = (text: string, verdict: Outcome['verdict'] = 'failed'): true => {
    problem = { verdict, text };
    return true;
  };
  const waiter = { ...context, timeoutMs: Number.POSITIVE_INFINITY, subject: () => 'the probe and the soak' };
  await waitUntil(log.client, waiter, async (read) => {
    const cluster = await read();
    follower.observe(cluster);
    const hasFailed = attribute(expected, log.results, cluster).failures.length > 0;
    if (hasFailed || context.isInterrupted?.() || (await follower.overwritten(cluster)).length > 0) return true;
    const unwatched = firstOf([...new Set(unwatchedIn(cluster))], MAX_NAMED);
    if (hasPassed && !isPaused && !unwatched) watchedMs += now() - checkedAt;
    checkedAt = now();
    if (unwatched && !isPaused) context.warn?.(`the soak is paused while ${unwatched} is not monitored\n`);
    isPaused = unwatched !== '';
    unmonitored ||= unwatched;
    if (unmonitored && now() >= deadline)
      return fail(`the soak has not ended, since ${unmonitored} was not monitored`, 'timed-out');
    if (await trial?.hasEnded()) return !probe || hasPassed || fail('the trial has ended before the probe passed');
    if (now() - probedAt < PROBE_INTERVAL_MS) return 'poll';
    probedAt = now();
    const end = await probe?.();
    if (end === undefined) {
      if (!hasPassed) checkedAt = now();
      if (!hasPassed && soakMs > 0) checks.onSoak?.();
      log.isInSoak = soakMs > 0;
      hasPassed = true;
      return watchedMs >= soakMs || 'poll';
    }
    if (hasPassed) return fail(`the probe has failed during the soak: it ${end}`);
    return now() - start < PROBE_GRACE_MS
      ? 'poll'
      : fail(`the probe has not passed in ${PROBE_GRACE_MS / 1000} s: it ${end}`);
  });
  return problem;
}
