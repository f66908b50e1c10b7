/** A non-fatal diagnostic, which Pacemaker would log. */
export interface LogFinding {
  readonly level: 'error' | 'warning' | 'notice' | 'info';
  /** The function name for the log line. */
  readonly source: string;
  readonly message: string;
  /** Only logged; it does not count as a configuration warning. */
  readonly minor?: boolean;
  /** By default, `rule-invalid`. */
  readonly code?: 'deprecated' | 'reference-missing' | 'setting-ignored';
  /** The name or value at fault. */
  readonly word?: string | undefined;
}

export type ReportFinding = (finding: LogFinding) => void;
