import { readFileSync } from 'node:fs';
import { NODE_MARK } from '../lab.js';

/** Names the host's current boot; the same text until it restarts. */
export function bootId(): string {
  return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
}

/** Names what the state of a node belongs to: this start of its cluster, or this boot if nobody says more. */
export const runId = (env: Readonly<Record<string, string | undefined>>): string => env['METRONOME_RUN'] ?? bootId();

/** Identifies this boot of the node. A lab's nodes share the host's kernel, so each run of their daemons is a boot. */
export const nodeBootId = (env: Readonly<Record<string, string | undefined>>): string =>
  env[NODE_MARK] === undefined ? bootId() : runId(env);

/** When a process was started, in ticks since the boot: with its id, that names it. Undefined if it has ended. */
export function startOf(pid: number | string): string | undefined {
  try {
    // The name of the program is in brackets and may hold anything: what counts is behind it (proc(5)).
    const [, rest = ''] = /.*\) (.*)/s.exec(readFileSync(`/proc/${pid}/stat`, 'utf8')) ?? [];
    const { 0: state, 17: threads, 19: start } = rest.split(' ');
    // The first thread may be over while others still have all files open.
    return (state === 'Z' || state === 'X') && Number(threads) <= 1 ? undefined : start;
  } catch {
    return undefined;
  }
}

/** How many files this process may have open. */
export function descriptorLimit(): number {
  const [, soft] = /^Max open files\s+(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8')) ?? [];
  return soft === undefined ? 1024 : Number(soft);
}

/** Let what has arrived meanwhile be read first. */
export function afterReading(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** Settles when one of the signals arrives. */
export function onSignals(signals: readonly NodeJS.Signals[]): Promise<NodeJS.Signals> {
  return new Promise((resolve) => {
    for (const signal of signals) process.once(signal, resolve);
  });
}

/** Settles when a daemon is asked to stop. A repeated SIGTERM does not cut its shutdown short. */
export function onStopSignal(): Promise<unknown> {
  process.on('SIGTERM', () => {});
  return onSignals(['SIGTERM', 'SIGINT']);
}

/** Pacemaker's daemons control their blackbox with these signals. Unlike `SIG_IGN`, a handler is not inherited by agents. */
export function ignoreDebugSignals(): void {
  for (const signal of ['SIGUSR1', 'SIGUSR2', 'SIGTRAP'] as const) process.on(signal, () => {});
}
