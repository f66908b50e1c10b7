/** No CIB says how long agents will take, or which promotion scores they will set. A model makes one choice of both. */
import type { Action } from '../../cib/cluster/model/action.js';
import { cloneOf } from '../../cib/cluster/model/relations.js';
import { isProbe } from '../../cib/cluster/operations/key.js';
import type { ActionTimes } from '../simulation/execute.js';

export interface AgentModel extends ActionTimes {
  /** Otherwise a promotion score follows the role, and a stop deletes it. */
  readonly keepsScores: boolean;
  /** The next change is written as soon as the held resources have stopped, and aborts the transition. */
  readonly commitsEarly?: boolean;
  /** The score of an instance that restarts on this node reaches the DC early, and so wins a tie. */
  readonly scoresFirst?: string;
}

export const CLEANUP_TASKS: readonly string[] = ['clear_failcount', 'delete', 'lrm_delete'];
export const ROLE_TASKS: readonly string[] = ['start', 'stop', 'promote', 'demote'];

export const maySetScore = ({ resource, task }: Action): boolean =>
  resource !== undefined && cloneOf(resource)?.promotable === true && ROLE_TASKS.includes(task);

/** The usual duration of a start or stop. */
const STEP_DURATION = 100;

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

/** On Pacemaker, a resource that is stopped at an abort is placed anew. */
export const EXTREME_AGENTS: readonly AgentModel[] = [
  withSlow(maySetScore),
  { ...withSlow((action) => !maySetScore(action)), commitsEarly: true },
  // The abort falls between all stops and all starts.
  {
    ...withSlow((action) => maySetScore(action) || CLEANUP_TASKS.includes(action.task)),
    delayOf: ({ task }) => (task === 'start' ? SLOW_FACTOR ** 2 : 0),
  },
];

/** When no instance is promoted, the score from this node arrives first. */
export const scoringFirst = (node: string): AgentModel => ({ ...USUAL_AGENTS, scoresFirst: node });
