import { maskedValue } from '../../../cib/options/secrets.js';
import type { ClusterEvent, EventRecord } from '../../os/logging/events.js';
import { lineTime } from '../report/logs.js';
import { namePattern } from './patterns.js';
import { clockText, dateText, stampOf } from './time.js';
import { timelineOf } from './timeline.js';
import { eventText, isNoteworthy, subjectsOf } from './words.js';

/** An event, in words and as data. */
export interface ToldEvent {
  /** ISO 8601, by the clock of the first node. */
  readonly time: string;
  readonly nodes: readonly string[];
  readonly text: string;
  /** A line of a log that people read is `log`. */
  readonly kind: ClusterEvent['kind'] | 'log';
  /** The data that the event came with. */
  readonly event?: Readonly<Record<string, unknown>>;
}

export interface Story {
  readonly events: readonly ToldEvent[];
  /** How far the clocks of nodes are ahead of the others', in milliseconds, where that shows. */
  readonly clocks: ReadonlyMap<string, number>;
}

/** As a line of a log. */
export function storyLine({ time, nodes, text, kind }: ToldEvent): string {
  if (kind === 'log') return text;
  const seconds = Date.parse(time) / 1000;
  return `${dateText(seconds)} ${clockText(seconds)}${time.slice(19, 23)} ${nodes.join(',')}: ${text}`;
}

interface Choice {
  readonly kind?: 'node' | 'resource' | undefined;
  readonly names: readonly string[];
  readonly isDetailed: boolean;
  /** Of lines whose stamps have none. */
  readonly year: number;
  /** Seconds since 1970. */
  readonly from: number | undefined;
  readonly to: number | undefined;
  /** The names of secrets; undefined turns masking off. */
  readonly secrets?: RegExp | undefined;
}

/** An agent's exit reason and output may quote a secret. */
function maskedEvent<Event extends ClusterEvent>(event: Event, secrets: RegExp | undefined): Event {
  const texts = Object.entries(event).flatMap(([key, value]) =>
    ['reason', 'output', 'comment'].includes(key) && typeof value === 'string'
      ? [[key, maskedValue('', value, secrets)]]
      : [],
  );
  return { ...event, ...Object.fromEntries(texts) };
}

/** @param lines of logs for people, which tell of the time before a node had another */
export function tellStory(
  logs: ReadonlyMap<string, readonly EventRecord[]>,
  lines: readonly string[],
  { kind, names, isDetailed, year, secrets, from = 0, to = Number.POSITIVE_INFINITY }: Choice,
): Story {
  const { entries, clocks } = timelineOf(logs);
  const patterns = names.map(namePattern);
  const isMeant = (event: ClusterEvent, node: string): boolean => {
    const subject = kind && subjectsOf(event, node)[kind];
    return !kind || (subject !== undefined && (names.length === 0 || patterns.some((one) => one.test(subject))));
  };
  const chosen = entries.filter(({ nodes: [node = ''], at, event }) => {
    const second = Math.floor(at / 1000);
    return second >= Math.floor(from) && second <= to && (isDetailed || isNoteworthy(event)) && isMeant(event, node);
  });
  const told = chosen.map(({ nodes, event: unmasked }): ToldEvent => {
    const event = maskedEvent(unmasked, secrets);
    const { time, node: _, program, kind: what, ...data } = event;
    return { time, nodes, text: eventText(event), kind: what, event: { program, ...data } };
  });
  const older = olderLines(logs, lines, year);
  return { events: older.length === 0 ? told : merge(older, told), clocks };
}

/** Lines of nodes that had no log of events then. */
function olderLines(
  logs: ReadonlyMap<string, readonly EventRecord[]>,
  lines: readonly string[],
  year: number,
): ToldEvent[] {
  const begins = new Map([...logs].map(([node, [first]]) => [node, first ? Date.parse(first.time) : undefined]));
  const end = new Date(year, 11, 31);
  const older = lines.flatMap((text): ToldEvent[] => {
    const [at, node = ''] = [lineTime(text, end), stampOf(text, year)?.node];
    const begin = begins.get(node);
    if (at === undefined || (begin !== undefined && at >= begin)) return [];
    return [{ time: new Date(at).toISOString(), nodes: [node], text, kind: 'log' }];
  });
  return older.sort((a, b) => compare(a.time, b.time));
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** Each keeps its order. */
function merge(one: readonly ToldEvent[], other: readonly ToldEvent[]): ToldEvent[] {
  const merged: ToldEvent[] = [];
  let next = 0;
  for (const event of other) {
    for (let first = one[next]; first && first.time < event.time; first = one[next]) {
      merged.push(first);
      next++;
    }
    merged.push(event);
  }
  return [...merged, ...one.slice(next)];
}
