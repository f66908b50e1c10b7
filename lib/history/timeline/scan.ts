import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { readText } from '../../os/fs/text.js';
import { withoutDomain } from '../../os/net/host-name.js';
import { EVENTS, type EventKind, expressions } from './patterns.js';
import { containerPattern, type Report } from './report.js';
import { stampOf } from './time.js';

/** A logged transition and its outcome. */
export interface Transition {
  readonly node: string;
  /** Seconds, as `Stamp.time`. */
  readonly start: number;
  end: number | undefined;
  /** The start of the next one, by which it is over even if no log has its end. */
  nextStart?: number | undefined;
  /** Name of its saved input: `pe-input-19.bz2`. */
  readonly file: string;
  readonly path: string;
  /** Action counts by outcome. */
  actions: ReadonlyMap<string, number> | undefined;
  readonly tags: Set<string>;
}

/** The position of a significant log line. */
export interface Event {
  readonly log: number;
  readonly line: number;
  /** Whole seconds. */
  readonly time: number;
  /** The byte offset in its file. */
  readonly offset: number;
}

export interface Scan {
  readonly transitions: readonly Transition[];
  readonly events: ReadonlyMap<EventKind, readonly Event[]>;
  /** The number of logged inputs that the report lacks. */
  readonly missing: number;
}

/** When a transition ran, with fractions of a second. */
interface Period {
  readonly from: number;
  readonly to?: number;
}

const START =
  /pacemaker-controld.*Processing graph \d+.*derived from (.*\/pe-[^-]+-\d+\.bz2)|pacemaker-schedulerd.*[Tt]ransition \d+.*?([^ ]*\/pe-[^-]+-\d+\.bz2)/;
const END = /pacemaker-controld.*Transition \d+.*Source=(.*\/pe-[^-]+-\d+\.bz2).:.*(?:Stopped|Complete|Terminated)/;

export const shortName = (file: string): string => basename(file).replace('.bz2', '');

/** Find the transitions and the events in the logs of a report. */
export async function scan(report: Report, detail: number): Promise<Scan> {
  const search = searchFor(report, detail);
  const events = new Map<EventKind, Event[]>(EVENTS.map((kind) => [kind, []]));
  const transitions = new Map<string, Transition>();
  const periods = new Map<Transition, Period>();
  const elsewhere: { readonly time: number; readonly tag: string }[] = [];
  const timeOf = (text: string): number => stampOf(text, report.collected)?.time ?? Number.NaN;
  for (const [log, { node, lines }] of report.logs.entries()) {
    let next = 0;
    let current: Transition | undefined;
    for (const [line, text] of lines.entries()) {
      const offset = next;
      next += Buffer.byteLength(text) + 1;
      const begun = START.exec(text);
      if (begun) {
        current = begin(report, transitions, (begun[1] ?? begun[2]) as string, text, node) ?? current;
        if (current && !periods.has(current)) periods.set(current, { from: timeOf(text) });
        continue;
      }
      const ended = current ? END.exec(text) : null;
      if (ended) finish(report, transitions, ended[1] as string, text);
      if (ended && current) periods.set(current, { from: periods.get(current)?.from ?? 0, to: timeOf(text) });
      for (const [kind, patterns] of search) {
        for (const pattern of patterns) {
          const match = pattern.exec(text);
          const stamp = match ? stampOf(text, report.collected) : undefined;
          if (!match || !stamp) continue;
          events.get(kind)?.push({ log, line, time: Math.floor(stamp.time), offset });
          for (const tag of match.slice(1).flatMap((each) => each?.toLowerCase() || [])) {
            if (current) current.tags.add(tag);
            else if (kind === 'resource') elsewhere.push({ time: stamp.time, tag });
          }
        }
      }
      if (ended) current = undefined;
    }
  }
  // Only the DC logs a transition, but every node logs its own actions.
  const latestFirst = [...periods].sort(([, a], [, b]) => b.from - a.from);
  for (const { time, tag } of elsewhere) {
    const [transition, period] = latestFirst.find(([, { from }]) => from <= time) ?? [];
    if (time <= (period?.to ?? time)) transition?.tags.add(tag);
  }
  // Like crmsh, order the events of one second by file offset.
  for (const list of events.values()) list.sort((a, b) => a.time - b.time || a.offset - b.offset);
  const all = [...transitions.values()].sort((a, b) => a.start - b.start);
  for (const [at, transition] of all.entries()) transition.nextStart = all[at + 1]?.start;
  const missing = all.filter(({ path }) => !existsSync(path)).length;
  return { transitions: await withoutIdle(all), events, missing };
}

function searchFor({ nodes, primitives, bundles }: Report, detail: number): [EventKind, RegExp[]][] {
  const names: Readonly<Record<EventKind, readonly string[]>> = {
    node: nodes,
    resource: [...primitives, ...[...bundles.keys()].map(containerPattern)],
    quorum: [],
    events: [],
  };
  return EVENTS.map((kind) => [kind, expressions(kind, names[kind], detail)]);
}

const isSameHost = (a: string, b: string): boolean => withoutDomain(a) === withoutDomain(b);

function begin(
  { directory, collected, nodes }: Report,
  known: Map<string, Transition>,
  source: string,
  line: string,
  logNode: string,
): Transition | undefined {
  const { time, node } = stampOf(line, collected) ?? {};
  if (time === undefined || node === undefined) return undefined;
  const file = basename(source);
  const key = `${node}:${shortName(file)}`;
  let transition = known.get(key);
  if (!transition) {
    // Syslog has the short host name, while the node name may be fully qualified.
    const owner = nodes.includes(node) || !isSameHost(logNode, node) ? node : logNode;
    const path = join(directory, owner, 'pengine', file);
    transition = { node, start: Math.floor(time), end: undefined, file, path, actions: undefined, tags: new Set() };
    known.set(key, transition);
  }
  return transition;
}

function finish({ collected }: Report, known: Map<string, Transition>, source: string, line: string): void {
  const { time, node } = stampOf(line, collected) ?? {};
  const transition = known.get(`${node}:${shortName(source)}`);
  if (!transition || time === undefined) return;
  transition.end = Math.floor(time);
  const counts = [...line.matchAll(/([A-Z][a-z]+)=(\d+)/g)].map(
    ([, name, count]) => [name as string, Number(count)] as const,
  );
  transition.actions = new Map(counts.filter(([, count]) => count !== 0));
}

export const actionCount = ({ actions }: Transition): number =>
  actions ? [...actions.values()].reduce((sum, count) => sum + count, 0) : -1;

/** Drops the transitions that have no actions and no configuration change. */
async function withoutIdle(all: readonly Transition[]): Promise<Transition[]> {
  const kept: Transition[] = [];
  for (const [at, transition] of all.entries()) {
    const before = all[at - 1];
    if (!before || actionCount(transition) !== 0) {
      kept.push(transition);
      continue;
    }
    const old = await attributesOf(before.path);
    const now = await attributesOf(transition.path);
    const same = !old || !now || ['epoch', 'admin_epoch'].every((name) => old.get(name) === now.get(name));
    if (!same) kept.push(transition);
  }
  return kept;
}

const heads = new Map<string, Promise<ReadonlyMap<string, string> | undefined>>();

/** Attributes of the `cib` element of a saved input; undefined if it is not there. */
export function attributesOf(path: string): Promise<ReadonlyMap<string, string> | undefined> {
  let head = heads.get(path);
  if (!head) heads.set(path, (head = readHead(path)));
  return head;
}

async function readHead(path: string): Promise<ReadonlyMap<string, string> | undefined> {
  if (!existsSync(path)) return undefined;
  const tag = /<cib\b[^>]*>/.exec(await readText(path))?.[0] ?? '';
  return new Map([...tag.matchAll(/([\w-]+)="([^"]*)"/g)].map(([, name, value]) => [name as string, value as string]));
}
