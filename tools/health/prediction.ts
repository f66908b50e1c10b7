/** Turns a survey into what the audit needs to know about the real cluster. */
import type { AuditOptions } from '../../daemon/simulation/audit.js';
import type { FencingTime } from '../../daemon/simulation/downtime.js';
import { FENCE_ACTION } from './facts.js';
import { canFence, fencingPlan, total } from './fencing-plan.js';
import type { Survey } from './survey.js';

export function auditOptions(survey: Survey): Pick<AuditOptions, 'now' | 'essential' | 'timing'> {
  const { cluster, membership, durations } = survey;
  return {
    now: cluster.run.now,
    essential: membership?.essential,
    timing: {
      detectionMs: membership?.detection,
      fencing: (target, delayMs) => fencingTime(survey, target, delayMs),
      operationMs: (resource, action) => durations.latest(resource, action),
    },
  };
}

function fencingTime(survey: Survey, target: string, requestedDelayMs: number): FencingTime | undefined {
  const plan = fencingPlan(survey, target);
  if (!canFence(plan)) return undefined;
  if (!plan.effective) return { ms: 1000 * (plan.watchdog ?? 0), isKnown: true };
  const delayMs = requestedDelayMs + 1000 * total(plan, ({ delay }) => (delay.base + delay.max) / 2);
  const leastMs = delayMs + 1000 * total(plan, (step) => step.agentDelay + step.msgwait + step.statusTime);
  // A record includes the delays of its time, and nothing says how long they were.
  const recordedMs = survey.durations.latest(target, FENCE_ACTION);
  return {
    ms: Math.max(leastMs, recordedMs ?? 0),
    isKnown: recordedMs !== undefined || plan.effective.every(({ msgwait }) => msgwait > 0),
  };
}
