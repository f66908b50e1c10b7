import type { ClusterEvent, EventRecord } from '../../os/logging/events.js';
import { clockErrors, type LoggedEvent } from './clocks.js';

/** A cluster event, deduplicated across nodes. */
export interface TimelineEntry {
  /** The nodes that logged it, earliest first. */
  readonly nodes: readonly string[];
  /** Milliseconds since 1970, by the clock of the first node. */
  readonly at: number;
  readonly event: EventRecord;
}

export interface Timeline {
  readonly entries: readonly TimelineEntry[];
  /** The nonzero clock offsets by node, in milliseconds. */
  readonly clocks: ReadonlyMap<string, number>;
}

/** Events that are logged by every node, or repeatedly. */
export const SHARED: ReadonlySet<ClusterEvent['kind']> = new Set([
  'member',
  'lost',
  'left',
  'quorum',
  'fenced',
  'problem',
]);
/** Equal events within this time are merged. */
export const MERGE_WINDOW_MS = 10_000;
/** The order of simultaneous events: causes come first. */
const ORDER: readonly ClusterEvent['kind'][] = [
  ...(['started', 'stopping', 'daemon', 'lost', 'left', 'member', 'quorum', 'coordinator', 'configuration'] as const),
  ...(['transition', 'fencing', 'fenced', 'refusal', 'ignored', 'slow', 'action', 'problem', 'attribute'] as const),
  ...(['transition-end', 'stopped'] as const),
];

/** Merges the events of all nodes by time, corrected for clock offsets. */
export function timelineOf(logs: ReadonlyMap<string, readonly EventRecord[]>): Timeline {
  const events = [...logs].flatMap(([node, records]) =>
    records.map((event): LoggedEvent => ({ node, at: Date.parse(event.time), event })),
  );
  const errors = clockErrors(events);
  const timeOf = ({ node, at }: LoggedEvent) => at - (errors.get(node) ?? 0);
  const rank = ({ event }: LoggedEvent) => ORDER.indexOf(event.kind);
  const ordered = events.sort((a, b) => timeOf(a) - timeOf(b) || rank(a) - rank(b));
  const entries: { nodes: string[]; readonly at: number; event: EventRecord }[] = [];
  const state = new Map<string, boolean>();
  const shared = new Map<string, { entry: (typeof entries)[number]; since: number }>();
  for (const logged of ordered) {
    const { node, at, event } = logged;
    const key = SHARED.has(event.kind) ? mergeKey(event) : undefined;
    const known = key === undefined ? undefined : shared.get(key);
    const isRepeated = event.kind === 'problem' || !known?.entry.nodes.includes(node);
    if (known && isRepeated && timeOf(logged) - known.since <= MERGE_WINDOW_MS) {
      if (!known.entry.nodes.includes(node)) known.entry.nodes.push(node);
      if ('device' in event && !('device' in known.entry.event)) known.entry.event = event;
      continue;
    }
    if (!updateState(state, event)) continue;
    const entry = { nodes: [node], at, event };
    entries.push(entry);
    if (key !== undefined) shared.set(key, { entry, since: timeOf(logged) });
  }
  return { entries, clocks: new Map([...errors].filter(([, error]) => error !== 0)) };
}

/** The key of quorum among the nodes' states. */
export const QUORUM = '';

/** A starting node logs the existing members and quorum, so only changes of state are kept. */
export function updateState(state: Map<string, boolean>, event: EventRecord): boolean {
  if (!['member', 'lost', 'left', 'quorum'].includes(event.kind)) return true;
  const subject = 'target' in event ? event.target : QUORUM;
  const isUp = event.kind === 'quorum' ? event.quorate : event.kind === 'member';
  if (state.get(subject) === isUp) return false;
  state.set(subject, isUp);
  return true;
}

/** Only a fencing's delegate records its times, and older builds record neither its device nor its output. */
const UNSHARED_FIELDS: ReadonlySet<string> = new Set([
  'time',
  'node',
  'program',
  'took',
  'agentTook',
  'device',
  'output',
]);

export const mergeKey = (event: EventRecord): string =>
  JSON.stringify(event, (name, value) => (UNSHARED_FIELDS.has(name) ? undefined : value));
