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

/** The most telling first. */
export const SERVICE_ACTIVITIES = ['recovering', 'moving', 'restarting', 'starting', 'stopping'] as const;

/** Whether it runs as configured, or is stopped on purpose. */
export const isSettled = (state: string): boolean => state === 'running' || state === 'stopped';

/** Whether it does not run as configured, and has no action under way. */
export const isFaulty = (state: ServiceState): boolean => !isSettled(state) && state !== 'changing';
