/** Selects failures among events. Controllers and their clients apply the same rules. */
import type { EventRecord } from './events.js';

export type ActionRecord = Extract<EventRecord, { kind: 'action' }>;
export type FailureRecord = Extract<EventRecord, { kind: 'action' | 'ignored' | 'slow' | 'fenced' }>;

/** An absent field matches anything. */
export interface FailureSelector {
  /** The configured id, without an instance number. */
  readonly resource: string;
  readonly node?: string | undefined;
  readonly action?: string | undefined;
  readonly intervalMs?: number | undefined;
  /** The CIB's `last-rc-change` in milliseconds, or the time of the event itself. */
  readonly time?: number | undefined;
  /** The id of a fencing operation, whose resource is its device. */
  readonly fencing?: string | undefined;
}

export interface FailureSearch {
  /**
   * Failed actions; monitor failures within `max-fail-ignore` or slow actions, which only the resource selects; or
   * fencing operations, which only their id selects.
   */
  readonly of: FailureRecord['kind'];
  readonly selectors: readonly FailureSelector[];
  /** The most events for each selector. */
  readonly count: number;
  /** Only this many of an output's last non-empty lines, so that more events fit a reply. */
  readonly maxLines?: number | undefined;
}

/** Every line of such a failure has this text, so other lines need not be parsed. */
export const FAILURE_MARKERS = {
  action: '"failed":true',
  ignored: '"kind":"ignored"',
  slow: '"kind":"slow"',
  fenced: '"succeeded":false',
} as const;

/** A node ends the search of its log once the events found have this many characters as JSON. */
export const MAX_FOUND_LENGTH = 256 * 1024;

/** The CIB postdates results of a recurring operation that come within one second. */
const MAX_POSTDATING_MS = 2000;

function isAt(event: ActionRecord, time: number): boolean {
  const logged = Date.parse(event.time);
  if (logged === time) return true;
  const slack = event.interval > 0 ? MAX_POSTDATING_MS : 0;
  if (event.changedAt !== undefined) return time >= event.changedAt * 1000 && time <= event.changedAt * 1000 + slack;
  // The CIB has whole seconds, and the result took a moment to reach the log.
  return time > logged - event.took - 2000 && time <= logged + slack;
}

/** The CIB records a reload as a start or a monitor. */
const isAction = ({ action }: ActionRecord, recorded: string): boolean =>
  action === recorded || (action.startsWith('reload') && (recorded === 'start' || recorded === 'monitor'));

export function isSelected(
  event: FailureRecord,
  { resource, node, action, intervalMs, time, fencing }: FailureSelector,
): boolean {
  if (event.kind === 'fenced') return event.id === fencing;
  if (event.resource !== resource && !event.resource.startsWith(`${resource}:`)) return false;
  if (event.kind !== 'action') return true;
  return (
    event.failed &&
    (node === undefined || event.target.toLowerCase() === node.toLowerCase()) &&
    (action === undefined || isAction(event, action)) &&
    (intervalMs === undefined || event.interval === intervalMs) &&
    (time === undefined || isAt(event, time))
  );
}

function shortened(event: FailureRecord, maxLines: number | undefined): FailureRecord {
  if (maxLines === undefined || event.kind !== 'action' || event.output === undefined) return event;
  const lines = event.output.split('\n').filter((line) => line.trim() !== '');
  return { ...event, output: lines.slice(-maxLines).join('\n') };
}

const isOfKind = (event: EventRecord, kind: FailureRecord['kind']): event is FailureRecord => event.kind === kind;

/** Collects the result of a search from events that come newest first. */
export class FailureCollector {
  readonly found: FailureRecord[] = [];
  private open: { readonly selector: FailureSelector; missing: number }[];

  constructor(
    private readonly search: FailureSearch,
    private charactersLeft = Infinity,
  ) {
    this.open = search.selectors.map((selector) => ({ selector, missing: search.count }));
  }

  get isDone(): boolean {
    return this.open.length === 0 || this.charactersLeft <= 0;
  }

  add(event: EventRecord): void {
    if (this.isDone || !isOfKind(event, this.search.of)) return;
    const matches = this.open.filter(({ selector }) => isSelected(event, selector));
    if (matches.length === 0) return;
    for (const match of matches) match.missing--;
    this.open = this.open.filter(({ missing }) => missing > 0);
    const kept = shortened(event, this.search.maxLines);
    this.charactersLeft -= JSON.stringify(kept).length;
    this.found.push(kept);
  }
}

/**
 * @param events oldest first
 * @returns newest first
 */
export function selectFailures(events: readonly EventRecord[], search: FailureSearch): FailureRecord[] {
  const collector = new FailureCollector(search);
  for (const event of [...events].reverse()) collector.add(event);
  return collector.found;
}
