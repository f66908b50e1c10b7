import { closeSync, constants, fstatSync, lstatSync, openSync, type Stats, statSync } from 'node:fs';
import { dirname } from 'node:path';

/** The mode bits of a directory like `/tmp`: sticky and world-writable. */
const PUBLIC = 0o1002;

/**
 * Checks that no other user has planted something at a path that will be written. A link would redirect the write, and
 * the owner of a file or pipe in `/tmp` could read the data.
 * @returns undefined if the path does not exist
 * @throws an error `EACCES`
 */
export function statUnlessPlanted(path: string): Stats | undefined {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found) refusePlanted(path, found);
  return found;
}

/**
 * Opens a file for writing with the same check, free of races.
 * @throws system errors; `EACCES` or `ELOOP` for a planted file
 */
export function openUnlessPlanted(path: string, flags: number, mode?: number): number {
  if (statUnlessPlanted(path)?.isSymbolicLink()) return openSync(path, flags, mode);
  const fd = openSync(path, flags | constants.O_NOFOLLOW, mode);
  try {
    refusePlanted(path, fstatSync(fd));
  } catch (error) {
    closeSync(fd);
    throw error;
  }
  return fd;
}

const isOurs = ({ uid }: Stats): boolean => uid === 0 || uid === process.geteuid?.();

/** Whether a file's owner is neither this user, root, nor the owner of its directory. */
export const isForeign = (path: string, file: Stats): boolean =>
  !isOurs(file) && file.uid !== statSync(dirname(path)).uid;

function refusePlanted(path: string, found: Stats): void {
  const isLink = found.isSymbolicLink();
  if (isLink ? isOurs(found) : !isForeign(path, found) || (statSync(dirname(path)).mode & PUBLIC) !== PUBLIC) return;
  const problem = new Error(`${path} is a ${isLink ? 'link' : 'file'} owned by another user`);
  throw Object.assign(problem, { code: 'EACCES', path, syscall: 'open' });
}
