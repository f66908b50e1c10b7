import { readdirSync, readFileSync } from 'node:fs';
import { NODE_MARK } from '../lab.js';

/** Identifies the host's current boot. */
export function bootId(): string {
  return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
}

/** Identifies this start of the node's cluster services; without a launcher, this boot. */
export const runId = (env: Readonly<Record<string, string | undefined>>): string => env['METRONOME_RUN'] ?? bootId();

/** Identifies this boot of the node. A lab's nodes share the host's kernel, so each run of their daemons is a boot. */
export const nodeBootId = (env: Readonly<Record<string, string | undefined>>): string =>
  env[NODE_MARK] === undefined ? bootId() : runId(env);

/** The fields of /proc/PID/stat from the state on (proc(5)); none if the process is gone. */
export function statOf(pid: number | string): string[] {
  try {
    // The command name is in parentheses and can contain any character.
    const [, rest = ''] = /.*\) (.*)/s.exec(readFileSync(`/proc/${pid}/stat`, 'utf8')) ?? [];
    return rest.split(' ');
  } catch {
    return [];
  }
}

export interface ProcessId {
  readonly pid: number;
  /** By `startTimeOf`. */
  readonly start: string | undefined;
}

/** A process's start time in ticks since boot, which detects a reused pid. Undefined if it has exited. */
export function startTimeOf(pid: number | string): string | undefined {
  const { 0: state, 17: threads, 19: start } = statOf(pid);
  // The main thread can be a zombie while other threads still hold the files open.
  return (state === 'Z' || state === 'X') && Number(threads) <= 1 ? undefined : start;
}

/** The ids of the processes in a process group. */
export const membersOf = (group: number): number[] =>
  readdirSync('/proc')
    .map(Number)
    .filter((pid) => Number.isInteger(pid) && Number(statOf(pid)[2]) === group);

/** How many files this process may have open. */
export function descriptorLimit(): number {
  const [, soft] = /^Max open files\s+(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8')) ?? [];
  return soft === undefined ? 1024 : Number(soft);
}

/** Yields to the event loop, so that pending input is read first. */
export function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** Resolves when one of the signals arrives. */
export function onSignals(signals: readonly NodeJS.Signals[]): Promise<NodeJS.Signals> {
  return new Promise((resolve) => {
    for (const signal of signals) process.once(signal, resolve);
  });
}

/** Resolves at a stop signal. A repeated SIGTERM does not cut its shutdown short. */
export function onStopSignal(): Promise<unknown> {
  process.on('SIGTERM', () => {});
  return onSignals(['SIGTERM', 'SIGINT']);
}

/** Pacemaker's daemons control their blackbox with these signals. Unlike `SIG_IGN`, a handler is not inherited by agents. */
export function ignoreDebugSignals(): void {
  for (const signal of ['SIGUSR1', 'SIGUSR2', 'SIGTRAP'] as const) process.on(signal, () => {});
}
