/**
 * Buffered log output. A disk or a pipe can block a write indefinitely, so writes run in the runtime's thread pool.
 * They run one at a time, which leaves the pool's other threads to the daemon.
 */
import { write, writeSync } from 'node:fs';
import type { LogFile } from './log-file.js';

/** The limit of one output's buffer, in characters. Further lines are dropped. */
const MAX_BACKLOG = 8 * 1024 * 1024;
/** An exiting process does not try an output that has been busy for this long. */
const STALL_MS = 1000;
/** How long an exiting process waits for a write in progress, whose completion it can no longer observe. */
const EXIT_GRACE_MS = 20;

/** A write wakes another thread, which costs more than many lines. So beyond this many in a second, lines are gathered. */
const PROMPT_WRITES_PER_SECOND = 10;
const GATHER_MS = 50;

export const STDERR = 2;

export interface OutputOptions {
  readonly file?: LogFile | undefined;
  /** The descriptor to use while there is no file. Lines are discarded without one. */
  readonly fallback?: number;
  now(): number;
  /** Formats the line that reports dropped lines. */
  lossLine(text: string): string;
}

const outputs = new Set<LogOutput>();
let queue: Promise<void> = Promise.resolve();

/** Queues a log I/O task behind all earlier tasks. Its errors are ignored. */
export function enqueue(task: () => Promise<void>): void {
  queue = queue.then(task).catch(() => {});
}

/** Resolves when everything that has been logged is written. */
export const logsWritten = (): Promise<void> => queue;

/** Writes the backlog at exit. This blocks if the disk hangs and no stall has been detected yet. */
export function flushLogs(): void {
  if ([...outputs].some((output) => output.isStalled)) return;
  for (const output of outputs) output.flush();
}

const writeSome = (fd: number, data: Buffer): Promise<number> =>
  new Promise((resolve, reject) => write(fd, data, (error, count) => (error ? reject(error) : resolve(count))));

export class LogOutput {
  private backlog = '';
  private dropped = 0;
  private busySince: number | undefined;
  private recent = { second: 0, writes: 0 };

  constructor(private readonly options: OutputOptions) {
    if (outputs.size === 0) process.once('exit', flushLogs);
    outputs.add(this);
  }

  get isStalled(): boolean {
    return this.busySince !== undefined && this.options.now() - this.busySince > STALL_MS;
  }

  /** Never blocks or fails. At least the lines of one turn of the event loop are written together. */
  append(line: string): void {
    if (this.backlog === '') enqueue(() => this.write());
    if (this.backlog.length < MAX_BACKLOG) this.backlog += line;
    else this.dropped++;
  }

  flush(): void {
    if (this.busySince !== undefined) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, EXIT_GRACE_MS);
    if (this.backlog === '') return;
    const fd = this.options.file?.descriptorNow() ?? this.options.fallback;
    const data = this.drainBacklog();
    try {
      if (fd !== undefined) writeSync(fd, data);
    } catch {
      // Losing a line is no reason to fail.
    }
  }

  private gather(): Promise<void> {
    const second = Math.floor(this.options.now() / 1000);
    if (second !== this.recent.second) this.recent = { second, writes: 0 };
    const isBusy = ++this.recent.writes > PROMPT_WRITES_PER_SECOND;
    return new Promise((resolve) => (isBusy ? setTimeout(resolve, GATHER_MS) : setImmediate(resolve)));
  }

  private async write(): Promise<void> {
    const { file, fallback, now } = this.options;
    await this.gather();
    this.busySince = now();
    try {
      const fd = (await file?.descriptor(this.busySince)) ?? fallback;
      let data = this.drainBacklog();
      while (fd !== undefined && data.length > 0) data = data.subarray(await writeSome(fd, data));
    } finally {
      this.busySince = undefined;
    }
  }

  private drainBacklog(): Buffer {
    const { backlog, dropped } = this;
    this.backlog = '';
    this.dropped = 0;
    if (dropped === 0) return Buffer.from(backlog);
    return Buffer.from(
      backlog + this.options.lossLine(`Dropped ${dropped} lines: the log could not be written in time`),
    );
  }
}
