/** A non-fatal diagnostic, which Pacemaker would log. */
export interface Finding {
  readonly level: 'error' | 'warning' | 'notice' | 'info';
  /** The function name for the log line. */
  readonly source: string;
  readonly message: string;
  /** Only logged; it does not count as a configuration warning. */
  readonly minor?: boolean;
  /** The configuration uses a feature that a future release will remove. */
  readonly isDeprecation?: true;
}

export type ReportFinding = (finding: Finding) => void;
