/** The durations in the real cluster, from which downtime is predicted. */
import { predictedRaceDelay } from '../fencing/race.js';
import type { FencingTime, Timing } from '../prediction/downtime.js';
import { canFence, fencingPlan, total } from '../protection/fencing-plan.js';
import { FENCE_ACTION } from './facts.js';
import type { Survey } from './survey.js';

export const timingOf = (survey: Survey): Timing => ({
  detectionMs: survey.membership?.detection,
  fencing: (target, delayMs, lost) =>
    fencingTime(survey, target, delayMs + (lost ? 1000 * predictedRaceDelay(survey.cluster, survey.votes, lost) : 0)),
  operationMs: (resource, action) => survey.durations.latest(resource, action),
});

function fencingTime(survey: Survey, target: string, requestedDelayMs: number): FencingTime | undefined {
  const plan = fencingPlan(survey, target);
  if (!canFence(plan)) return undefined;
  if (!plan.effective) return { ms: 1000 * (plan.watchdog ?? 0), isKnown: true };
  const delayMs = requestedDelayMs + 1000 * total(plan, ({ delay }) => (delay.base + delay.max) / 2);
  const leastMs = delayMs + 1000 * total(plan, (step) => step.agentDelay + step.msgwait + step.statusTime);
  // A recorded duration includes the fencing delays that applied then, whose length is unknown.
  const recordedMs = survey.durations.latest(target, FENCE_ACTION);
  return {
    ms: Math.max(leastMs, recordedMs ?? 0),
    isKnown: recordedMs !== undefined || plan.effective.every(({ msgwait }) => msgwait > 0),
  };
}
