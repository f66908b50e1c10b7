/** Worst first. */
export const SERVICE_STATES = [
  'multi-active',
  'failed',
  'unreachable',
  'unknown',
  'down',
  'degraded',
  'changing',
  'stopped',
  'running',
] as const;

export type ServiceState = (typeof SERVICE_STATES)[number];

/** The word for people. A service that lacks a member or its primary does not serve, so it is more than degraded. */
export const stateWord = (state: string, hasMissing: boolean | undefined): string =>
  state === 'degraded' && hasMissing ? 'down' : state;

/** The most telling first. */
export const SERVICE_ACTIVITIES = ['recovering', 'moving', 'restarting', 'starting', 'stopping'] as const;

/** Whether it runs as configured, or is stopped on purpose. */
export const isSettled = (state: string): boolean => state === 'running' || state === 'stopped';

/** Whether it does not run as configured, and has no action under way. */
export const isFaulty = (state: ServiceState): boolean => !isSettled(state) && state !== 'changing';
