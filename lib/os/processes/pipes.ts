import { constants, fchownSync, writeSync } from 'node:fs';
import type { Libc } from '../ffi/libc.js';

const O_CLOEXEC = 0x80000;
const F_SETFL = 4;
const F_SETPIPE_SZ = 1031;
const PIPE_BYTES = 1024 * 1024;
/** Longer data is an error. Of longer diagnostics, the end is kept. */
export const MAX_OUTPUT_BYTES = { data: 64 * 1024 * 1024, diagnostics: 1024 * 1024 } as const;
export type OutputUse = keyof typeof MAX_OUTPUT_BYTES;
/** Limits the reads per poll, so that a program that floods its output does not starve the event loop. */
const MAX_READS = 17;

/** Each drained pipe uses a file descriptor, so the oldest is closed when this limit is exceeded. */
const MAX_DRAINED_PIPES = 256;
const DRAIN_INTERVAL_MS = 250;

/** Output pipes that a program's children still hold after its exit. */
const drained = new Set<Pipe>();
let drainTimer: NodeJS.Timeout | undefined;

// Shared, because the first native call with a typed array costs more than the system call.
const scratch = Buffer.allocUnsafeSlow(64 * 1024);
const fds = new Int32Array(2);

/**
 * A pipe to or from a child process. The runtimes would give it a socket, which cannot be opened as /dev/stdout.
 * Our end does not block and is polled: most output fits into the pipe, and so costs one read after the exit.
 */
export class Pipe {
  readonly childEnd: number;
  private ownEnd: number | undefined;
  private readonly chunks: Buffer[] = [];
  private keptBytes = 0;
  private readBytes = 0;
  private isEnlarged = false;

  /**
   * @param input the child's standard input; if absent, the child writes
   * @throws system errors
   */
  constructor(
    private readonly libc: Libc,
    private readonly use: OutputUse,
    private input?: Uint8Array,
  ) {
    if (libc.pipe2(fds, O_CLOEXEC) !== 0) throw Object.assign(new Error('pipe2 failed'), { code: 'EMFILE' });
    const reading = fds[0] as number;
    const writing = fds[1] as number;
    this.childEnd = input ? reading : writing;
    this.ownEnd = input ? writing : reading;
    libc.fcntl(this.ownEnd, F_SETFL, constants.O_NONBLOCK);
  }

  get isOpen(): boolean {
    return this.ownEnd !== undefined;
  }

  /** Whether it has carried more data than the limit. Its text is then empty. */
  get hasOverflowed(): boolean {
    return this.use === 'data' && this.readBytes > MAX_OUTPUT_BYTES.data;
  }

  get text(): string {
    if (this.keptBytes === 0) return '';
    const kept = Buffer.concat(this.chunks).subarray(-MAX_OUTPUT_BYTES[this.use]);
    const omitted = this.readBytes - kept.length;
    return `${omitted > 0 ? `[${omitted} bytes of earlier output omitted]\n` : ''}${kept}`;
  }

  /** Changes the pipe's owner, so that a child running as that user can reopen it. */
  giveTo(uid: number, gid: number): void {
    fchownSync(this.childEnd, uid, gid);
  }

  /**
   * Read or write as much as is possible now.
   * @returns whether any data has moved
   */
  transfer(): boolean {
    if (this.ownEnd === undefined) return false;
    return this.input ? this.write(this.ownEnd, this.input) : this.read(this.ownEnd);
  }

  /** Discards further output until the last writer has gone. A closed pipe would kill that writer with SIGPIPE. */
  release(): void {
    if (this.input) this.close();
    if (!this.isOpen) return;
    this.chunks.length = 0;
    this.keptBytes = 0;
    drained.add(this);
    const [oldest] = drained;
    if (drained.size > MAX_DRAINED_PIPES) oldest?.close();
    drainTimer ??= setInterval(() => {
      for (const pipe of drained) pipe.transfer();
    }, DRAIN_INTERVAL_MS).unref();
  }

  close(): void {
    if (drained.delete(this) && drained.size === 0) {
      clearInterval(drainTimer);
      drainTimer = undefined;
    }
    if (this.ownEnd !== undefined) this.libc.close(this.ownEnd);
    this.ownEnd = undefined;
  }

  private read(fd: number): boolean {
    for (let reads = 0; reads < MAX_READS; reads++) {
      const count = this.libc.read(fd, scratch, scratch.length);
      if (count === 0) this.close();
      if (count <= 0) return reads > 0;
      if (count > scratch.length / 2 && !this.isEnlarged) {
        // Enlarge the buffer, because it limits how much the program can write between two polls.
        this.libc.fcntl(fd, F_SETPIPE_SZ, PIPE_BYTES);
        this.isEnlarged = true;
      }
      if (!drained.has(this)) this.keep(scratch.subarray(0, count));
    }
    return true;
  }

  private keep(bytes: Buffer): void {
    this.chunks.push(Buffer.from(bytes));
    this.keptBytes += bytes.length;
    this.readBytes += bytes.length;
    const limit = this.hasOverflowed ? 0 : MAX_OUTPUT_BYTES[this.use] + scratch.length;
    while (this.keptBytes > limit) this.keptBytes -= (this.chunks.shift() as Buffer).length;
  }

  private write(fd: number, input: Uint8Array): boolean {
    try {
      this.input = input.subarray(writeSync(fd, input));
      if (this.input.length === 0) this.close();
      return true;
    } catch (error) {
      // The child need not read its input.
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') this.close();
      return false;
    }
  }
}
