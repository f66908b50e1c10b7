/** A configuration problem that crm_verify reports. */
export interface Finding {
  readonly level: 'error' | 'warning';
  readonly text: string;
  /** The configuration uses a feature that a future release will remove. */
  readonly isDeprecation?: true;
}

/** A log message. `source` is the name of Pacemaker's function, which operators filter by. */
export interface LogEntry {
  readonly level: 'error' | 'warning' | 'notice' | 'info' | 'debug';
  readonly source: string;
  readonly text: string;
  /** Reports a legacy name that still works. This does not make the configuration invalid. */
  readonly legacy?: true;
  /** The finding that this line reports. */
  readonly finding?: Finding;
}
