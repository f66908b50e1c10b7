import { closeSync, openSync } from 'node:fs';
import { loadLibc } from '../ffi/libc.js';

/** Of flock(2), on Linux. */
const LOCK_EX = 2;
const LOCK_NB = 4;

/**
 * Take a directory for this process, until it ends, however it ends: the kernel keeps the lock.
 * @throws an error `EADDRINUSE` if another process has it
 */
export async function lockDirectory(path: string): Promise<void> {
  const { flock } = await loadLibc();
  const fd = openSync(path, 'r');
  if (flock(fd, LOCK_EX | LOCK_NB) === 0) return;
  closeSync(fd);
  throw Object.assign(new Error(`${path} is in use by another daemon`), { code: 'EADDRINUSE' });
}

/** Run a task once no other process has the directory. The wait blocks this process. */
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
