import {
  chmodSync,
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  fchownSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
} from 'node:fs';
import { join } from 'node:path';
import type { Account } from '../accounts.js';

const { O_CREAT, O_DIRECTORY, O_NOFOLLOW, O_NONBLOCK, O_RDONLY } = constants;

/**
 * Changes the owner of a root-owned file or directory. Links are skipped, because members of haclient can create them
 * in the log directory.
 * @param mode if given, the file gets it, and is created if it is missing
 */
export function handOver(path: string, { uid, gid }: Account, mode?: number): void {
  let fd: number | undefined;
  try {
    // On a frozen file system, O_CREAT and mkdir block even if there is nothing to create.
    fd = openSync(
      path,
      O_RDONLY | O_NOFOLLOW | O_NONBLOCK | (mode === undefined || existsSync(path) ? 0 : O_CREAT),
      mode,
    );
    const status = fstatSync(fd);
    if (status.uid !== 0 || !(status.isDirectory() || (status.isFile() && status.nlink === 1))) return;
    fchownSync(fd, uid, gid);
    if (mode !== undefined) fchmodSync(fd, mode);
  } catch {
    // The daemon reports a file that it needs and cannot use.
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
}

/** Creates a directory if necessary, and gives it to an account. The administrator may have made it a link. */
export function handOverDirectory(path: string, account: Account, mode = 0o750): void {
  try {
    if (!existsSync(path)) mkdirSync(path, { recursive: true, mode });
  } catch {
    // As above.
  }
  handOver(`${path}/.`, account);
}

/** Like `handOverDirectory`, but recursive. */
export function handOverTree(path: string, account: Account): void {
  handOverDirectory(path, account);
  for (const entry of canRead(path) ? readdirSync(path, { withFileTypes: true }) : [])
    (entry.isDirectory() ? handOverTree : handOver)(join(path, entry.name), account);
}

/**
 * Like `handOverTree`, for a directory that the account could replace by a link. No link is followed, and
 * each step starts from an open directory.
 */
export function handOverPrivateTree(path: string, account: Account): void {
  const visit = (entry: string): void => {
    const fd = openSync(entry, O_RDONLY | O_NOFOLLOW | O_DIRECTORY);
    try {
      const opened = `/proc/self/fd/${fd}`;
      for (const child of readdirSync(opened, { withFileTypes: true })) {
        if (child.isDirectory()) visit(`${opened}/${child.name}`);
        else handOver(`${opened}/${child.name}`, account);
      }
      handOver(`${opened}/.`, account);
    } finally {
      closeSync(fd);
    }
  };
  try {
    if (!existsSync(path)) mkdirSync(path, { recursive: true, mode: 0o700 });
    visit(path);
  } catch {
    // The daemon reports a directory that it cannot use.
  }
}

/** Closes a directory's files to their group and to others. Copies of the CIB have passwords, which ACLs may hide. */
export function closeFiles(directory: string): void {
  for (const name of canRead(directory) ? readdirSync(directory) : []) {
    try {
      const status = lstatSync(join(directory, name));
      if (status.isFile() && (status.mode & 0o077) !== 0) chmodSync(join(directory, name), status.mode & 0o700);
    } catch {
      // It is gone, or another user's.
    }
  }
}

function canRead(path: string): boolean {
  try {
    closeSync(openSync(path, O_RDONLY));
    return true;
  } catch {
    return false;
  }
}

export function isReadableBy(path: string, { uid }: Account): boolean {
  process.seteuid?.(uid);
  const isReadable = canRead(path);
  process.seteuid?.(0);
  return isReadable;
}

/** Switches this process to an account, irreversibly. */
export function dropPrivileges({ name, uid, gid, home }: Account, groups: number[] = [gid]): void {
  process.chdir('/');
  process.setgroups?.(groups);
  process.setgid?.(gid);
  process.setuid?.(uid);
  Object.assign(process.env, { USER: name, LOGNAME: name, HOME: home });
}
