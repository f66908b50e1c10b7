/**
 * A resource without a result on a node counts as stopped there, but that is a guess: until its probe has ended, it
 * may be active. The scheduler and the commands act on no such guess.
 */
import type { Action } from '../model/action.js';

/** Whether the action is a probe that is due or running, so that its resource may be active on its node. */
export const mayFindActive = ({ task, intervalMs, optional }: Action): boolean =>
  task === 'monitor' && intervalMs === 0 && !optional;
