import { lstatSync, readlinkSync, realpathSync, renameSync, symlinkSync, unlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { startOf } from '../processes/process.js';

const RETRY_MS = 10;
/** Only commands take this lock. One that gives up, as behind a stalled commit, has changed nothing. */
const LOCK_TIMEOUT_MS = 30_000;

/**
 * Run something while no other of our processes runs such a thing for the same file. The lock is a
 * symbolic link beside the file that names its holder instead of a target: it is there with its
 * content or not at all, however full the disk is, and one left by a crash is noticed.
 * @throws CibError `EBUSY` if the file stays locked for half a minute; system errors if none can be made
 */
export async function withLock<T>(path: string, run: () => Promise<T>): Promise<T> {
  const target = realpathSync(path);
  const own = holder();
  const locks = placesFor(target);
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

/** Beside the file; where nothing can be made there, as for who may only write the file itself, among temporary files. */
function placesFor(target: string): readonly [string, string] {
  const { dev, ino } = lstatSync(target);
  return [join(dirname(target), `.${basename(target)}.lock`), join(tmpdir(), `.metronome.${dev}.${ino}.lock`)];
}

/** Process, when it was started and the kernel's space of process ids: an id alone may be another's later. */
const holder = (): string => [process.pid, startOf('self'), processSpace()].join(' ');

function processSpace(): string {
  try {
    return readlinkSync('/proc/self/ns/pid');
  } catch {
    return '';
  }
}

/** @returns the lock that was made; undefined if somebody else has it */
function acquire([beside, elsewhere]: readonly [string, string], own: string): string | undefined {
  try {
    return make(beside, own);
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (!['EACCES', 'EPERM', 'EROFS'].includes(code)) throw error;
    return make(elsewhere, own);
  }
}

function make(lock: string, own: string): string | undefined {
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

/** Undefined if it has gone; empty for what is no lock of this kind. */
function readHolder(lock: string): string | undefined {
  try {
    return readlinkSync(lock);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? undefined : '';
  }
}

function isStale(lock: string, other: string): boolean {
  const [pid = '', start, space] = other.split(' ');
  if (!(Number(pid) > 0)) return true;
  // Of processes in other containers only the age of their lock can be told: no change takes that long.
  if (space !== processSpace())
    return Date.now() - (lstatSync(lock, { throwIfNoEntry: false })?.mtimeMs ?? 0) > LOCK_TIMEOUT_MS;
  if (start !== '') return startOf(pid) !== start;
  try {
    process.kill(Number(pid), 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}

/** Several may find it stale at once: only who moves the very lock it saw removes it, others' are put back. */
function remove(lock: string, stale: string): void {
  const aside = `${lock}.${process.pid}`;
  try {
    renameSync(lock, aside);
    if (readHolder(aside) === stale) unlinkSync(aside);
    else renameSync(aside, lock);
  } catch {
    // Whoever was faster has it now.
  }
}
