/** Splits downtime into fencing time, agent execution time and idle time. */
import { actionName, operationText } from './causes/trace.js';
import { type Fact, fencingsIn, type Operation, ofKind, operationStart, pendingFencing } from './evidence.js';
import { type Downtime, type Step, timeText } from './incident.js';
import { foundStopped, type Outage } from './outages.js';

/** A `Step` with its times in milliseconds. */
export interface Span extends Omit<Step, 'start' | 'end'> {
  readonly start: number;
  readonly end: number;
}

export const stepOf = (span: Span): Step => ({ ...span, start: timeText(span.start), end: timeText(span.end) });

const inSeconds = (milliseconds: number): number => Math.round(milliseconds) / 1000;

export function operationSpan(operation: Operation): Span {
  const { target: node, resource, at: end, failed } = operation;
  const action = actionName(operation);
  const text = operationText(operation);
  return { kind: 'operation', node, action, resource, text, start: operationStart(operation), end, failed };
}

export function fencingSpans(facts: readonly Fact[]): Span[] {
  return ofKind(facts, 'fenced').flatMap(({ target: node, action, at: end, succeeded }): Span[] => {
    const start = pendingFencing(facts, node, end)?.at;
    if (action === 'on' || start === undefined) return [];
    return [{ kind: 'fencing', node, text: `fencing of ${node}`, start, end, failed: !succeeded }];
  });
}

/** A lost node may just be partitioned. It then runs the resource until it is fenced, restarts or stops it. */
export function certainlyDownSince(
  facts: readonly Fact[],
  { onset, node, resource, start }: Outage,
  end: number,
): number {
  if (onset.kind !== 'lost' && onset.kind !== 'fenced') return start;
  const times = [
    ...fencingsIn(facts).filter(({ target }) => target === node),
    ...ofKind(facts, 'started').filter((fact) => fact.node === node),
    ...ofKind(facts, 'action').filter(
      (each) =>
        each.target === node &&
        each.resource === resource &&
        ((each.action === 'stop' && !each.failed) || foundStopped(each)),
    ),
  ];
  return times.reduce((first, { at }) => (at >= start ? Math.min(first, at) : first), end);
}

type Edges = ReadonlyMap<string, readonly string[]>;

/** Finds a resource's transitive dependencies, and their dependants. Both include the resource itself. */
export function orderingClosures(after: Edges): (resource: string) => OrderingClosure {
  const before = new Map<string, string[]>();
  for (const [then, firsts] of after) {
    for (const first of firsts) if (!before.get(first)?.push(then)) before.set(first, [then]);
  }
  const closure = (start: Iterable<string>, edges: Edges): Set<string> => {
    const found = new Set(start);
    for (const next of found) for (const other of edges.get(next) ?? []) found.add(other);
    return found;
  };
  return (resource) => {
    const dependencies = closure([resource], after);
    return { dependencies, dependants: closure(dependencies, before) };
  };
}

/** A resource waits for all operations of its dependencies, and for the stops of their dependants. */
export type OrderingClosure = Readonly<Record<'dependencies' | 'dependants', ReadonlySet<string>>>;

/**
 * Where fencing and an agent run at the same time, the overlap is attributed to the agent.
 * @param isEndExact a start or promotion ended the outage, rather than a monitor finding the service running
 * @param downSince the earliest time at which the service is known to be down
 */
export function downtimeOf(
  start: number,
  end: number,
  spans: readonly Span[],
  detection: number | undefined,
  isEndExact: boolean,
  downSince = start,
): Downtime {
  const clipped = spans
    .map((span) => ({ ...span, start: Math.max(start, span.start), end: Math.min(end, span.end) }))
    .filter((span) => span.end > span.start)
    .sort((a, b) => a.start - b.start);
  const idle = gapsBetween(start, end, clipped);
  const operations = clipped.filter(({ kind }) => kind === 'operation');
  const agents = end - start - totalOf(gapsBetween(start, end, operations));
  const waiting = totalOf(idle);
  const none = { text: 'waiting', start, end: start };
  const slowest = [...clipped, ...idle].reduce((a, b) => (b.end - b.start > a.end - a.start ? b : a), none);
  return {
    seconds: inSeconds(end - start),
    detection: detection === undefined ? undefined : inSeconds(detection),
    atLeast: isEndExact ? inSeconds(end - downSince) : 0,
    ...(isEndExact && downSince > start && { unconfirmed: inSeconds(downSince - start) }),
    atMost: detection === undefined ? undefined : inSeconds(end - start + detection),
    fencing: inSeconds(end - start - agents - waiting),
    waiting: inSeconds(waiting),
    agents: inSeconds(agents),
    slowest: { text: slowest.text, seconds: inSeconds(slowest.end - slowest.start) },
  };
}

type Gap = Pick<Span, 'text' | 'start' | 'end'>;

const totalOf = (gaps: readonly Gap[]): number => gaps.reduce((sum, { start, end }) => sum + end - start, 0);

function gapsBetween(start: number, end: number, spans: readonly Span[]): Gap[] {
  const gaps: Gap[] = [];
  let covered = start;
  for (const span of spans) {
    if (span.start > covered) gaps.push({ text: `waiting before the ${span.text}`, start: covered, end: span.start });
    covered = Math.max(covered, span.end);
  }
  return end > covered ? [...gaps, { text: 'waiting', start: covered, end }] : gaps;
}
