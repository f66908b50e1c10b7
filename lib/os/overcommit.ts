/**
 * The executable's runtime reserves over 6 GB of writable memory that it never touches. That is free, except with
 * `vm.overcommit_memory=2`, where the kernel charges all of it.
 */
import { readFileSync } from 'node:fs';

export const OVERCOMMIT_MODE = '/proc/sys/vm/overcommit_memory';
export const STRICT_MODE = '2';

/** Settings of the runtime that bound its reservations; its heap still grows on demand. */
export const SMALL_RESERVATIONS = {
  BUN_JSC_structureHeapSizeInKB: String(32 * 1024),
  BUN_JSC_jitMemoryReservationSize: String(16 * 1024 * 1024),
  BUN_JSC_useWasmFastMemory: '0',
  MIMALLOC_ARENA_RESERVE: '32MiB',
};

/** Caps the heap during start-up. The process removes the cap when it re-executes itself (build/bun/restart.js). */
export const HEAP_CAP = { BUN_JSC_markedBlockCageSizeInMB: '64' };

export function isOvercommitStrict(): boolean {
  try {
    return readFileSync(OVERCOMMIT_MODE, 'latin1').trim() === STRICT_MODE;
  } catch {
    return false;
  }
}
