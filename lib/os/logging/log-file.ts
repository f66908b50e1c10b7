import { closeSync, constants, fstatSync, type Stats, statSync, unlinkSync } from 'node:fs';
import { rename, rmdir, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { daemonAccount } from '../accounts.js';
import { isForeign, openUnlessPlanted } from '../fs/link.js';
import { handOver } from '../processes/privileges.js';
import { enqueue } from './output.js';

/** Non-blocking, in case the file is a FIFO without a reader. */
const APPEND = constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NONBLOCK;

/** How long lines may still go to a file that has been rotated. */
export const ROTATION_CHECK_MS = 1000;

/** Renames a file to FILE.1 once it has reached this size. Its writers then reopen it. */
export function rotate(file: string, maxBytes: number): void {
  enqueue(async () => {
    if ((await stat(file)).size >= maxBytes) await rename(file, `${file}.1`);
  });
}

/** A log file that stays open, so that a process can still log after it runs out of file descriptors. */
export class LogFile {
  private fd: number | undefined;
  /** The cached fstat of `fd`. */
  private status: Stats | undefined;
  private checkedAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly path: string,
    private readonly mode = 0o640,
  ) {
    // SIGHUP would terminate the process. Rotation is detected without it.
    if (process.listenerCount('SIGHUP') === 0) process.on('SIGHUP', () => {});
  }

  /** Reopens the file after a rotation. If that fails, the old descriptor stays in use. */
  async descriptor(now: number): Promise<number | undefined> {
    if (Math.abs(now - this.checkedAt) < ROTATION_CHECK_MS) return this.fd;
    this.checkedAt = now;
    if (this.fd !== undefined && (await this.isInPlace(this.fd))) return this.fd;
    // A synchronous open would block on a frozen file system. This rmdir of a nonexistent path waits asynchronously
    // until the file system accepts writes, then fails harmlessly.
    await rmdir(`${this.path}.none`).catch(() => {});
    return this.reopen();
  }

  /** A synchronous variant of `descriptor` for an exiting process. It may block. */
  descriptorNow(): number | undefined {
    return this.fd ?? this.reopen();
  }

  private reopen(): number | undefined {
    const fresh = this.open();
    if (fresh === undefined) return this.fd;
    this.shareWithDaemons();
    if (this.fd !== undefined) closeSync(this.fd);
    this.fd = fresh;
    this.status = undefined;
    return fresh;
  }

  /**
   * As root, gives the new file to hacluster if that user owned the previous file (or, at first, the directory).
   * Otherwise the unprivileged daemons could not write to it.
   */
  private shareWithDaemons(): void {
    try {
      const account = process.getuid?.() === 0 ? daemonAccount() : undefined;
      const { uid } = this.fd === undefined ? statSync(dirname(this.path)) : fstatSync(this.fd);
      if (uid === account?.uid) handOver(this.path, account, this.mode & 0o040 ? 0o660 : this.mode);
    } catch {
      // Out of descriptors: the line must still be written.
    }
  }

  private async isInPlace(fd: number): Promise<boolean> {
    try {
      const { ino, dev } = await stat(this.path);
      this.status ??= fstatSync(fd);
      return ino === this.status.ino && dev === this.status.dev;
    } catch {
      return false;
    }
  }

  private open(): number | undefined {
    try {
      const fd = openUnlessPlanted(this.path, APPEND, this.mode);
      const status = fstatSync(fd);
      if ((this.mode & 0o077) !== 0 || !isForeign(this.path, status) || status.uid === daemonAccount()?.uid) return fd;
      // Any member of haclient can create files in the log directory. A private log must not use such a file.
      closeSync(fd);
      unlinkSync(this.path);
      return openUnlessPlanted(this.path, APPEND | constants.O_EXCL, this.mode);
    } catch {
      return undefined;
    }
  }
}
