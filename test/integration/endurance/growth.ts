import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Test } from 'tap';
import type { LiveHeap } from './live-heap.js';

/** The same for a run of any length. They allow for the state of a cluster, which differs between two moments. */
const MAX_OBJECTS = 100;
const MAX_BYTES = 512 * 1024;

/** Run the workloads in a process of their own, whose heap holds no test runner. */
export async function checkGrowth(t: Test, length: 'quick' | 'year'): Promise<void> {
  const script = fileURLToPath(new URL('measure.js', import.meta.url));
  // V8 would otherwise free the bytecode of idle functions with its strings, which could hide growth.
  const { stdout } = await promisify(execFile)(process.execPath, ['--no-flush-bytecode', script, length]);
  const [before, after] = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line)) as [LiveHeap, LiveHeap];
  const added = Object.entries(after.counts).map(
    ([kind, count]) => [kind, count - (before.counts[kind] ?? 0)] as const,
  );
  const bytes = after.bytes - before.bytes;
  t.comment(JSON.stringify(added.filter(([, count]) => count > 0)));
  t.comment(`The live heap has grown by ${bytes} bytes`);
  t.same(
    added.filter(([, count]) => count > MAX_OBJECTS),
    [],
    'no kind of object accumulates',
  );
  t.ok(bytes <= MAX_BYTES, `the live heap has grown by ${bytes} bytes`);
}
