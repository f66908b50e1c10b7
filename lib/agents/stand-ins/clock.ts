import type { Environment } from '../../os/environment.js';
import { type Clock, systemClock } from '../../os/time/clock.js';
import { CopyStore } from './store.js';

/** The system clock. In a lab copy, a scenario can add an offset to it. */
export function nodeClock(env: Environment): Clock {
  const store = CopyStore.of(env);
  return store ? { ...systemClock, now: () => systemClock.now() + store.conditions.clockOffsetMs } : systemClock;
}
