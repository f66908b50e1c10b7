import { operationName } from '../../../../cib/cluster/operations/key.js';
import type { Operation } from '../evidence.js';
import { type Cause, type OtherCause, timeText } from '../incident.js';

/** A first cause, and the chain of events from it to an effect. */
export interface Trace {
  readonly cause: Cause;
  readonly otherCauses: readonly OtherCause[];
  readonly chain: readonly string[];
  readonly gaps: readonly string[];
  /** The chain includes a failure or a loss of quorum. */
  readonly hasFault?: boolean;
}

type Details = Omit<Cause, 'kind' | 'time' | 'text'>;

export const origin = (kind: Cause['kind'], at: number, text: string, details: Details = {}): Trace => ({
  cause: { kind, time: timeText(at), text, ...details },
  otherCauses: [],
  chain: [],
  gaps: [],
});

export const unknown = (at: number, gap: string): Trace => ({ ...origin('unknown', at, 'unknown'), gaps: [gap] });

export const extend = (trace: Trace, ...links: readonly string[]): Trace => ({
  ...trace,
  chain: [...trace.chain, ...links],
});

export const extendByFault = (trace: Trace, link: string): Trace => ({ ...extend(trace, link), hasFault: true });

export const actionName = ({ action, interval }: Operation): string => operationName(action, interval);

export const operationText = (operation: Operation): string =>
  `${actionName(operation)} of ${operation.resource} on ${operation.target}`;

export const failureText = (operation: Operation): string =>
  `${operationText(operation)} failed: ${operation.result}${operation.reason ? ` (${operation.reason})` : ''}`;

export const failure = (operation: Operation): Trace =>
  origin('failure', operation.at, failureText(operation), {
    node: operation.target,
    resource: operation.resource,
    operation: actionName(operation),
  });

export const causeKey = ({ time, text }: Cause): string => `${time} ${text}`;

/**
 * Merges traces. The earliest known cause becomes the first cause.
 * @param conditions all are necessary; within one, each trace is sufficient
 */
export function combine(conditions: readonly (readonly Trace[])[]): Trace {
  const isUnknown = ({ cause }: Trace): number => Number(cause.kind === 'unknown');
  const traces = conditions
    .flat()
    .sort((a, b) => isUnknown(a) - isUnknown(b) || a.cause.time.localeCompare(b.cause.time));
  const first = traces[0] as Trace;
  const alternatives = conditions.find((condition) => condition.includes(first)) ?? [];
  const others = new Map<string, OtherCause>();
  for (const trace of traces.filter((each) => !isUnknown(each))) {
    const sufficient = alternatives.includes(trace);
    for (const other of [{ ...trace.cause, sufficient }, ...trace.otherCauses]) {
      if (!others.has(causeKey(other))) others.set(causeKey(other), other);
    }
  }
  others.delete(causeKey(first.cause));
  const own = traces.filter(({ cause }) => causeKey(cause) === causeKey(first.cause));
  return {
    cause: first.cause,
    otherCauses: [...others.values()],
    // Several edits of one commit lead to the same dependencies.
    chain: [...new Set(own.flatMap(({ chain }) => chain).reverse())].reverse(),
    gaps: [...new Set(traces.flatMap(({ gaps }) => gaps))],
    hasFault: traces.some(({ hasFault, cause }) => hasFault || cause.kind === 'failure'),
  };
}
