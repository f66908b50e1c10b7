/** Tables of command lines, each with the effect that a user expects of it. The rows of a table run in order. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Test } from 'tap';
import { runCommandLine } from '../../harness/command-line.js';
import type { Ran, World } from '../../harness/invoke.js';

/**
 * A line that prepares later ones, a line and its output, or a line, a query and the query's output. A line must
 * succeed, or fail if it starts with `! `. Patterns match standard output followed by standard error.
 */
export type Exercise =
  string | readonly [line: string, prints: RegExp] | readonly [line: string, query: string, prints: RegExp];

export type Exercises = Readonly<Record<string, readonly Exercise[]>>;

/** Tables that need no cluster. Each starts from these files in `$HOME`, where the CIB is `cib.xml`. */
export interface FileExercises {
  readonly files: Readonly<Record<string, string>>;
  /** Runs before each table. */
  readonly setup?: readonly string[];
  readonly tables: Exercises;
}

const EFFECT_TIMEOUT_MS = 60_000;
const POLL_MS = 100;

/** Matches output that has the first pattern and not the second. */
export const butNot = (has: RegExp, lacks: RegExp): RegExp =>
  new RegExp(`^(?!.*(?:${lacks.source})).*(?:${has.source})`, 's');

const outputOf = ({ stdout, stderr }: Ran): string => stdout + stderr;

/** On a running cluster an effect may follow later, so the query is repeated. */
async function observe(query: string, expected: RegExp, world: World): Promise<string> {
  const deadline = performance.now() + (world.isLive ? EFFECT_TIMEOUT_MS : 0);
  for (;;) {
    const output = outputOf(await runCommandLine(query, world));
    if (expected.test(output) || performance.now() >= deadline) return output;
    await pause(POLL_MS);
  }
}

export async function runExercises(t: Test, exercises: readonly Exercise[], world: World): Promise<void> {
  for (const exercise of exercises) {
    const line = typeof exercise === 'string' ? exercise : exercise[0];
    const ran = await runCommandLine(line.replace(/^! /, ''), world);
    t.ok((ran.code !== 0) === line.startsWith('! '), `${line}: exit status ${ran.code}`, { output: outputOf(ran) });
    if (typeof exercise === 'string') continue;
    const expected = exercise.length === 2 ? exercise[1] : exercise[2];
    const output = exercise.length === 2 ? outputOf(ran) : await observe(exercise[1], expected, world);
    t.ok(expected.test(output), line, { output, expected: String(expected) });
  }
}
