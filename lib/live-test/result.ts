/** The record of a live test, as plain data. Times are ISO 8601, and durations are seconds. */
import type { ScenarioResult } from '../scenarios/run.js';

/** `atMost` is absent if there is no upper bound. */
export interface Bounds {
  readonly atLeast: number;
  readonly atMost?: number | undefined;
}

export interface ServiceDowntime {
  /** The event that caused it, as the file has it, or `RESTORE`. */
  readonly event: string;
  readonly resource: string;
  /** Absent if no recovery was predicted for this event. */
  readonly predicted?: number | undefined;
  /** The prediction lacks the duration of a step that has no record. */
  readonly isPartial?: boolean | undefined;
  /** The longest wait for a monitor, which comes on top of the prediction. */
  readonly monitorDelay?: number | undefined;
  /** Such as `moved from a to b`; absent if the resource was not interrupted. */
  readonly change?: string | undefined;
  /** Absent if it was not interrupted, or did not come back. */
  readonly measured?: Bounds | undefined;
}

export interface ProbeResult {
  readonly runs: number;
  readonly failed: number;
  readonly outages: readonly (Bounds & { readonly start: string })[];
}

export const SOURCES = ['test', 'cluster', 'probe'] as const;

export interface TimelineEntry {
  readonly time: string;
  readonly source: (typeof SOURCES)[number];
  readonly text: string;
  readonly failed: boolean;
}

export interface LiveResult extends ScenarioResult {
  /** Why the scenario did not run. */
  readonly skipped?: string;
  /** Why a fenced node is still out of the cluster. */
  readonly needsOperator?: string | undefined;
  readonly downtimes?: readonly ServiceDowntime[];
  readonly probe?: ProbeResult | undefined;
  readonly timeline?: readonly TimelineEntry[];
}

/** `incomplete`: nothing failed, but the run ended early or every scenario was skipped. */
export type TestVerdict = 'passed' | 'failed' | 'incomplete';

export interface LiveRecord {
  readonly cluster: string;
  readonly file: string;
  readonly operator: string;
  readonly node: string;
  readonly start: string;
  readonly end: string;
  /** The configuration that was tested. */
  readonly revision: string;
  readonly versions: readonly { readonly node: string; readonly text: string }[];
  /** The probe's program. */
  readonly probe: string | undefined;
  /** The warnings of the health check. */
  readonly warnings: readonly string[];
  readonly results: readonly LiveResult[];
  readonly verdict: TestVerdict;
}

/** The last step of every scenario, in which the test takes back its changes and the fenced nodes return. */
export const RESTORE = 'restore the cluster';
