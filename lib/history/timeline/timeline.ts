import type { ClusterEvent, EventRecord } from '../../os/logging/events.js';
import { clockErrors, type LoggedEvent } from './clocks.js';

/** An event of the cluster, once, however many nodes have seen it. */
export interface TimelineEntry {
  /** In whose logs it stands, the first of them first. */
  readonly nodes: readonly string[];
  /** Milliseconds since 1970, by the clock of the first node. */
  readonly at: number;
  readonly event: EventRecord;
}

export interface Timeline {
  readonly entries: readonly TimelineEntry[];
  /** How far clocks are ahead of the others', in milliseconds; those that are right are left out. */
  readonly clocks: ReadonlyMap<string, number>;
}

/** Events that every node sees alike, or tells again and again. */
const SHARED: ReadonlySet<ClusterEvent['kind']> = new Set(['member', 'lost', 'left', 'quorum', 'fenced', 'problem']);
/** Milliseconds within which they are the same. */
const TOGETHER = 10_000;
/** Of what happens at the same time, causes come first. */
const ORDER: readonly ClusterEvent['kind'][] = [
  ...(['started', 'stopping', 'daemon', 'lost', 'left', 'member', 'quorum', 'coordinator', 'configuration'] as const),
  ...(['transition', 'fencing', 'fenced', 'refusal', 'ignored', 'action', 'problem', 'attribute'] as const),
  ...(['transition-end', 'stopped'] as const),
];

/** The events of all nodes in one order: by time, with the errors of clocks made up for. */
export function timelineOf(logs: ReadonlyMap<string, readonly EventRecord[]>): Timeline {
  const events = [...logs].flatMap(([node, records]) =>
    records.map((event): LoggedEvent => ({ node, at: Date.parse(event.time), event })),
  );
  const errors = clockErrors(events);
  const timeOf = ({ node, at }: LoggedEvent) => at - (errors.get(node) ?? 0);
  const rank = ({ event }: LoggedEvent) => ORDER.indexOf(event.kind);
  const ordered = events.sort((a, b) => timeOf(a) - timeOf(b) || rank(a) - rank(b));
  const entries: (TimelineEntry & { nodes: string[] })[] = [];
  const state = new Map<string, boolean>();
  const shared = new Map<string, { entry: (typeof entries)[number]; since: number }>();
  for (const logged of ordered) {
    const { node, at, event } = logged;
    const key = SHARED.has(event.kind) ? sameness(event) : undefined;
    const known = key === undefined ? undefined : shared.get(key);
    const isRepeated = event.kind === 'problem' || !known?.entry.nodes.includes(node);
    if (known && isRepeated && timeOf(logged) - known.since <= TOGETHER) {
      if (!known.entry.nodes.includes(node)) known.entry.nodes.push(node);
      continue;
    }
    if (!changes(state, event)) continue;
    const entry = { nodes: [node], at, event };
    entries.push(entry);
    if (key !== undefined) shared.set(key, { entry, since: timeOf(logged) });
  }
  return { entries, clocks: new Map([...errors].filter(([, error]) => error !== 0)) };
}

/** Who starts finds the others there, and quorum, which is no news to anybody else. */
function changes(state: Map<string, boolean>, event: EventRecord): boolean {
  if (!['member', 'lost', 'left', 'quorum'].includes(event.kind)) return true;
  const what = 'target' in event ? event.target : '';
  const is = event.kind === 'quorum' ? event.quorate : event.kind === 'member';
  if (state.get(what) === is) return false;
  state.set(what, is);
  return true;
}

/** Only the delegate knows how long fencing took. */
const sameness = (event: EventRecord): string =>
  JSON.stringify({ ...event, time: undefined, node: undefined, program: undefined, took: undefined });

/** Lines of a node's log; those that were cut short, by a crash or a full disk, are left out. */
export function readEvents(text: string): EventRecord[] {
  return text.split('\n').flatMap((line): EventRecord[] => {
    try {
      const record = JSON.parse(line);
      return typeof record.kind === 'string' && !Number.isNaN(Date.parse(record.time)) ? [record] : [];
    } catch {
      return [];
    }
  });
}
