import { setTimeout } from 'node:timers/promises';
import { loadLibc } from './ffi/libc.js';

const CHECK_INTERVAL_MS = 500;

/** Resolves when a descriptor's reader has gone, or on abort. A write would show that too, but none may come for hours. */
export async function untilClosed(fd: number, signal: AbortSignal): Promise<void> {
  const { poll } = await loadLibc();
  // A `struct pollfd` that asks for no events is ready only after an error or a hangup.
  const polled = new Int32Array([fd, 0]);
  while (!signal.aborted && poll(polled, 1, 0) <= 0)
    await setTimeout(CHECK_INTERVAL_MS, undefined, { signal }).catch(() => {});
}
