import { type Libc, loadLibc } from '../ffi/libc.js';
import { MAX_OUTPUT_BYTES, type OutputUse, Pipe } from './pipes.js';
import { spawnProcess } from './spawn.js';

export interface Printed {
  readonly stdout: string;
  readonly stderr: string;
}

/** How a program ended. */
export type ProgramEnd = Printed & Outcome;

type Outcome =
  | { readonly kind: 'exited'; readonly status: number }
  | { readonly kind: 'signalled'; readonly signal: NodeJS.Signals }
  /** It was killed at its timeout. */
  | { readonly kind: 'timeout' }
  /** It has exited, but its data exceeds the limit and was discarded. */
  | { readonly kind: 'overflow' }
  /** It could not be spawned: `ENOENT`, `EACCES` … */
  | { readonly kind: 'refused'; readonly code: string };

export function endText(end: Outcome): string {
  if (end.kind === 'exited') return `exited with status ${end.status}`;
  if (end.kind === 'signalled') return `terminated by ${end.signal}`;
  if (end.kind === 'overflow') return `printed more than ${MAX_OUTPUT_BYTES.data / 2 ** 20} MiB`;
  return end.kind === 'timeout' ? 'timed out' : `could not be executed (${end.code})`;
}

export interface ProgramOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Milliseconds. */
  readonly timeout: number;
  /**
   * `data` if the caller parses the standard output, which must then be complete. No amount of `diagnostics` changes
   * the outcome. Standard error is always diagnostics.
   */
  readonly stdout: OutputUse;
  /** The program's standard input; empty by default. */
  readonly input?: string | Uint8Array | undefined;
  /** Standard error goes to standard output, in the order of writing. */
  readonly mergesOutput?: boolean | undefined;
  /** Kill only the program, not its process group. */
  readonly spareGroup?: boolean | undefined;
  /** Keep it in this process's group, so that it is killed with that group. Needs `spareGroup`. */
  readonly sharesGroup?: boolean | undefined;
  /** The program's umask and soft limit of open files; inherited by default. */
  readonly limits?: { readonly umask: number; readonly openFiles: number } | undefined;
  readonly onSpawn?: ((pid: number) => void) | undefined;
  readonly user?: { readonly uid: number; readonly gid: number } | undefined;
}

export interface Program {
  /** Undefined until it has been started. */
  readonly pid: number | undefined;
  readonly ended: Promise<ProgramEnd>;
  /** Its output so far, while it runs. */
  printed(): Printed;
  /** Terminates it, with its process group unless `spareGroup` is set. */
  kill(): void;
}

// These times concern local processes only, so they need not follow the cluster's timing.

/** The grace period between SIGTERM and SIGKILL, in which a program can clean up. */
const KILL_DELAY_MS = 1000;
/** How long to wait after SIGKILL before abandoning a program that is in uninterruptible sleep. */
const EXIT_TIMEOUT_MS = 5000;
/** The wait for output after the exit. Background children may keep the pipes open indefinitely. */
const DRAIN_TIMEOUT_MS = 20;
/** Pipes are polled at the shortest interval while data flows, with exponential backoff otherwise. */
const POLL_MS = { shortest: 1, first: 50, longest: 250 } as const;
const RETRY_INTERVAL_MS = 100;
/** Temporary resource shortages, and an executable that is being written. */
const TRANSIENT_ERRORS: ReadonlySet<string> = new Set(['EAGAIN', 'EMFILE', 'ENFILE', 'ENOMEM', 'ETXTBSY']);
const RLIMIT_NOFILE = 7;
const F_DUPFD_CLOEXEC = 1030;
/** Descriptors that the runtime may open in order to spawn. */
const SPARE_DESCRIPTORS = 16;

let loading: Promise<Libc> | undefined;

/**
 * Starts a program, by default in its own process group. It never throws: a transient spawn error is retried until the
 * timeout, and any other becomes the result.
 */
export const startProgram = (file: string, args: readonly string[], options: ProgramOptions): Program =>
  new RunningProgram(file, args, options);

class RunningProgram implements Program {
  pid: number | undefined;
  readonly ended: Promise<ProgramEnd>;
  private resolve: (end: ProgramEnd) => void = () => {};
  /** Standard output, standard error and, if there is any, input. */
  private pipes: Pipe[] = [];
  private readonly timers = new Set<NodeJS.Timeout>();
  private state: 'running' | 'killed' | 'timeout' | 'ended' = 'running';
  private spawnErrorCode = 'ETIME';

  constructor(
    file: string,
    args: readonly string[],
    private readonly options: ProgramOptions,
  ) {
    this.ended = new Promise((resolve) => {
      this.resolve = resolve;
    });
    loading ??= loadLibc();
    loading.then(
      (libc) => {
        if (this.state !== 'running') return;
        this.later(Math.min(options.timeout, 0x7fff_ffff), () => this.terminate('timeout'));
        this.attempt(libc, file, args);
      },
      () => {
        loading = undefined;
        this.finish({ kind: 'refused', code: 'ELIBACC' });
      },
    );
  }

  kill = (): void => this.terminate('killed');

  printed(): Printed {
    const [stdout, stderr] = this.pipes;
    return { stdout: stdout?.text ?? '', stderr: stderr?.text ?? '' };
  }

  private attempt(libc: Libc, file: string, args: readonly string[]): void {
    const failed = (error: unknown) => {
      const { code = 'EIO' } = error as NodeJS.ErrnoException;
      for (const pipe of this.pipes) pipe.close();
      if (this.state !== 'running') return;
      this.spawnErrorCode = code;
      // As execvp(3) does for a script without #!
      if (code === 'ENOEXEC' && file !== '/bin/sh') this.attempt(libc, '/bin/sh', [file, ...args]);
      else if (TRANSIENT_ERRORS.has(code)) this.later(RETRY_INTERVAL_MS, () => this.attempt(libc, file, args));
      else this.finish({ kind: 'refused', code });
    };
    try {
      this.spawn(libc, file, args, failed);
    } catch (error) {
      failed(error);
    }
  }

  private spawn(libc: Libc, file: string, args: readonly string[], failed: (error: unknown) => void): void {
    const { env, input, user, limits, sharesGroup } = this.options;
    this.pipes = [];
    try {
      const open = (use: OutputUse, data?: Uint8Array) => {
        const pipe = new Pipe(libc, use, data);
        this.pipes.push(pipe);
        if (user) pipe.giveTo(user.uid, user.gid);
        if (data) pipe.transfer();
        return pipe.childEnd;
      };
      const stdout = open(this.options.stdout);
      const own = open('diagnostics');
      const stderr = this.options.mergesOutput ? stdout : own;
      const stdio = [input === undefined ? 'ignore' : open('data', Buffer.from(input)), stdout, stderr] as const;
      // Check for a free descriptor first. Bun opens one after the fork, and a failure at that point would make us
      // retry a program that has already run.
      const spare = libc.fcntl(stdout, F_DUPFD_CLOEXEC, 0);
      if (spare < 0) throw Object.assign(new Error('no free descriptor'), { code: 'EMFILE' });
      libc.close(spare);
      const start = () =>
        spawnProcess(file, args, { env, stdio, user, detached: !sharesGroup, exited: this.exited, failed });
      this.pid = limits ? withLimits(libc, limits, stderr, start) : start();
    } finally {
      for (const { childEnd } of this.pipes) libc.close(childEnd);
    }
    if (this.pid === undefined) return;
    this.options.onSpawn?.(this.pid);
    this.poll(POLL_MS.first);
  }

  private transfer(): boolean {
    return this.pipes.filter((pipe) => pipe.transfer()).length > 0;
  }

  private poll(delay: number): void {
    this.later(delay, () => this.poll(this.transfer() ? POLL_MS.shortest : Math.min(2 * delay, POLL_MS.longest)));
  }

  private terminate(why: 'killed' | 'timeout'): void {
    if (this.state !== 'running') return;
    this.state = why;
    if (this.pid === undefined) {
      this.finish({ kind: 'refused', code: why === 'killed' ? 'ECANCELED' : this.spawnErrorCode });
      return;
    }
    this.signal('SIGTERM');
    this.later(KILL_DELAY_MS, () => this.signal('SIGKILL'));
    this.later(KILL_DELAY_MS + EXIT_TIMEOUT_MS, () => this.exited(null, 'SIGKILL'));
  }

  private signal(name: NodeJS.Signals): void {
    try {
      if (this.pid !== undefined) process.kill(this.options.spareGroup ? this.pid : -this.pid, name);
    } catch {
      // The process has already exited.
    }
  }

  private readonly exited = (status: number | null, signal: NodeJS.Signals | null): void => {
    const { state } = this;
    if (state === 'ended') return;
    this.state = 'ended';
    // Its children must not continue the aborted action.
    if (state !== 'running' && !this.options.spareGroup) this.signal('SIGKILL');
    const own: Outcome = signal === null ? { kind: 'exited', status: status ?? 1 } : { kind: 'signalled', signal };
    const outcome: Outcome = state === 'timeout' ? { kind: 'timeout' } : own;
    this.transfer();
    if (this.pipes.some(({ isOpen }) => isOpen)) this.later(DRAIN_TIMEOUT_MS, () => this.finish(outcome));
    else this.finish(outcome);
  };

  private finish(outcome: Outcome): void {
    this.state = 'ended';
    for (const timer of this.timers) clearTimeout(timer);
    this.transfer();
    const hasOverflowed = outcome.kind === 'exited' && this.pipes[0]?.hasOverflowed;
    this.resolve({ ...(hasOverflowed ? { kind: 'overflow' } : outcome), ...this.printed() });
    for (const pipe of this.pipes) pipe.release();
  }

  private later(delay: number, callback: () => void): void {
    const timer = setTimeout(() => {
      this.timers.delete(timer);
      callback();
    }, delay);
    this.timers.add(timer);
  }
}

/** Soft and hard limit, of this process and for a child. Shared for the same reason as the buffers of `Pipe`. */
const ownLimit = new BigUint64Array(2);
const childLimit = new BigUint64Array(2);

/**
 * A child inherits its limits, so this process adopts them while it spawns. If it has too many files open for that,
 * the child's limit is lowered right after its start.
 * @param lastOpened the descriptor that was opened last: no lower one is free
 */
function withLimits(
  libc: Libc,
  { umask, openFiles }: NonNullable<ProgramOptions['limits']>,
  lastOpened: number,
  start: () => number | undefined,
): number | undefined {
  libc.prlimit(0, RLIMIT_NOFILE, null, ownLimit);
  const hard = ownLimit[1] as bigint;
  childLimit[0] = openFiles < hard ? BigInt(openFiles) : hard;
  childLimit[1] = hard;
  const hasRoom = 2 * (lastOpened + SPARE_DESCRIPTORS) < openFiles;
  const ownUmask = process.umask(umask);
  if (hasRoom) libc.prlimit(0, RLIMIT_NOFILE, childLimit, null);
  try {
    const pid = start();
    if (!hasRoom && pid !== undefined) libc.prlimit(pid, RLIMIT_NOFILE, childLimit, null);
    return pid;
  } finally {
    if (hasRoom) libc.prlimit(0, RLIMIT_NOFILE, ownLimit, null);
    process.umask(ownUmask);
  }
}
