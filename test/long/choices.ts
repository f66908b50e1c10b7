/** What the random days of the twin and of the incident tests both draw from. A change of order shifts their seeds. */

export type Choices = Readonly<Record<string, readonly string[]>>;

export const CLONE_META: Choices = {
  'clone-max': ['1', '2', '3'],
  'globally-unique': ['true', 'false'],
  notify: ['true'],
  interleave: ['true'],
  ordered: ['true'],
};

export const OPTIONS: Choices = {
  'maintenance-mode': ['true', 'false'],
  'stonith-enabled': ['false', 'true'],
  'stop-all-resources': ['true', 'false'],
  'start-failure-is-fatal': ['false'],
  'stop-orphan-resources': ['false'],
  'shutdown-lock': ['true', 'false'],
};

/** Promotions do not fail: without a migration-threshold, they would be retried for ever. */
export const AGENT_FAULTS: readonly (readonly [actions: string, status: number])[] = [
  ['start', 1],
  ['start', 5],
  ['start', 6],
  ['stop', 1],
  ['demote', 1],
  ['monitor start', 1],
  ['monitor start stop', 1],
];
