import {
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  linkSync,
  openSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { lookBeforeWriting, openUnlessPlanted } from './link.js';

/**
 * Write a file so that at every moment, power cuts included, it has either the old content or the
 * new: a temporary file beside it is written, synced and renamed. A file that is there keeps its
 * mode and, as far as the system permits, its owner; a symbolic link stays one. A file that can be
 * written but not replaced is written over. What is no file, such as a pipe, gets the data.
 * What a stranger has put in the way is refused.
 * @param mode of a new file, before the umask: what is saved from a CIB is not for everybody. One for the
 * owner alone is that of a secret, and holds also for a file that is there
 * @throws the system error, with the old file untouched
 */
export function writeDurably(path: string, data: string | Uint8Array, mode = 0o640): void {
  const descriptor = descriptorOf(path);
  const found = descriptor === undefined ? lookBeforeWriting(path) : undefined;
  const isLink = found?.isSymbolicLink();
  // Asked by the name given: what a shell's `>(…)` passes resolves to no path.
  const old = isLink ? statSync(path, { throwIfNoEntry: false }) : found;
  if (descriptor !== undefined) writeAll(descriptor, data);
  else if (old && !old.isFile()) writeInto(path, data);
  else {
    const target = isLink ? resolve(path) : path;
    try {
      replaceFile(target, data, old, mode);
    } catch (error) {
      if (!old || !IRREPLACEABLE.has((error as NodeJS.ErrnoException).code ?? '')) throw error;
      writeOver(target, data, mode);
    }
  }
}

const isSecret = (mode: number): boolean => (mode & 0o077) === 0;

/** Why a file that is there may not be replaced: a mount of its own, or a directory that is not ours to write to. */
const IRREPLACEABLE = new Set(['EBUSY', 'EXDEV', 'EACCES', 'EPERM', 'EROFS']);

/** What this process has open already goes on from where it is: opened anew, it would begin at its start. */
function descriptorOf(path: string): number | undefined {
  const [, name] = /^\/(?:dev|proc\/self)\/(?:fd\/)?(stdout|stderr|\d+)$/.exec(path) ?? [];
  if (name === undefined) return undefined;
  return name === 'stdout' ? 1 : name === 'stderr' ? 2 : Number(name);
}

/** The old content is put back if there is no room for the new. */
function writeOver(path: string, data: string | Uint8Array, mode: number): void {
  const fd = openUnlessPlanted(path, constants.O_RDWR);
  const write = (content: string | Uint8Array): void => {
    writeAll(fd, content, 0);
    ftruncateSync(fd, Buffer.byteLength(content));
    fsyncSync(fd);
  };
  try {
    if (isSecret(mode)) fchmodSync(fd, mode);
    const before = readFileSync(fd);
    try {
      write(data);
    } catch (error) {
      write(before);
      throw error;
    }
  } finally {
    closeSync(fd);
  }
}

function replaceFile(target: string, data: string | Uint8Array, old: Stats | undefined, mode: number): void {
  const directory = dirname(target);
  const temporary = join(directory, `.${basename(target)}.${process.pid}.new`);
  const former = join(directory, `.${basename(target)}.${process.pid}.old`);
  // They may be left of a process that had the same id and did not live to rename them.
  for (const path of [temporary, former]) rmSync(path, { force: true });
  const fd = openSync(temporary, 'wx', old ? 0o600 : mode);
  try {
    try {
      writeAll(fd, data);
      if (old) keepIdentity(fd, old, isSecret(mode) ? mode : old.mode);
      fsyncSync(fd);
    } finally {
      closeSync(fd);
    }
    const isKept = old?.nlink === 1 && !isSecret(mode) && link(target, former);
    renameSync(temporary, target);
    if (isKept) bringBack(former, target, data, old);
  } catch (error) {
    for (const path of [temporary, former]) rmSync(path, { force: true });
    throw error;
  }
  syncDirectory(directory);
}

/**
 * Scripts keep a CIB file open while tools that write in place change it, and read it then. So that they see the
 * new content, too, the file that was there gets it once the new one is in its place, and takes that again. One
 * that has another name is left alone: under that it is a backup.
 */
function bringBack(former: string, target: string, data: string | Uint8Array, old: Stats): void {
  try {
    const fd = openSync(former, constants.O_RDWR | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    try {
      if (fstatSync(fd).ino !== old.ino) throw new Error('the file was replaced concurrently');
      ftruncateSync(fd);
      writeAll(fd, data);
      fsyncSync(fd);
    } finally {
      closeSync(fd);
    }
    renameSync(former, target);
  } catch {
    // The new one is in place, which is what matters.
    rmSync(former, { force: true });
  }
}

/** @returns false where files cannot have two names */
function link(path: string, other: string): boolean {
  try {
    linkSync(path, other);
    return true;
  } catch {
    return false;
  }
}

function resolve(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
}

/** A pipe or terminal has no old content to keep. */
function writeInto(path: string, data: string | Uint8Array): void {
  const fd = openUnlessPlanted(path, constants.O_WRONLY);
  try {
    writeAll(fd, data);
  } finally {
    closeSync(fd);
  }
}

/** @param from where in the file; where it stands, unless given */
function writeAll(fd: number, data: string | Uint8Array, from?: number): void {
  const bytes = typeof data === 'string' ? Buffer.from(data) : data;
  for (let at = 0; at < bytes.length; ) {
    try {
      at += writeSync(fd, bytes, at, bytes.length - at, from === undefined ? null : from + at);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Who read a pipe has gone, or is slow.
      if (code === 'EPIPE') return;
      if (code !== 'EAGAIN') throw error;
    }
  }
}

function keepIdentity(fd: number, { uid, gid }: Stats, mode: number): void {
  try {
    fchownSync(fd, uid, gid);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') throw error;
  }
  fchmodSync(fd, mode & 0o7777);
}

/** Make a rename last. Some file systems cannot sync directories, and need not. */
export function syncDirectory(directory: string): void {
  const fd = openSync(directory, 'r');
  try {
    fsyncSync(fd);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'EINVAL' && code !== 'EROFS') throw error;
  } finally {
    closeSync(fd);
  }
}
