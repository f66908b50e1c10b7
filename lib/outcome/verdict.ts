/** A change's verdict: its actions, and then the operator's probe and the soak. */

import { CibError } from '../../cib/result/error.js';
import { waitUntil } from '../editing/live.js';
import type { Deadlines } from './deadlines.js';
import type { Follower } from './follower.js';
import { attribute } from './judge.js';
import { hasWorked, type Outcome, operationsText } from './outcome.js';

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

interface TrialLimits {
  readonly deadlines: Deadlines | undefined;
  hasEnded(): Promise<boolean>;
}

/** @param trial ends the wait at the first failure */
export async function verdictOf(follower: Follower, checks: Checks, trial?: TrialLimits): Promise<Outcome> {
  const { context } = follower;
  const { soakMs = 0, probe } = checks;
  const follow = (deadline: number | undefined): Promise<Outcome> => {
    const leftMs = deadline && Math.max(1, deadline - context.now().getTime());
    return follower.follow(leftMs && Math.min(leftMs, context.timeoutMs || leftMs), trial !== undefined);
  };
  let outcome = await follow(trial?.deadlines?.actions);
  if (hasWorked(outcome) && (soakMs > 0 || probe) && !context.isInterrupted?.()) {
    try {
      const problem = await soak(follower, checks, trial);
      outcome = await follow(trial?.deadlines?.verdict);
      if (problem) outcome = overruled(outcome, 'failed', problem);
      else if (soakMs > 0 && hasWorked(outcome)) outcome = withRelapses(outcome, follower.written.declared);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      outcome = overruled(outcome, 'unknown', `cannot read the cluster's state: ${error.message}`);
    }
  }
  if (!context.isInterrupted?.() || outcome.failures.length > 0) return outcome;
  return overruled({ ...outcome, problems: [], deviations: [] }, 'unknown', 'the command was interrupted');
}

function overruled({ outages: _, ...outcome }: Outcome, verdict: Outcome['verdict'], problem: string): Outcome {
  const undo = outcome.revision && `crm cib undo ${outcome.revision}`;
  return { ...outcome, verdict, problems: [problem, ...outcome.problems], undo };
}

/** A resource of the command's files that fails during the soak has an outage, although the change did not cause it. */
function withRelapses(outcome: Outcome, declared: readonly string[] = []): Outcome {
  const failures = outcome.unrelatedFailures.filter(({ resource }) => declared.includes(resource));
  if (failures.length === 0) return outcome;
  const outages = [...new Set([...(outcome.outages ?? []), ...failures.map(({ resource }) => resource)])];
  const problems = [...outcome.problems, `failed during the soak: ${operationsText(failures)}`];
  return { ...outcome, verdict: 'failed', outages, problems, undo: undefined };
}

/**
 * Waits until the probe passes, and then for the soak. A failed action ends it early.
 * @returns the probe's failure
 */
async function soak(
  { log, expected, context }: Follower,
  checks: Checks,
  trial?: TrialLimits,
): Promise<string | undefined> {
  const { soakMs = 0, probe } = checks;
  const now = (): number => context.now().getTime();
  const start = now();
  let passedAt: number | undefined;
  let probedAt = Number.NEGATIVE_INFINITY;
  let problem: string | undefined;
  const waiter = { ...context, timeoutMs: Number.POSITIVE_INFINITY, subject: () => 'the probe and the soak' };
  await waitUntil(log.client, waiter, async (read) => {
    const cluster = await read();
    log.addStatus(cluster.cib);
    const hasFailed = attribute(expected, log.results, cluster).failures.length > 0;
    if (hasFailed || context.isInterrupted?.()) return true;
    if (await trial?.hasEnded()) {
      if (probe && passedAt === undefined) problem = 'the trial has ended before the probe passed';
      return true;
    }
    if (now() - probedAt < PROBE_INTERVAL_MS) return 'poll';
    probedAt = now();
    const end = await probe?.();
    if (end === undefined) {
      if (passedAt === undefined && soakMs > 0) checks.onSoak?.();
      passedAt ??= now();
      return now() - passedAt >= soakMs || 'poll';
    }
    if (passedAt !== undefined) problem = `the probe has failed during the soak: it ${end}`;
    else if (now() - start >= PROBE_GRACE_MS)
      problem = `the probe has not passed in ${PROBE_GRACE_MS / 1000} s: it ${end}`;
    return problem !== undefined || 'poll';
  });
  return problem;
}
