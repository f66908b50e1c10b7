import { type ChildProcess, spawn } from 'node:child_process';

/** How a program ended. */
export type ProgramEnd = { readonly stdout: string; readonly stderr: string } & (
  | { readonly kind: 'exited'; readonly status: number }
  | { readonly kind: 'signalled'; readonly signal: NodeJS.Signals }
  /** Its time was over, and it was killed. */
  | { readonly kind: 'timeout' }
  /** The system did not start it: `ENOENT`, `EACCES` … */
  | { readonly kind: 'refused'; readonly code: string }
);

export interface ProgramOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Milliseconds it may take. */
  readonly timeout: number;
  /** For its standard input, which is empty otherwise. */
  readonly input?: string | Uint8Array | undefined;
  /** Kill only the program itself, not what it has started. */
  readonly alone?: boolean | undefined;
  /** Whom it runs as. */
  readonly user?: { readonly uid: number; readonly gid: number } | undefined;
}

export interface Program {
  readonly pid: number | undefined;
  readonly ended: Promise<ProgramEnd>;
  /** End it, and what it has started. */
  kill(): void;
}

/** Milliseconds between asking a program to end, so that it can put back what it holds, and killing it. */
const GRACE = 1000;
/** Milliseconds until a program that cannot be killed, as it waits for a dead disk, is given up. */
const LAST_WAIT = 5000;
/** Milliseconds in which the last output arrives. What a program leaves running may keep its pipes open for ever. */
const DRAIN = 20;
/** Characters that are kept of each output: the last. */
const LIMIT = 1024 * 1024;

/** Start a program in a process group of its own. */
export function startProgram(file: string, args: readonly string[], options: ProgramOptions): Program {
  const child = spawn(file, args, {
    env: { ...options.env },
    stdio: [options.input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe'],
    detached: true,
    ...options.user,
  });
  // It need not read what it is given.
  child.stdin?.on('error', () => {});
  child.stdin?.end(options.input);
  const signal = (name: NodeJS.Signals, group = !options.alone) => {
    if (child.pid === undefined) return;
    try {
      process.kill(group ? -child.pid : child.pid, name);
    } catch {
      // It has ended.
    }
  };
  const timers: NodeJS.Timeout[] = [];
  const later = (delay: number, callback: () => void) => void timers.push(setTimeout(callback, delay));
  let timedOut = false;
  let giveUp = () => {};
  const kill = () => {
    signal('SIGTERM');
    later(GRACE, () => signal('SIGKILL'));
    later(GRACE + LAST_WAIT, () => giveUp());
  };
  const ended = new Promise<ProgramEnd>((resolve) => {
    const output = collect(child);
    const end = (how: { kind: 'exited'; status: number } | { kind: 'signalled'; signal: NodeJS.Signals }) => {
      for (const timer of timers) clearTimeout(timer);
      // What it left in its group would go on with what was given up.
      if (timedOut) signal('SIGKILL');
      const finish = () => {
        resolve(timedOut ? { kind: 'timeout', ...output } : { ...how, ...output });
        child.stdout?.destroy();
        child.stderr?.destroy();
      };
      const draining = setTimeout(() => setImmediate(finish), DRAIN);
      child.once('close', () => {
        clearTimeout(draining);
        finish();
      });
    };
    giveUp = () => end({ kind: 'signalled', signal: 'SIGKILL' });
    child.once('exit', (status, by) =>
      end(by === null ? { kind: 'exited', status: status ?? 1 } : { kind: 'signalled', signal: by }),
    );
    child.once('error', ({ code = 'EIO' }: NodeJS.ErrnoException) => {
      for (const timer of timers) clearTimeout(timer);
      resolve({ kind: 'refused', code, ...output });
    });
  });
  later(Math.min(options.timeout, 0x7fff_ffff), () => {
    timedOut = true;
    kill();
  });
  return { pid: child.pid, ended, kill };
}

function collect(child: ChildProcess): { stdout: string; stderr: string } {
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const) {
    child[name]?.setEncoding('utf8').on('data', (text: string) => {
      output[name] = (output[name] + text).slice(-LIMIT);
    });
  }
  return output;
}
