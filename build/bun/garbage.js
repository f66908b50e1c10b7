/** `lib/os/garbage.ts` for Bun, whose heap triples before it collects the objects that have survived once. */
import { heapSize } from 'bun:jsc';

const MIN_HEAP_BYTES = 100 * 1024 * 1024;

export function releaseGarbage() {
  if (heapSize() > MIN_HEAP_BYTES) Bun.gc(true);
}
