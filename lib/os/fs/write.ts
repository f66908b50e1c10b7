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
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeSync,
} from 'node:fs';
import { dirname, resolve } from 'node:path';
import { openUnlessPlanted, statUnlessPlanted } from './link.js';
import { hiddenSibling } from './sibling.js';

/**
 * Writes a file atomically and durably, by syncing and renaming a temporary file. An existing file keeps its mode and,
 * if permitted, its owner; a symbolic link is followed. A file that cannot be replaced is overwritten in place, and a
 * pipe or device is written directly. A file that another user has planted is refused.
 * @param mode for a new file, before the umask. The default is not world-readable, since a CIB can hold passwords. An
 * owner-only mode marks a secret, and also applies to an existing file.
 * @throws the system error, with the old file untouched
 */
export function writeDurably(path: string, data: string | Uint8Array, mode = 0o640): void {
  const descriptor = descriptorOf(path);
  const found = descriptor === undefined ? statUnlessPlanted(path) : undefined;
  const isLink = found?.isSymbolicLink();
  // Uses the given name, because a shell's `>(…)` has no real path.
  const old = isLink ? statSync(path, { throwIfNoEntry: false }) : found;
  if (descriptor !== undefined) writeAll(descriptor, data);
  else if (old && !old.isFile()) writeInto(path, data);
  else {
    const target = isLink ? linkTarget(path) : path;
    try {
      replaceFile(target, data, old, mode);
    } catch (error) {
      if (!old || !IRREPLACEABLE.has((error as NodeJS.ErrnoException).code ?? '')) throw error;
      overwrite(target, data, mode);
    }
  }
}

const isSecret = (mode: number): boolean => (mode & 0o077) === 0;

/** Errors of a file that is a mount point, or whose directory is not writable. */
const IRREPLACEABLE = new Set(['EBUSY', 'EXDEV', 'EACCES', 'EPERM', 'EROFS']);

/** A path such as /dev/stdout uses the open descriptor, because reopening would lose its offset. */
function descriptorOf(path: string): number | undefined {
  const [, name] = /^\/(?:dev|proc\/self)\/(?:fd\/)?(stdout|stderr|\d+)$/.exec(path) ?? [];
  if (name === undefined) return undefined;
  return name === 'stdout' ? 1 : name === 'stderr' ? 2 : Number(name);
}

/** Overwrites a file in place. Restores the old content if the write fails, for example on a full disk. */
function overwrite(path: string, data: string | Uint8Array, mode: number): void {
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
  const temporary = hiddenSibling(target, `${process.pid}.new`);
  const former = hiddenSibling(target, `${process.pid}.old`);
  // A crashed process with the same pid may have left these behind.
  for (const path of [temporary, former]) rmSync(path, { force: true });
  const fd = openSync(temporary, 'wx', old ? 0o600 : mode);
  try {
    try {
      writeAll(fd, data);
      if (old) copyOwnerAndMode(fd, old, isSecret(mode) ? mode : old.mode);
      fsyncSync(fd);
    } finally {
      closeSync(fd);
    }
    const isKept = old?.nlink === 1 && !isSecret(mode) && link(target, former);
    renameSync(temporary, target);
    if (isKept) restoreInode(former, target, data, old);
  } catch (error) {
    for (const path of [temporary, former]) rmSync(path, { force: true });
    throw error;
  }
  syncDirectory(dirname(target));
}

/**
 * Writes the new content to the old inode too, and renames that back. Scripts keep a CIB file open and read it after a
 * change, because Pacemaker's tools write in place. Callers skip a file with other hard links, which may be backups.
 */
function restoreInode(former: string, target: string, data: string | Uint8Array, old: Stats): void {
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
    // The new content is already in place.
    rmSync(former, { force: true });
  }
}

/** @returns false if the hard link cannot be created */
function link(path: string, other: string): boolean {
  try {
    linkSync(path, other);
    return true;
  } catch {
    return false;
  }
}

function linkTarget(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    // The target does not exist yet.
    return resolve(realpathSync(dirname(path)), readlinkSync(path));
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

/** @param from the file offset; by default the current one */
function writeAll(fd: number, data: string | Uint8Array, from?: number): void {
  const bytes = typeof data === 'string' ? Buffer.from(data) : data;
  for (let at = 0; at < bytes.length; ) {
    try {
      at += writeSync(fd, bytes, at, bytes.length - at, from === undefined ? null : from + at);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // The pipe's reader has exited (EPIPE) or is slow (EAGAIN).
      if (code === 'EPIPE') return;
      if (code !== 'EAGAIN') throw error;
    }
  }
}

function copyOwnerAndMode(fd: number, { uid, gid }: Stats, mode: number): void {
  try {
    fchownSync(fd, uid, gid);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // EINVAL: the user namespace does not map that user or group.
    if (code !== 'EPERM' && code !== 'EINVAL') throw error;
  }
  fchmodSync(fd, mode & 0o7777);
}

/** Makes a rename durable, unless the directory is unreadable or its file system does not support that. */
export function syncDirectory(directory: string): void {
  let fd: number | undefined;
  try {
    fd = openSync(directory, 'r');
    fsyncSync(fd);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'EACCES' && code !== 'EINVAL' && code !== 'EROFS') throw error;
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
}
