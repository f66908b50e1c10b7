import { CibError } from '../../../cib/result/error.js';
import { clockText } from '../../../cib/time/text.js';
import { secondOf, type TimeRange } from '../range.js';
import type { FetchInputs } from '../report/request.js';
import { type DescribedEvent, type DescribedTimeline, describeTimeline } from './describe.js';
import { EVENTS, type EventKind, expressions } from './patterns.js';
import { containerPattern, openReport, type Report } from './report.js';
import { type Scan, scan, shortName, type Transition } from './scan.js';
import { stampOf } from './time.js';

/** Input file names are reused, so the times must also match within this tolerance. */
const SAME_INPUT_SECONDS = 10;
/** The largest fraction of a second in a log timestamp. */
const WITHIN_SECOND = 0.999999;

/** A view of a report, filtered by a time range and exclusion patterns. */
export class Explorer {
  detail = 0;
  excluded: string[] = [];
  /** Seconds, as `Stamp.time`. */
  from: number | undefined;
  to: number | undefined;
  /** The name of the saved session, if any. */
  session: string | undefined;
  /** For a live report: its start and collection times in milliseconds, and its cache key. */
  live: { readonly from: number; readonly made: number; readonly of: string } | undefined;
  /** For a report that was collected without its scheduler inputs. */
  fetchInputs: FetchInputs | undefined;
  private scanned: Promise<Scan> | undefined;

  private constructor(readonly report: Report) {}

  /** @throws CibError if the source is not a report */
  static open(source: string, name?: string): Explorer {
    return new Explorer(openReport(source, name));
  }

  /** A view of the same report, in which a range replaces the limit. */
  within({ since, until }: TimeRange): Explorer {
    const view = new Explorer(this.report);
    view.detail = this.detail;
    view.excluded = this.excluded;
    view.live = this.live;
    view.fetchInputs = this.fetchInputs;
    view.scanned = this.scanned;
    view.from = since === undefined ? undefined : secondOf(since);
    view.to = until === undefined ? undefined : secondOf(until) + WITHIN_SECOND;
    return view;
  }

  /** Scans the logs, or returns the cached result. */
  scan(force = false): Promise<Scan> {
    if (force) this.scanned = undefined;
    this.scanned ??= scan(this.report, this.detail);
    return this.scanned;
  }

  async transitions(): Promise<Transition[]> {
    const { transitions } = await this.scan();
    return transitions.filter(
      ({ start, nextStart, end = nextStart }) =>
        !(this.from !== undefined && end !== undefined && end < this.from) &&
        !(this.to !== undefined && start > this.to),
    );
  }

  /** Lines of events of one kind, or of all kinds one after the other. */
  async events(kind?: EventKind, names: readonly string[] = []): Promise<string[]> {
    const { events } = await this.scan();
    const wanted = kind && names.length > 0 ? expressions(kind, names, this.detail) : undefined;
    const kinds = kind ? [kind] : [...EVENTS].sort();
    const lines = kinds.flatMap((each) =>
      (events.get(each) ?? []).map(({ log, line }) => this.report.logs[log]?.lines[line] as string),
    );
    return lines.filter(
      (line) => this.isShown(line) && (!wanted || wanted.some((pattern) => pattern.test(line))) && this.isInSpan(line),
    );
  }

  /** Expands groups, clones and bundles to their primitives. */
  private membersOf(ids: readonly string[]): readonly string[] {
    const { groups, clones, bundles } = this.report;
    return ids.flatMap((id) => {
      const bundled = bundles.get(id);
      return bundled ? [...bundled, containerPattern(id)] : (groups.get(id) ?? clones.get(id) ?? [id]);
    });
  }

  /** The event lines of resources, including the members of groups, clones and bundles. */
  resourceEvents(ids: readonly string[]): Promise<string[]> {
    const cloned = new Set([...this.report.clones.values(), ...this.report.bundles.values()].flat());
    return this.events(
      'resource',
      this.membersOf(ids).map((id) => (cloned.has(id) ? `${id}(?::[0-9]+)?` : id)),
    );
  }

  /**
   * The timeline from the event logs, with text log lines for the nodes and times that they do not cover. Undefined if
   * no node has an event log.
   * @param names of nodes or resources, or regular expressions
   */
  async timeline(
    kind?: 'node' | 'resource',
    names: readonly string[] = [],
    secrets?: RegExp,
  ): Promise<DescribedTimeline | undefined> {
    const { report, detail } = this;
    if (report.events.size === 0) return undefined;
    const lines = await (kind === 'resource' ? this.resourceEvents(names) : this.events(kind, names));
    const timeline = describeTimeline(report.events, lines, {
      kind,
      names: kind === 'resource' ? this.membersOf(names) : names,
      isDetailed: detail > 0,
      collected: report.collected,
      from: this.from,
      to: this.to,
      secrets,
      configuration: report.configuration,
    });
    return { ...timeline, events: timeline.events.filter(({ text }) => this.isShown(text)) };
  }

  /** The timeline of one transition; undefined if the DC's event log lacks it. */
  async transitionTimeline(
    { node, file, start }: Transition,
    secrets?: RegExp,
  ): Promise<readonly DescribedEvent[] | undefined> {
    const events = (await this.timeline(undefined, [], secrets))?.events ?? [];
    const isStart = ({ nodes, kind, time, event }: DescribedEvent) =>
      kind === 'transition' &&
      nodes[0] === node &&
      event?.['input'] === file &&
      Math.abs(Date.parse(time) / 1000 - start) < SAME_INPUT_SECONDS;
    const begin = events.findIndex(isStart);
    if (begin < 0) return undefined;
    const end = events.findIndex(
      ({ kind, nodes }, at) => at > begin && nodes[0] === node && kind.startsWith('transition'),
    );
    const limit = end < 0 ? events.length : events[end]?.kind === 'transition' ? end : end + 1;
    // A slow action outlasts its transition.
    const isOwn = ({ kind, event }: DescribedEvent): boolean =>
      kind === 'action' &&
      event?.['interval'] === 0 &&
      ['transition', 'coordinator'].every((field) => event[field] === events[begin]?.event?.[field]);
    return [...events.slice(begin, limit), ...events.slice(limit).filter(isOwn)];
  }

  /** All lines of all nodes, or of some, in the order of time. */
  log(nodes: readonly string[] = []): string[] {
    const logs = this.report.logs.filter(({ node }) => nodes.length === 0 || nodes.includes(node));
    const queues = logs.map(({ lines }) => ({ lines, times: this.timesOf(lines), at: 0 }));
    const merged: string[] = [];
    for (;;) {
      const open = queues.filter(({ lines, at }) => at < lines.length);
      const [first, ...others] = open;
      if (!first) return merged;
      const time = (queue: typeof first) => queue.times[queue.at] as number;
      const earliest = others.reduce((best, queue) => (time(queue) < time(best) ? queue : best), first);
      if (this.to !== undefined && time(earliest) > this.to) return merged;
      const line = earliest.lines[earliest.at] as string;
      if (!(this.from !== undefined && time(earliest) < this.from) && this.isShown(line)) merged.push(line);
      earliest.at++;
    }
  }

  /** A line without a timestamp inherits that of the previous line. */
  private timesOf(lines: readonly string[]): number[] {
    let last = 0;
    return lines.map((line) => {
      last = stampOf(line, this.report.collected)?.time ?? last;
      return last;
    });
  }

  /** Time of the first or last line of the logs, or the limit that was set. */
  limit(which: 'from' | 'to'): number | undefined {
    const set = this[which];
    if (set !== undefined) return set;
    const times = this.report.logs.flatMap(({ lines }) => {
      const line = which === 'from' ? lines[0] : lines.at(-1);
      return stampOf(line ?? '', this.report.collected)?.time ?? [];
    });
    if (times.length === 0) return undefined;
    return which === 'from' ? Math.min(...times) : Math.max(...times);
  }

  /** Runs a query with the time range limited to a transition. */
  async during<T>({ start, end }: Transition, query: () => T | Promise<T>): Promise<T> {
    const { from, to } = this;
    // `start` and `end` are whole seconds. For a saved report, crmsh omits the transition's last second unless the
    // transition also began in that second.
    const isWhole = end !== undefined && (this.live !== undefined || end === start);
    this.from = start;
    this.to = isWhole ? end + WITHIN_SECOND : end;
    try {
      return await query();
    } finally {
      this.from = from;
      this.to = to;
    }
  }

  /**
   * Finds a transition by input number, offset from the latest (0, -1 …), path substring, or node and name
   * (`alpha:pe-input-7`).
   * @throws CibError `ENXIO` unless exactly one matches
   */
  async find(word = '0'): Promise<Transition> {
    const all = await this.transitions();
    if (word.includes('pe-')) {
      const exact = all.filter((each) => [shortName(each.file), fullName(each)].includes(word));
      return onlyMatch(exact.length > 0 ? exact : all.filter(({ path }) => path.includes(word)), `${word}: path`);
    }
    const number = Number(word);
    if (!Number.isInteger(number)) throw new CibError('ENXIO', `transition ${word} not found`);
    if (number > 0) {
      return onlyMatch(
        all.filter(({ file }) => numberOf(file) === number),
        `PE file ${word}`,
      );
    }
    const found = all.at(number - 1);
    if (found) return found;
    const missing = `PE input file for index ${word} not found`;
    throw new CibError('ENXIO', all.length === 0 ? 'no transitions found in the source' : missing);
  }

  private isShown(line: string): boolean {
    return !this.excluded.some((pattern) => new RegExp(pattern).test(line));
  }

  private isInSpan(line: string): boolean {
    const time = stampOf(line, this.report.collected)?.time;
    if (time === undefined) return true;
    return !(this.from !== undefined && time < this.from) && !(this.to !== undefined && time > this.to);
  }
}

/** An ambiguity error lists this many of the latest matches. */
const MAX_LISTED_MATCHES = 5;

function onlyMatch(found: readonly Transition[], what: string): Transition {
  const [first, ...others] = found;
  if (!first) throw new CibError('ENXIO', `${what} not found`);
  if (others.length === 0) return first;
  const named = found.slice(-MAX_LISTED_MATCHES).map((each) => `${fullName(each)} (${clockText(each.start)})`);
  const omitted = found.length > named.length ? '… ' : '';
  throw new CibError('ENXIO', `${what} ambiguous: specify one of ${omitted}${named.join(', ')}`);
}

/** Each DC numbers its inputs independently. */
const fullName = ({ node, file }: Transition): string => `${node}:${shortName(file)}`;

/** Number in the name of a saved input. */
export const numberOf = (file: string): number => Number(/-(\d+)$/.exec(shortName(file))?.[1] ?? -1);
