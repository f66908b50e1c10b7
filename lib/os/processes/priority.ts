import { readFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { loadLibc } from '../ffi/libc.js';

/** From sched(7): round-robin real-time scheduling, which children do not inherit. */
const SCHED_RR = 2;
const SCHED_RESET_ON_FORK = 0x4000_0000;
/** The lowest real-time priority, so that the kernel's network threads run first. */
const PRIORITY = 1;

/**
 * Switches to real-time scheduling, or else to the highest normal priority, so that a busy node is not declared lost.
 * Both need root.
 * @returns whether real-time scheduling is in effect
 */
export async function raisePriority(realTime: boolean): Promise<boolean> {
  if (realTime) {
    const libc = await loadLibc();
    if (libc.sched_setscheduler(0, SCHED_RR | SCHED_RESET_ON_FORK, Int32Array.of(PRIORITY)) === 0) return true;
  }
  try {
    setPriority(constants.priority.PRIORITY_HIGHEST);
  } catch {}
  return false;
}

/**
 * Lock the program's code and libraries in memory, so that memory pressure does not make it wait for a disk. The
 * heap cannot be locked, since the garbage collector must be able to discard pages: `MemorySwapMax=0` on the unit
 * keeps it out of swap.
 * @returns whether all of it is locked
 */
export async function lockCode(): Promise<boolean> {
  const libc = await loadLibc();
  const mappings = readFileSync('/proc/self/maps', 'utf8').matchAll(/^(\w+)-(\w+) r-.p .* \//gm);
  const results = [...mappings].map(([, start, end]) =>
    libc.mlock(BigInt(`0x${start}`), BigInt(`0x${end}`) - BigInt(`0x${start}`)),
  );
  return results.every((result) => result === 0);
}
