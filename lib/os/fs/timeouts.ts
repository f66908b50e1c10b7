import type { Clock } from '../time/clock.js';
import type { AppendFile, Files } from './files.js';

/** The timeout for one system call on a local disk. It does not depend on cluster messaging. */
const DISK_TIMEOUT_MS = 10_000;

/**
 * Operations that fail after a timeout. A system call cannot be cancelled, so none is started while one is overdue:
 * a new call could overtake the overdue call, and would block another of the runtime's few I/O threads.
 */
class TimedOperations {
  private readonly overdue = new Set<Promise<unknown>>();

  constructor(
    private readonly clock: Pick<Clock, 'after'>,
    private readonly timeoutMs: number,
  ) {}

  /** @param discard gets a result that comes too late */
  run<Result>(start: () => Promise<Result>, discard?: (result: Result) => unknown): Promise<Result> {
    if (this.overdue.size > 0) return Promise.reject(this.timedOut());
    return new Promise((resolve, reject) => {
      const operation = start();
      const cancel = this.clock.after(this.timeoutMs, () => {
        const ended: Promise<unknown> = operation
          .then(discard)
          .catch(() => {})
          .then(() => this.overdue.delete(ended));
        this.overdue.add(ended);
        reject(this.timedOut());
      });
      operation.then(resolve, reject).finally(cancel);
    });
  }

  /** For an operation that must not be skipped. It runs after the overdue ones, without blocking the caller. */
  async runEventually(start: () => Promise<void>): Promise<void> {
    if (this.overdue.size === 0) return this.run(start);
    Promise.all(this.overdue)
      .then(start)
      .catch(() => {});
  }

  private timedOut(): Error {
    return Object.assign(new Error(`the disk has not responded for ${this.timeoutMs / 1000}s`), { code: 'ETIMEDOUT' });
  }
}

/** Makes a hung disk look like one that fails with `ETIMEDOUT`. A frozen file system can still be read. */
export function withTimeouts(files: Files, clock: Pick<Clock, 'after'>, timeoutMs: number = DISK_TIMEOUT_MS): Files {
  const reads = new TimedOperations(clock, timeoutMs);
  const writes = new TimedOperations(clock, timeoutMs);
  const timed = (file: AppendFile): AppendFile => ({
    write: (data) => writes.run(() => file.write(data)),
    writeAll: (data) => writes.run(() => file.writeAll(data)),
    sync: () => writes.run(() => file.sync()),
    close: () => writes.runEventually(() => file.close()),
  });
  const close = (file: AppendFile): Promise<void> => file.close();
  return {
    list: (directory) => reads.run(() => files.list(directory)),
    read: (path) => reads.run(() => files.read(path)),
    size: (path) => reads.run(() => files.size(path)),
    append: async (path, from) => timed(await writes.run(() => files.append(path, from), close)),
    rename: (from, to) => writes.run(() => files.rename(from, to)),
    link: (existing, path) => writes.run(() => files.link(existing, path)),
    remove: (path) => writes.run(() => files.remove(path)),
    makeDirectory: (path) => writes.run(() => files.makeDirectory(path)),
    syncDirectory: (path) => writes.run(() => files.syncDirectory(path)),
  };
}
