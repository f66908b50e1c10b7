import { closeSync, constants, fstatSync, lstatSync, openSync, type Stats, statSync } from 'node:fs';
import { dirname } from 'node:path';

/** Of a directory in which anybody may make files, as `/tmp`: sticky, and writable by others. */
const PUBLIC = 0o1002;

/**
 * What is at a path that is to be written to, unless another user has put it in the way: a link decides which file
 * is overwritten, and who has made a file or a pipe in `/tmp` reads what goes into it.
 * @returns undefined if nothing is there
 * @throws an error `EACCES`
 */
export function lookBeforeWriting(path: string): Stats | undefined {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found) refusePlanted(path, found);
  return found;
}

/**
 * Open a file to write to it, unless another user has put something in the way, be it in the last moment.
 * @throws system errors; `EACCES` or `ELOOP` for that
 */
export function openUnlessPlanted(path: string, flags: number, mode?: number): number {
  if (lookBeforeWriting(path)?.isSymbolicLink()) return openSync(path, flags, mode);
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

/** Is a file neither ours, nor root's, nor of whom its directory is? */
export const isForeign = (path: string, file: Stats): boolean =>
  !isOurs(file) && file.uid !== statSync(dirname(path)).uid;

function refusePlanted(path: string, found: Stats): void {
  const isLink = found.isSymbolicLink();
  if (isLink ? isOurs(found) : !isForeign(path, found) || (statSync(dirname(path)).mode & PUBLIC) !== PUBLIC) return;
  const problem = new Error(`${path} is a ${isLink ? 'link' : 'file'} owned by another user`);
  throw Object.assign(problem, { code: 'EACCES', path, syscall: 'open' });
}
