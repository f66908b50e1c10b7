/** Reads the state of resources, and waits until the cluster is idle or has reached a command's goal. */
export { activeNodes, isBlocked } from '../services/presence.js';
export * from './goals.js';
export {
  awaitedLines,
  busyAmong,
  isSettled,
  pendingActions,
  resourcesInFlight,
} from './pending.js';
export { type Phase, phaseTimeout } from './phase-timeout.js';
export { lookup, type Match } from './resource-lookup.js';
export { currentState, stateIn, unmanagedPart } from './state.js';
export {
  DEFAULT_TIMEOUT_MS,
  NoDc,
  Stopwatch,
  type Waiter,
  WaitTimeout,
  waitForIdle,
  waitForJoin,
  waitUntil,
} from './wait.js';
