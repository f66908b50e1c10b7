/** The record of a live test, as plain data. Times are ISO 8601, and durations are seconds. */

import type { ScenarioResult } from '../scenarios/run.js';
import { flag, list, maybe, number, object, oneOf, text, type ValueOf, type ValuesOf } from '../shape/shape.js';

export type Bounds = ValuesOf<typeof BOUNDS>;
const BOUNDS = { atLeast: number('Seconds'), atMost: maybe(number('Absent if unknown')) };

export type ServiceDowntime = ValueOf<typeof DOWNTIME>;
const DOWNTIME = object({
  // The event that caused it, as the file has it, or `RESTORE`.
  event: text(),
  resource: text(),
  predicted: maybe(number('Seconds')),
  isPartial: maybe(flag('The prediction lacks the duration of a step')),
  monitorDelay: maybe(number('The longest wait for a monitor, on top of the prediction')),
  change: maybe(text('Absent if the resource was not interrupted')),
  measured: maybe(object(BOUNDS, 'Absent if it was not interrupted, or is still down')),
});

export type ProbeResult = ValueOf<typeof PROBE>;
const PROBE = object(
  { runs: number(), failed: number(), outages: list('outage', object({ start: text('ISO 8601'), ...BOUNDS })) },
  'With --probe',
);

export type TimelineEntry = ValueOf<typeof ENTRY>;
const ENTRY = object({
  time: text('ISO 8601'),
  source: oneOf(['test', 'cluster', 'probe']),
  text: text(),
  failed: flag(),
});

export const LIVE_FIELDS = {
  operator: maybe(text('With --live: the user who ran the test')),
  revision: maybe(text('With --live: the revision of the tested configuration')),
  versions: maybe(list('version', object({ node: text(), text: text() }), 'With --live: the software of each node')),
  needsOperator: maybe(text('With --live: why a fenced node is still out of the cluster')),
  downtimes: maybe(list('downtime', DOWNTIME, 'With --live')),
  probe: maybe(PROBE),
  timeline: maybe(list('entry', ENTRY, 'With --live')),
};

export interface LiveResult extends ScenarioResult, ValuesOf<typeof LIVE_FIELDS> {
  /** Why the scenario did not run. */
  readonly skipped?: string;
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
