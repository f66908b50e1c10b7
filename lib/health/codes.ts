/** The findings of the readiness check. Scripts match these codes, so they never change; docs/health.md lists them. */
import type { Downtime } from '../prediction/downtime.js';
import { PROTECTION_CODES } from '../protection/findings.js';

export type Severity = 'ok' | 'warning' | 'error';

export const CODES = {
  'not-checked': ['coverage', 'warning'],

  'token-short': ['timeouts', 'warning'],
  'consensus-short': ['timeouts', 'warning'],
  'qdevice-sync-short': ['timeouts', 'warning'],
  'operation-timeout-short': ['timeouts', 'error'],
  'operation-timeout-tight': ['timeouts', 'warning'],

  ...PROTECTION_CODES,

  'fencing-ready': ['fencing', 'ok'],
  // Not a warning, so that `--strict` still passes on a cluster that was set up without the limit.
  'fencing-loop-unlimited': ['fencing', 'ok'],
  'fencing-device-failed': ['fencing', 'warning'],
  'fencing-target-off': ['fencing', 'error'],
  'fencing-action-unsafe': ['fencing', 'error'],
  'sbd-not-watching': ['fencing', 'error'],
  'sbd-pacemaker-off': ['fencing', 'error'],
  'sbd-no-watchdog': ['fencing', 'error'],

  'quorum-at-risk': ['quorum', 'error'],
  'qdevice-no-vote': ['quorum', 'warning'],
  'link-disconnected': ['quorum', 'warning'],
  // Not a warning: the link may be bonded, and many hosts cannot have a second link.
  'single-link': ['quorum', 'ok'],

  'agent-missing': ['takeover', 'error'],
  'software-missing': ['takeover', 'warning'],
  'unit-enabled': ['takeover', 'error'],
  'login-session': ['takeover', 'warning'],
  'drill-passed': ['takeover', 'ok'],
  'drill-not-checked': ['takeover', 'ok'],
  'drill-failed': ['takeover', 'error'],
  'mount-point-missing': ['takeover', 'warning'],
  'node-offline': ['takeover', 'warning'],
  'node-unclean': ['takeover', 'error'],
  'node-held': ['takeover', 'warning'],
  'corosync-only': ['takeover', 'error'],
  'hold-abandoned': ['takeover', 'error'],
  'long-wait': ['takeover', 'warning'],
  'node-unhealthy': ['takeover', 'warning'],
  'node-standby': ['takeover', 'warning'],
  'leftover-constraint': ['takeover', 'warning'],
  'secret-missing': ['takeover', 'warning'],
  'fail-count': ['takeover', 'warning'],
  maintenance: ['takeover', 'warning'],
  'ordering-cycle': ['takeover', 'error'],
  'transition-stalled': ['takeover', 'error'],
  'recovery-blocked': ['takeover', 'error'],
  'resource-multi-active': ['takeover', 'error'],
  'resource-failed': ['takeover', 'warning'],
  'resource-down': ['takeover', 'warning'],
  'database-unwritable': ['takeover', 'error'],
  'replica-ready': ['takeover', 'ok'],
  'replica-not-ready': ['takeover', 'warning'],
  'replica-warning': ['takeover', 'warning'],
  'replica-slots-lost': ['takeover', 'warning'],
  'no-failover': ['takeover', 'warning'],

  'version-differs': ['configuration', 'warning'],
  'agent-differs': ['configuration', 'warning'],
  'name-differs': ['configuration', 'warning'],
  'commit-unconfirmed': ['configuration', 'warning'],
  'rollback-failed': ['configuration', 'error'],
  'changes-provisional': ['configuration', 'warning'],
  'change-dropped': ['configuration', 'warning'],
  'permission-invalid': ['configuration', 'warning'],

  'primary-unmonitored': ['advice', 'warning'],
  'colocation-without-effect': ['advice', 'warning'],
  'address-not-colocated': ['advice', 'warning'],
  'promotion-not-awaited': ['advice', 'warning'],
  'clones-not-interleaved': ['advice', 'warning'],
  'replica-unmonitored': ['advice', 'warning'],
  'clone-follows-single': ['advice', 'warning'],
  'ping-unused': ['advice', 'warning'],

  'monitor-tolerance': ['downtime', 'ok'],
  downtime: ['downtime', 'ok'],
} as const satisfies Record<string, readonly [area: string, severity: Severity]>;

export type HealthCode = keyof typeof CODES;

/** One line of the report. */
export interface HealthFinding {
  /** Undefined for the cluster as a whole. */
  readonly node?: string | undefined;
  readonly check: string;
  readonly state: Severity;
  readonly text: string;
  /** Absent from the basic checks. */
  readonly code?: HealthCode;
  readonly resource?: string;
  /** For `recovery-blocked`: those that would stay down. */
  readonly resources?: readonly string[];
  /** For `quorum-at-risk` and `no-failover`: those whose failure would cost the others their quorum. */
  readonly nodes?: readonly string[];
  /** A shell command line that clears the finding. */
  readonly fix?: string | undefined;
  /** A diagnostic command, for findings that have no automatic fix. */
  readonly inspect?: string | undefined;
  /** For `not-checked`: the caller chose to skip the check. */
  readonly requested?: boolean;
  readonly downtime?: Downtime;
}

type Details = Omit<HealthFinding, 'check' | 'state' | 'text' | 'code'>;

export function finding(code: HealthCode, text: string, details: Details = {}): HealthFinding {
  const [check, state] = CODES[code];
  return { code, check, state, text, ...details };
}
