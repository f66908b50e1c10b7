/**
 * The DC's record that a resource must restart on a node, because its prerequisite has started ahead of its stop. It is
 * a child of the status section.
 */
export const RESTART = 'restart';

export interface RestartRecord {
  /** One for each resource and node. */
  readonly id: string;
  /** The transition key of the resource's last operation there. The record applies while that is the last. */
  readonly operation: string;
}

/**
 * Set on a record that also applies while a probe is the last operation. 0.9.0 leaves records behind that nothing owes,
 * and merges new ones into the same element, so the value is the record's `operation`.
 */
export const OUTLASTS_REFRESH = 'outlasts-refresh';

/** The meta-attribute of a start or promotion by which the scheduler requests records, as JSON. */
export const RECORD_RESTARTS = 'record_restarts';

/** The meta-attribute of a stop or start that names the record which it fulfils. */
export const ENDS_RESTART = 'ends_restart';
