/** Something noticed while working that does not stop the work: what Pacemaker would log. */
export interface Finding {
  readonly level: 'error' | 'warning' | 'notice' | 'info';
  /** The step that noticed it, as log lines name it. */
  readonly source: string;
  readonly message: string;
  /** For the log alone: the configuration is not called doubtful for it. */
  readonly minor?: boolean;
  /** The configuration uses a feature that a future release will remove. */
  readonly isDeprecation?: true;
}

/** Takes findings as they are made. */
export type ReportFinding = (finding: Finding) => void;
