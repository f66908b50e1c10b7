import { closeSync, openSync } from 'node:fs';
import { loadLibc } from '../ffi/libc.js';

/** Constants from flock(2), on Linux. */
const LOCK_EX = 2;
const LOCK_NB = 4;

/**
 * Locks a directory until this process exits. The kernel releases the lock even after a crash.
 * @throws an error `EADDRINUSE` if another process holds the lock
 */
export async function lockDirectory(path: string): Promise<void> {
  const { flock } = await loadLibc();
  const fd = openSync(path, 'r');
  if (flock(fd, LOCK_EX | LOCK_NB) === 0) return;
  closeSync(fd);
  throw Object.assign(new Error(`${path} is in use by another daemon`), { code: 'EADDRINUSE' });
}

/** Runs a task with the directory locked. Waiting for the lock blocks this process. */
export async function withDirectoryLock(path: string, task: () => void): Promise<void> {
  const { flock } = await loadLibc();
  const fd = openSync(path, 'r');
  try {
    if (flock(fd, LOCK_EX) !== 0) throw new Error(`could not lock ${path}`);
    task();
  } finally {
    closeSync(fd);
  }
}
