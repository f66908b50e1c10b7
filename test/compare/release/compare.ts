/** Runs a case on both builds, and classifies the differences. */
import { alignTimes, type Identity, maskBuild, maskRandom } from './masks.js';
import { type Files, type Outcome, type Sandbox, TIMED_OUT } from './sandbox.js';

/** Shell lines that run in order, in one home directory. */
export interface Case {
  /** Names the initial files in the report. */
  readonly start: string;
  readonly files: Files;
  /** Makes it a test for drift: only the previous release runs this line, and both builds continue from its files. */
  readonly prepare?: string;
  readonly lines: readonly string[];
}

export interface Side {
  readonly sandbox: Sandbox;
  readonly identity: Identity;
}

/** The most serious kind comes first. A line is listed under the first that applies. */
export const KINDS = {
  timeout: 'Timed out',
  drift: 'Drift of an unchanged file',
  broken: 'Exit status: no longer succeeds',
  status: 'Exit status: other changes',
  cib: 'Resulting CIB',
  stdout: 'Standard output',
  stderr: 'Standard error',
};

export const TEXTS = ['cib', 'stdout', 'stderr'] as const;

export interface Difference {
  readonly kind: keyof typeof KINDS;
  readonly previous: Outcome;
  readonly current: Outcome;
}

export interface Result {
  readonly line: string;
  /** On the previous release, as is `changesCib`. */
  readonly succeeds: boolean;
  readonly changesCib: boolean;
  readonly difference: Difference | undefined;
}

function kindOf(previous: Outcome, current: Outcome, isPlan: boolean): Difference['kind'] | undefined {
  if (previous.status === TIMED_OUT || current.status === TIMED_OUT) return 'timeout';
  if (previous.status === current.status) return TEXTS.find((part) => previous[part] !== current[part]);
  if (previous.status !== '0') return 'status';
  return isPlan && current.status === '2' ? 'drift' : 'broken';
}

async function runMasked({ sandbox, identity }: Side, line: string) {
  const outcome = { ...(await sandbox.run(line)) };
  for (const part of TEXTS) outcome[part] = maskRandom(maskBuild(outcome[part], identity));
  return outcome;
}

/** A write alone changes the layout and the root's counters. */
const contentOf = (cib: string): string => cib.replace(/<cib [^>]*>|\s/g, '');

export async function compareCase({ files, prepare, lines }: Case, older: Side, newer: Side): Promise<Result[]> {
  const startMs = Date.now();
  older.sandbox.reset(files);
  if (prepare === undefined) newer.sandbox.reset(files);
  else {
    await older.sandbox.run(prepare);
    newer.sandbox.copyFrom(older.sandbox);
  }
  const results: Result[] = [];
  for (const line of lines) {
    const before = contentOf(older.sandbox.readCib());
    const [previous, current] = await Promise.all([runMasked(older, line), runMasked(newer, line)]);
    for (const part of TEXTS) current[part] = alignTimes(previous[part], current[part], startMs, Date.now());
    const kind = kindOf(previous, current, prepare !== undefined);
    results.push({
      line,
      succeeds: previous.status === '0',
      changesCib: contentOf(older.sandbox.readCib()) !== before,
      difference: kind && { kind, previous, current },
    });
    // Otherwise every later line would repeat this difference.
    if (previous.cib !== current.cib) newer.sandbox.copyFrom(older.sandbox);
  }
  return results;
}
