import { close, constants, fchown, fdatasync, ftruncate, open, write, writev } from 'node:fs';
import { lchown, link, lstat, mkdir, open as openHandle, readdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';

/** A daemon's file system interface. Every error has Node's `code` (`ENOSPC`, `EIO` …). */
export interface Files {
  /** A directory's entries, unsorted; empty if it does not exist. */
  list(directory: string): Promise<string[]>;
  read(path: string): Promise<Buffer>;
  /** In bytes. */
  size(path: string): Promise<number>;
  /** Creates an empty file to append to or, with `from`, truncates an existing one to that length. */
  append(path: string, from?: number): Promise<AppendFile>;
  rename(from: string, to: string): Promise<void>;
  link(existing: string, path: string): Promise<void>;
  /** Removes recursively. A missing path is not an error. */
  remove(path: string): Promise<void>;
  makeDirectory(path: string): Promise<void>;
  /** Make renames and new names in a directory durable. */
  syncDirectory(path: string): Promise<void>;
}

export interface AppendFile {
  write(data: Buffer): Promise<void>;
  writeAll(data: readonly Buffer[]): Promise<void>;
  /** Flushes the written data to disk. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

const { O_RDONLY, O_RDWR, O_WRONLY, O_CREAT, O_EXCL, O_NOFOLLOW, O_NONBLOCK } = constants;

/**
 * The real file system. New files are private, and root gives them to `owner`. Since `owner` can then create anything
 * in the directory, files are opened without following links and without blocking.
 */
export function systemFiles(owner?: Owner): Files {
  return {
    async list(directory) {
      try {
        return await readdir(directory);
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
        throw error;
      }
    },
    read: (path) => readFile(path, { flag: (O_RDONLY | O_NOFOLLOW | O_NONBLOCK) as unknown as string }),
    size: async (path) => (await lstat(path)).size,
    async append(path, from) {
      if (from !== undefined) {
        const fd = await openFile(path, O_RDWR | O_NOFOLLOW | O_NONBLOCK);
        await new Promise<void>((resolve, reject) => ftruncate(fd, from, callbackFor(resolve, reject)));
        return new SystemAppendFile(fd, from);
      }
      // The existing file may be open elsewhere, or be a link to another user's.
      await rm(path, { force: true });
      const fd = await openFile(path, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW);
      if (owner)
        await new Promise<void>((resolve, reject) => fchown(fd, owner.uid, owner.gid, callbackFor(resolve, reject)));
      return new SystemAppendFile(fd, 0);
    },
    rename,
    link,
    remove: (path) => rm(path, { force: true, recursive: true }),
    async makeDirectory(path) {
      // On a frozen file system, mkdir blocks even if the directory exists.
      if ((await stat(path).catch(() => undefined))?.isDirectory()) return;
      await mkdir(dirname(path), { recursive: true });
      const made = await mkdir(path, { recursive: true, mode: 0o750 });
      if (made !== undefined && owner) await lchown(path, owner.uid, owner.gid);
    },
    async syncDirectory(path) {
      const handle = await openHandle(path, 'r');
      try {
        await handle.sync();
      } finally {
        await handle.close();
      }
    },
  };
}

const openFile = (path: string, flags: number): Promise<number> =>
  new Promise((resolve, reject) => open(path, flags, 0o600, (error, fd) => (error ? reject(error) : resolve(fd))));

const callbackFor =
  (resolve: () => void, reject: (error: Error) => void) =>
  (error: Error | null): void => {
    if (error) reject(error);
    else resolve();
  };

/** Uses callbacks instead of the slower file handles, because every acknowledged change waits for it. */
class SystemAppendFile implements AppendFile {
  constructor(
    private readonly fd: number,
    private position: number,
  ) {}

  write(data: Buffer): Promise<void> {
    return new Promise((resolve, reject) => this.writeRest(data, resolve, reject));
  }

  async writeAll(data: readonly Buffer[]): Promise<void> {
    // Writes in batches, and completes any short write.
    for (let from = 0; from < data.length; from += 512) {
      const batch = data.slice(from, from + 512);
      const wanted = batch.reduce((size, { length }) => size + length, 0);
      const written = await new Promise<number>((resolve, reject) =>
        writev(this.fd, batch, this.position, (error, count) => (error ? reject(error) : resolve(count))),
      );
      this.position += written;
      if (written < wanted) await this.write(Buffer.concat(batch).subarray(written));
    }
  }

  sync(): Promise<void> {
    return new Promise((resolve, reject) => fdatasync(this.fd, callbackFor(resolve, reject)));
  }

  close(): Promise<void> {
    return new Promise((resolve, reject) => close(this.fd, callbackFor(resolve, reject)));
  }

  private writeRest(data: Buffer, resolve: () => void, reject: (error: Error) => void): void {
    write(this.fd, data, 0, data.length, this.position, (error, count) => {
      if (error) {
        reject(error);
        return;
      }
      this.position += count;
      if (count < data.length) this.writeRest(data.subarray(count), resolve, reject);
      else resolve();
    });
  }
}

/** Replaces a file atomically, also across a crash. */
export async function replaceFile(files: Files, path: string, parts: readonly Buffer[]): Promise<void> {
  const temporary = `${path}.new`;
  const file = await files.append(temporary);
  try {
    try {
      await file.writeAll(parts);
      await file.sync();
    } finally {
      await file.close();
    }
    await files.rename(temporary, path);
  } catch (error) {
    // On a full disk, the partial file would use up the remaining space.
    await files.remove(temporary).catch(() => {});
    throw error;
  }
}
