/** No CIB says how long agents will take, or which promotion scores they will set. A model makes one choice of both. */
import type { Action } from '../../../cib/cluster/model/action.js';
import { cloneOf } from '../../../cib/cluster/model/relations.js';
import { isProbe } from '../../../cib/cluster/operations/key.js';
import type { ActionTimes } from '../../simulation/execute.js';

export interface AgentModel extends ActionTimes {
  /** Otherwise a promotion score follows the role, and a stop deletes it. */
  readonly keepsScores: boolean;
  /** The next change is written as soon as the held resources have stopped, and aborts the transition. */
  readonly commitsEarly?: boolean;
  /** Whether the score of an instance that restarts on this node reaches the DC early, and so wins a tie. */
  readonly scoresFirst?: (node: string) => boolean;
}

export const CLEANUP_TASKS: readonly string[] = ['clear_failcount', 'delete', 'lrm_delete'];
export const ROLE_TASKS: readonly string[] = ['start', 'stop', 'promote', 'demote'];

export const maySetScore = ({ resource, task }: Action): boolean =>
  resource !== undefined && cloneOf(resource)?.promotable === true && ROLE_TASKS.includes(task);

/** The usual duration of a start or stop. */
export const STEP_DURATION = 100;

function usualDuration(action: Action): number {
  if (CLEANUP_TASKS.includes(action.task) || action.task === 'cancel') return 1;
  if (action.task === 'monitor' || action.task === 'notify') return 30;
  return maySetScore(action) ? 1.3 * STEP_DURATION : STEP_DURATION;
}

const SLOW_FACTOR = 1e6;

const withSlow = (isSlow: (action: Action) => boolean): AgentModel => ({
  keepsScores: false,
  durationOf: (action) => usualDuration(action) * (isSlow(action) ? SLOW_FACTOR : 1),
});

export const USUAL_AGENTS: AgentModel = { keepsScores: false, durationOf: usualDuration };

/** A transition gets as far as it can before a probe aborts it. */
export const SLOW_PROBES: AgentModel = withSlow(({ task, intervalMs }) => isProbe(task, intervalMs));

/** A transition gets as far as it can before anything aborts it. */
export const FEWEST_ABORTS: AgentModel = { ...withSlow(({ task }) => CLEANUP_TASKS.includes(task)), keepsScores: true };

/** A repeatable number in [0, 1), so that the same input gives the same plan. */
function fractionOf(text: string): number {
  let hash = 0;
  for (let at = 0; at < text.length; at++) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return (hash >>> 0) / 2 ** 32;
}

function sampled(sample: number): AgentModel {
  const draw = (purpose: string, { key, node }: Action): number =>
    fractionOf(`${sample} ${key} ${node?.name} ${purpose}`);
  return {
    keepsScores: false,
    commitsEarly: sample % 3 === 0,
    scoresFirst: (node) => fractionOf(`${sample} ${node} score`) < 1 / 3,
    durationOf: (action) =>
      (CLEANUP_TASKS.includes(action.task) ? 50 : usualDuration(action)) * 16 ** (draw('duration', action) - 0.5),
    delayOf: (action) => (sample % 2 === 0 ? 0 : 400 * draw('delay', action) ** 2),
  };
}

const SAMPLES = 24;

export const EXTREME_AGENTS: readonly AgentModel[] = [
  FEWEST_ABORTS,
  withSlow(maySetScore),
  { ...withSlow((action) => !maySetScore(action)), commitsEarly: true },
  { ...USUAL_AGENTS, delayOf: ({ task }) => (task === 'start' ? SLOW_FACTOR : 0) },
];

export const SAMPLED_AGENTS: readonly AgentModel[] = Array.from({ length: SAMPLES }, (_, sample) => sampled(sample));
