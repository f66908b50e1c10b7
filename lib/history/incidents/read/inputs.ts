/** The scheduler inputs in a report. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CibError } from '../../../../cib/result/error.js';
import { upgradeConfigured } from '../../../../cib/upgrade/configured.js';
import { parseDocument } from '../../../../cib/xml/parse.js';
import { readText } from '../../../os/fs/text.js';
import { schedule } from '../../../scheduler/schedule.js';
import type { Input } from '../../../simulation/causes/difference.js';
import type { Report } from '../../timeline/report.js';
import type { Fact, SavedInputs, Transition } from '../evidence.js';
import { LruCache } from '../lru-cache.js';

const MAX_CACHED_INPUTS = 16;
/** How many unlogged inputs of each node are searched for the last one before the logs. */
const MAX_UNLOGGED = 30;

/** Returns undefined if the file is missing or unreadable. The analysis then reports the gap. */
export async function readCib(file: string | undefined, now: number): Promise<Input | undefined> {
  if (file === undefined || !existsSync(file)) return undefined;
  try {
    const text = await readText(file);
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

function compareVersions(...inputs: readonly [Input, Input]): number {
  const [a = [], b = []] = inputs.map(({ cib }) =>
    ['admin_epoch', 'epoch', 'num_updates'].map((name) => Number(cib.get(name))),
  );
  return a.reduce((order, number, index) => order || number - (b[index] ?? 0), 0);
}

export class ReportInputs implements SavedInputs {
  private readonly cache = new LruCache<Transition, Promise<Input | undefined>>(MAX_CACHED_INPUTS);
  private earlier: Promise<Input | undefined> | undefined;

  /** @param begin the time at which the logs begin */
  constructor(
    private readonly report: Report,
    private readonly transitions: readonly Transition[],
    private readonly begin: number,
  ) {}

  of(transition: Transition): Promise<Input | undefined> {
    return this.cache.get(transition, () => {
      const file = join(this.directoryOf(transition.node), basename(transition.input));
      return readCib(this.isOverwritten(transition) ? undefined : file, transition.at);
    });
  }

  beforeLogs(): Promise<Input | undefined> {
    this.earlier ??= this.findEarlier();
    return this.earlier;
  }

  /** The input that shows best what was running when the logs begin. */
  async initial(facts: readonly Fact[]): Promise<Input | undefined> {
    // After a restart of all nodes, the first input has no history.
    if (facts.find(({ kind }) => kind === 'started' || kind === 'transition')?.kind === 'started') {
      const earlier = await this.beforeLogs();
      if (earlier && schedule(earlier.cib, earlier).changes.length === 0) return earlier;
    }
    for (const transition of this.transitions) {
      const input = await this.of(transition);
      if (input) return input;
    }
    return undefined;
  }

  private directoryOf(node: string): string {
    return join(this.report.directory, basename(node), 'pengine');
  }

  private async findEarlier(): Promise<Input | undefined> {
    const first = this.transitions[0] && (await this.of(this.transitions[0]));
    if (!first) return undefined;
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

  /** A series of inputs wraps around. Consecutive transitions share a file only if their inputs are equal. */
  private isOverwritten(transition: Transition): boolean {
    const later = this.transitions.filter(({ node, at }) => node === transition.node && at > transition.at);
    const next = later.findIndex(({ input }) => input !== transition.input);
    return next >= 0 && later.slice(next).some(({ input }) => input === transition.input);
  }
}
