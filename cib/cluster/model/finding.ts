/** What a finding is about. */
export interface Subject {
  /** The id of the element at fault. `attributeFindings` supplies that of the resource or constraint being unpacked. */
  id?: string | undefined;
  /** The name or value at fault. */
  readonly word?: string | undefined;
  /** The option that has this value. */
  readonly option?: string;
}

export interface Cause extends Subject {
  /** `lib/editing/checks/codes.ts` describes these. */
  readonly code:
    | 'constraint-ignored'
    | 'deprecated'
    | 'fence-device-missing'
    | 'fencing-disabled'
    | 'node-duplicate'
    | 'operation-ignored'
    | 'reference-missing'
    | 'resource-ignored'
    | 'rule-invalid'
    | 'setting-ignored'
    | 'status-invalid';
}

/** A configuration problem that crm_verify reports. */
export interface SchedulerFinding extends Cause {
  readonly level: 'error' | 'warning';
  readonly text: string;
}

/** A log message. `source` is the name of Pacemaker's function, which operators filter by. */
export interface LogEntry {
  readonly level: 'error' | 'warning' | 'notice' | 'info' | 'debug';
  readonly source: string;
  readonly text: string;
  /** Reports a legacy name that still works. This does not make the configuration invalid. */
  readonly legacy?: true;
  /** The finding that this line reports. */
  readonly finding?: SchedulerFinding;
}
