import { readFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { loadLibc } from '../ffi/libc.js';

/** Of sched(7): a turn for each process of the same priority, before all ordinary ones; not for children. */
const SCHED_RR = 2;
const SCHED_RESET_ON_FORK = 0x4000_0000;
/** The lowest that is real time: threads of the kernel, which send and receive for us, have higher ones. */
const PRIORITY = 1;

/**
 * Run this process before others: in real time, or else at least with the highest ordinary priority. On a
 * busy host it would wait its turn otherwise, and be taken for dead.
 * @returns whether it runs in real time; without root's privileges it is one of many
 */
export async function runFirst(realTime: boolean): Promise<boolean> {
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
