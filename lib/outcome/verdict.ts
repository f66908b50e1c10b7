/** A change's verdict: its actions, and then the operator's probe and the soak. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError } from '../../cib/result/error.js';
import type { Follower } from './follower.js';
import { hasWorked, type Outcome, operationsText } from './outcome.js';
import { type Checks, soak, type TrialLimits } from './soak.js';

/** @param trial ends the wait at the first failure */
export async function verdictOf(follower: Follower, checks: Checks, trial?: TrialLimits): Promise<Outcome> {
  const { context } = follower;
  const { soakMs = 0, probe } = checks;
  const follow = (deadline: number | undefined): Promise<Outcome> => {
    const leftMs = deadline && Math.max(1, deadline - context.now().getTime());
    return follower.follow(leftMs && Math.min(leftMs, context.timeoutMs || leftMs), trial !== undefined);
  };
  const withVerdict = ({ outages: _, ...outcome }: Outcome, verdict: Outcome['verdict'], problem: string): Outcome => ({
    ...outcome,
    verdict,
    problems: [problem, ...outcome.problems],
    // The operator's probe has failed.
    ...(verdict === 'failed' && { undo: follower.undo }),
  });
  let outcome = await follow(trial?.deadlines?.actions);
  if (hasWorked(outcome) && (soakMs > 0 || probe) && !context.isInterrupted?.()) {
    try {
      const problem = await soak(follower, checks, trial);
      outcome = await follow(trial?.deadlines?.verdict);
      if (problem) outcome = withVerdict(outcome, problem.verdict, problem.text);
      else if (soakMs > 0 && hasWorked(outcome)) outcome = withSoakFailures(outcome, follower.written.declared);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      outcome = withVerdict(outcome, 'unknown', `cannot read the cluster's state: ${error.message}`);
    }
  }
  if (!context.isInterrupted?.() || outcome.failures.length > 0) return outcome;
  return withVerdict({ ...outcome, problems: [], deviations: [] }, 'unknown', 'the command was interrupted');
}

/** The verdict for a command that has waited until the whole cluster is idle. */
export async function verdictAt(follower: Follower, cluster: Cluster, isTimeout = false): Promise<Outcome> {
  const outcome = await follower.outcomeAt(cluster, isTimeout);
  // An agent may still set the attribute or score that a start needs.
  return outcome.verdict === 'failed' && outcome.failures.length === 0 && !isTimeout ? follower.follow() : outcome;
}

/** A resource of the command's files that was failing before, and fails during the soak, has an outage of its own. */
function withSoakFailures(outcome: Outcome, declared: readonly string[] = []): Outcome {
  const failures = outcome.unrelatedFailures.filter(({ resource }) => declared.includes(resource));
  if (failures.length === 0) return outcome;
  const outages = [...new Set([...(outcome.outages ?? []), ...failures.map(({ resource }) => resource)])];
  const problems = [...outcome.problems, `failed during the soak: ${operationsText(failures)}`];
  return { ...outcome, verdict: 'failed', outages, problems, undo: undefined };
}
