import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { constants } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { BUILD } from '../build.js';
import { executablePath } from '../executable.js';
import { HEAP_CAP, isOvercommitStrict, SMALL_RESERVATIONS } from '../overcommit.js';

/** How a process ended. */
export type ProcessEnd =
  | { readonly kind: 'exited'; readonly status: number }
  | { readonly kind: 'signalled'; readonly signal: number; readonly name: string };

/** An executable and its leading arguments. */
type Command = readonly [file: string, ...args: string[]];

/** Whether this runs as JavaScript instead of as the executable. */
export const isScript = (): boolean => /^(?:node|bun)/.test(basename(executablePath()));

/** The name of our `crm` on other nodes. Where metronome-tools is installed, `crm` is crmsh. */
export const crmOnPeers = (): string => (basename(dirname(executablePath())) === 'metronome-tools' ? 'mcrm' : 'crm');

/** The directory next to `PREFIX/lib/metronome` in which the installer keeps each recent build, by build id. */
export const RETAINED_BUILDS = 'metronome-builds';

/**
 * The directory with this build's `bin` and `agents`. The retained copy is preferred: installing another version
 * does not touch it, so a daemon that respawns and the tools that agents call still match the running daemons.
 */
export function buildDirectory(): string {
  if (isScript()) return join(process.argv[1] ?? '', '..', '..');
  const own = dirname(executablePath());
  const retained = join(own, '..', RETAINED_BUILDS, BUILD.id);
  return existsSync(retained) ? retained : own;
}

/** The prefix that this build is installed under, such as `/usr`; undefined in a checkout. */
export const installPrefix = (): string | undefined =>
  /^(.*)\/lib\/metronome(?:-builds\/[^/]+)?$/.exec(buildDirectory())?.[1];

/**
 * How to run one of this build's programs, never another stack's of the same name. The process is named after the
 * link that starts it.
 */
export function commandFor(name: string): Command {
  if (isScript()) return [executablePath(), process.argv[1] as string, name];
  const link = join(buildDirectory(), 'bin', name);
  return existsSync(link) ? [link] : [executablePath(), name];
}

/** The directory of this build's commands, for PATH. When installed, it omits commands that would shadow Corosync's. */
export const commandDirectory = (): string | undefined =>
  ['sbin', 'bin'].map((name) => join(buildDirectory(), name)).find((path) => existsSync(join(path, 'crm_attribute')));

export interface DaemonProcess {
  readonly args?: readonly string[];
  /** By default, this process's environment. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  /** A descriptor for its stdout and stderr. By default stdout is discarded and stderr is inherited. */
  readonly output?: number;
}

/** Starts a daemon in its own session, so that the terminal's signals do not reach it. */
export function startDaemon(
  name: string,
  ended: (end: ProcessEnd) => void,
  { args = [], environment = process.env, output }: DaemonProcess = {},
): ChildProcess {
  const [file, ...first] = commandFor(name);
  // The daemon must not inherit this process's program name.
  const { METRONOME_ARGV0: _, ...env } = environment;
  // Daemons start concurrently. Without these limits, each would reserve all committable memory until it re-executes
  // itself.
  const bounds = !isScript() && isOvercommitStrict() && { ...SMALL_RESERVATIONS, ...HEAP_CAP };
  const child = spawn(file, [...first, ...args], {
    env: { ...env, ...bounds },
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

/** Runs one of our programs in the background, independent of this process. */
export function detach(name: string, args: readonly string[]): void {
  const [file, ...first] = commandFor(name);
  const { METRONOME_ARGV0: _, ...env } = process.env;
  spawn(file, [...first, ...args], { env, stdio: 'ignore', detached: true }).unref();
}
