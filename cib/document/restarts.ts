/**
 * The DC's record that a resource must restart on a node, because its prerequisite has started ahead of its stop. It is
 * a child of the status section.
 */
export const RESTART = 'restart';

export interface RestartRecord {
  /** One for each resource and node. */
  readonly id: string;
  /** The transition key of the resource's last operation there. The record applies while that, or a probe, is the last. */
  readonly operation: string;
}

/** The meta-attribute of a start or promotion by which the scheduler requests records, as JSON. */
export const RECORD_RESTARTS = 'record_restarts';

/** The meta-attribute of a stop or start that names the record which it fulfils. */
export const ENDS_RESTART = 'ends_restart';
