import type { Environment } from '../../os/environment.js';
import { type Clock, systemClock } from '../../os/time/clock.js';
import { CopyStore } from './store.js';

/** The system's clock or, in a copy, one that a scenario can set. */
export function nodeClock(env: Environment): Clock {
  const store = CopyStore.of(env);
  return store ? { ...systemClock, now: () => systemClock.now() + store.conditions.clockOffsetMs } : systemClock;
}
