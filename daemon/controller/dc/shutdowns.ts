import type { Transitions } from '../transition/transitions.js';

/** Quicker actions do not count, so that a cluster which only repeats them cannot keep a shutdown waiting. */
const SLOW_ACTION_MS = 5000;

/**
 * The names of the nodes whose shutdown is making progress: the plan has it, and a slow action or one of their stops is
 * running. Each such action has a timeout, so these nodes postpone `shutdown-escalation`.
 */
export function progressingShutdowns({ latest, running }: Transitions, now: number): string[] {
  if (!latest) return [];
  const actions = running.all.filter(({ action }) => action.kind === 'resource');
  const isSlow = latest.graph.inherited.length > 0 || actions.some(({ beganAt }) => now - beganAt >= SLOW_ACTION_MS);
  const stopsOn = (name: string): boolean =>
    actions.some(({ action }) => action.task === 'stop' && action.node?.name === name);
  return latest.graph.shutdowns?.filter((name) => isSlow || stopsOn(name)) ?? [];
}
