import { lstatSync, readlinkSync, realpathSync, renameSync, symlinkSync, unlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { startTimeOf } from '../processes/process.js';
import { hiddenSibling } from './sibling.js';

const RETRY_MS = 10;
/** Only CLI commands take this lock. Timing out, for example behind a stalled commit, is safe: nothing has changed. */
const LOCK_TIMEOUT_MS = 30_000;

/**
 * Runs a task under an advisory lock on a file. The lock is a symbolic link beside the file, whose target names the
 * holder. So it is created atomically even on a full disk, and a stale one can be detected.
 * @throws CibError `EBUSY` after 30 s; system errors if the lock cannot be created
 */
export async function withLock<T>(path: string, run: () => Promise<T>): Promise<T> {
  const target = realpathSync(path);
  const own = holder();
  const locks = lockPaths(target);
  let lock: string | undefined;
  for (let waited = 0; (lock = acquire(locks, own)) === undefined; waited += RETRY_MS) {
    if (waited >= LOCK_TIMEOUT_MS)
      throw new CibError('EBUSY', `${path} is locked by another process`, { file: locks[0] });
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
  try {
    return await run();
  } finally {
    unlinkSync(lock);
  }
}

/** The lock's path beside the file, and a fallback for users who cannot write to that directory. */
function lockPaths(target: string): readonly [string, string] {
  const { dev, ino } = lstatSync(target);
  return [hiddenSibling(target, 'lock'), join(tmpdir(), `.metronome.${dev}.${ino}.lock`)];
}

/** The pid, start time and PID namespace. A pid alone can be reused. */
const holder = (): string => [process.pid, startTimeOf('self'), pidNamespace()].join(' ');

function pidNamespace(): string {
  try {
    return readlinkSync('/proc/self/ns/pid');
  } catch {
    return '';
  }
}

/** @returns the lock's path; undefined if another process holds it */
function acquire([beside, elsewhere]: readonly [string, string], own: string): string | undefined {
  try {
    return tryCreate(beside, own);
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (!['EACCES', 'EPERM', 'EROFS'].includes(code)) throw error;
    return tryCreate(elsewhere, own);
  }
}

function tryCreate(lock: string, own: string): string | undefined {
  try {
    symlinkSync(own, lock);
    return lock;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
  const other = readHolder(lock);
  if (other !== undefined && isStale(lock, other)) remove(lock, other);
  return undefined;
}

/** @returns undefined if the lock has gone; empty if it is not a symbolic link */
function readHolder(lock: string): string | undefined {
  try {
    return readlinkSync(lock);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? undefined : '';
  }
}

function isStale(lock: string, other: string): boolean {
  const [pid = '', start, namespace] = other.split(' ');
  if (!(Number(pid) > 0)) return true;
  // A process in another PID namespace cannot be checked, so its lock expires by age.
  if (namespace !== pidNamespace())
    return Date.now() - (lstatSync(lock, { throwIfNoEntry: false })?.mtimeMs ?? 0) > LOCK_TIMEOUT_MS;
  if (start !== '') return startTimeOf(pid) !== start;
  try {
    process.kill(Number(pid), 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}

/** Several processes may find the lock stale at once. Each renames it first, and restores it if it is a newer one. */
function remove(lock: string, stale: string): void {
  const aside = hiddenSibling(lock, String(process.pid));
  try {
    renameSync(lock, aside);
    if (readHolder(aside) === stale) unlinkSync(aside);
    else renameSync(aside, lock);
  } catch {
    // Another process has removed it first.
  }
}
