/** The scheduler inputs in a report. */

import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CibError } from '../../../../cib/result/error.js';
import { upgradeConfigured } from '../../../../cib/upgrade/configured.js';
import { parseDocument } from '../../../../cib/xml/parse.js';
import { readText } from '../../../os/fs/text.js';
import { schedule } from '../../../scheduler/schedule.js';
import type { Input } from '../../../simulation/causes/difference.js';
import type { FetchInputs, Span } from '../../report/request.js';
import type { Report } from '../../timeline/report.js';
import { type Fact, ofKind, type SavedInputs, type Transition } from '../evidence.js';
import { LruCache } from '../lru-cache.js';

const MAX_CACHED_INPUTS = 16;
/** How many unlogged inputs of each node are searched for the last one before the logs. */
const MAX_UNLOGGED = 30;
/** The first fetch takes the inputs within this time of a transition, and each later one four times as many. */
const FIRST_MARGIN_MS = 2000;
/** A slow disk can save an input this long after its transition has begun. */
const SAVING_MS = 10_000;

/** Returns undefined if the file is missing or unreadable. The analysis then reports the gap. */
export const readCib = async (file: string | undefined, now: number): Promise<Input | undefined> =>
  file === undefined || !existsSync(file) ? undefined : parseInput(readText(file), now);

/** Returns undefined if the text cannot be read, or is no CIB. */
export async function parseInput(reading: Promise<string>, now: number): Promise<Input | undefined> {
  try {
    const text = await reading;
    const { root: cib } = await upgradeConfigured(parseDocument(text));
    if (!cib.child('configuration')) return undefined;
    // `execution-date` is in whole seconds. Use the log's milliseconds to order the input within that second.
    const saved = 1000 * Number(cib.get('execution-date')) || now;
    return { cib, now: Math.min(Math.max(now, saved), saved + 999), sanitized: text.includes('value="****') };
  } catch (error) {
    if (error instanceof CibError) return undefined;
    throw error;
  }
}

/** Caches the inputs of the logged transitions, and reads none whose file a later one has overwritten. */
export function loggedInputs(transitions: readonly Transition[], read: SavedInputs['of']): SavedInputs['of'] {
  const cache = new LruCache<Transition, Promise<Input | undefined>>(MAX_CACHED_INPUTS);
  // A series of inputs wraps around. Consecutive transitions share a file only if their inputs are equal.
  const isOverwritten = (transition: Transition): boolean => {
    const later = transitions.filter(({ node, at }) => node === transition.node && at > transition.at);
    const next = later.findIndex(({ input }) => input !== transition.input);
    return next >= 0 && later.slice(next).some(({ input }) => input === transition.input);
  };
  return (transition) => cache.get(transition, async () => (isOverwritten(transition) ? undefined : read(transition)));
}

/** The input that shows best what was running when the logs begin. */
export async function initialInput(inputs: SavedInputs, facts: readonly Fact[]): Promise<Input | undefined> {
  // After a restart of all nodes, the first input has no history.
  if (facts.find(({ kind }) => kind === 'started' || kind === 'transition')?.kind === 'started') {
    const earlier = await inputs.beforeLogs();
    if (earlier && schedule(earlier.cib, earlier).changes.length === 0) return earlier;
  }
  for (const transition of ofKind(facts, 'transition')) {
    const input = await inputs.of(transition);
    if (input) return input;
  }
  return undefined;
}

function compareVersions(...inputs: readonly [Input, Input]): number {
  const [a = [], b = []] = inputs.map(({ cib }) =>
    ['admin_epoch', 'epoch', 'num_updates'].map((name) => Number(cib.get(name))),
  );
  return a.reduce((order, number, index) => order || number - (b[index] ?? 0), 0);
}

export class ReportInputs implements SavedInputs {
  readonly of: SavedInputs['of'];
  private earlier: Promise<Input | undefined> | undefined;
  private readonly fetched: (Span & { readonly node: string })[] = [];

  /** @param begin the time at which the logs begin */
  constructor(
    private readonly report: Report,
    private readonly transitions: readonly Transition[],
    private readonly begin: number,
    private readonly fetch?: FetchInputs,
  ) {
    this.of = loggedInputs(transitions, async (transition) => {
      const file = join(this.directoryOf(transition.node), basename(transition.input));
      if (!existsSync(file)) await this.fetchAround(transition);
      return readCib(file, transition.at);
    });
  }

  private async fetchAround({ node, time }: Transition): Promise<void> {
    const at = Date.parse(time);
    const { fetched } = this;
    if (fetched.some((span) => span.node === node && span.from <= at && at + SAVING_MS <= span.to)) return;
    const margin = FIRST_MARGIN_MS * 4 ** fetched.length;
    const span = { from: at - margin, to: at + SAVING_MS + margin };
    fetched.push({ node, ...span });
    await this.fetch?.(node, span);
  }

  beforeLogs(): Promise<Input | undefined> {
    this.earlier ??= this.findEarlier();
    return this.earlier;
  }

  private directoryOf(node: string): string {
    return join(this.report.directory, basename(node), 'pengine');
  }

  private async findEarlier(): Promise<Input | undefined> {
    const [transition] = this.transitions;
    const first = transition && (await this.of(transition));
    if (!first) return undefined;
    await Promise.all(this.report.nodes.map((node) => this.fetch?.(node, { from: this.begin, to: transition.at })));
    let latest: Input | undefined;
    for (const node of this.report.nodes.filter((each) => existsSync(this.directoryOf(each)))) {
      const logged = new Set(this.transitions.flatMap((each) => (each.node === node ? basename(each.input) : [])));
      const names = readdirSync(this.directoryOf(node)).filter(
        (name) => /\.(?:bz2|xml)$/.test(name) && !logged.has(name),
      );
      for (const name of names.sort((a, b) => a.localeCompare(b, 'en', { numeric: true })).slice(-MAX_UNLOGGED)) {
        const input = await readCib(join(this.directoryOf(node), name), this.begin);
        if (input && compareVersions(input, first) < 0 && (!latest || compareVersions(input, latest) > 0))
          latest = input;
      }
    }
    return latest;
  }
}
