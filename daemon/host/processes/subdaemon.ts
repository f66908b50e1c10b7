import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { constants } from 'node:os';
import { basename, dirname, join } from 'node:path';

/** How a process ended. */
export type ProcessEnd =
  | { readonly kind: 'exited'; readonly status: number }
  | { readonly kind: 'signalled'; readonly signal: number; readonly name: string };

/** A command, and what comes before its own arguments. */
type Command = readonly [file: string, ...args: string[]];

const INSTALLED = ['/usr/libexec/pacemaker', '/usr/lib/pacemaker', '/usr/sbin', '/usr/local/sbin'];

const SOME_COMMAND = 'crm_attribute';

/**
 * How to run one of this project's programs, so that the process has its name: an executable that
 * was compiled goes by the name of the link that started it.
 */
export function commandFor(name: string): Command {
  const { execPath, argv } = process;
  if (/^(?:node|bun)/.test(basename(execPath))) return [execPath, argv[1] as string, name];
  const beside = [dirname(execPath), join(dirname(execPath), 'bin'), join(dirname(execPath), '..', '..', 'sbin')];
  const found = [...beside, ...INSTALLED].map((folder) => join(folder, name)).find((file) => existsSync(file));
  return found === undefined ? [execPath, name] : [found];
}

/** Where this project's commands are, for those who look for them by name; undefined if they are nowhere together. */
export function commandFolder(): string | undefined {
  const [file, main] = commandFor(SOME_COMMAND);
  // As JavaScript: beside `js` in a build, in `sbin` where it was installed
  const places =
    main === undefined ? [dirname(file)] : ['../../bin', '../../../../../sbin'].map((at) => join(main, at));
  return places.find((folder) => existsSync(join(folder, SOME_COMMAND)));
}

export interface DaemonProcess {
  readonly args?: readonly string[];
  /** That of this process if absent. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  /** Takes what it writes besides its log: a descriptor; its errors go where this process's do if absent. */
  readonly output?: number;
}

/** Start a daemon in a session of its own: what ends a terminal does not end it. */
export function startDaemon(
  name: string,
  ended: (end: ProcessEnd) => void,
  { args = [], environment = process.env, output }: DaemonProcess = {},
): ChildProcess {
  const [file, ...first] = commandFor(name);
  // The name that this process goes by is not the daemon's
  const { METRONOME_ARGV0: _, ...env } = environment;
  const child = spawn(file, [...first, ...args], {
    env,
    stdio: ['ignore', output ?? 'ignore', output ?? 'inherit'],
    detached: true,
  });
  child.on('error', () => ended({ kind: 'exited', status: 127 }));
  child.on('exit', (status, signal) => {
    if (signal) ended({ kind: 'signalled', signal: constants.signals[signal], name: signal });
    else ended({ kind: 'exited', status: status ?? 1 });
  });
  return child;
}

/** Run a program of this project in the background, for good. */
export function detach(name: string, args: readonly string[]): void {
  const [file, ...first] = commandFor(name);
  const { METRONOME_ARGV0: _, ...env } = process.env;
  spawn(file, [...first, ...args], { env, stdio: 'ignore', detached: true }).unref();
}
