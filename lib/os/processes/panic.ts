import { readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import type { Environment } from '../environment.js';
import { isLab, labCopyDirectory } from '../lab.js';
import type { Log } from '../logging/log.js';
import type { Credentials } from '../net/credentials.js';
import { powerOffSelf } from './lab-power.js';
import { startTimeOf } from './process.js';
import { hostKernel, resetHost } from './reset.js';

/** The exit status by which a daemon prevents any respawn. */
export const FATAL = 100;
/** Like `FATAL`, but also resets the host at once, because its resources may already run elsewhere. */
export const PANIC = 101;
/** `fencing-loop-limit` keeps the node out. It runs no resources, and the launcher stops it cleanly. */
export const HELD = 120;
/** The controller has given up at `shutdown-escalation`, so the launcher must not try again with another one. */
export const SHUTDOWN_TIMED_OUT = 124;

/** Reads a file in /proc/PID; empty if the process has exited. */
function readProcFile(pid: number, file: 'cmdline' | 'comm' | 'status'): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

/** Whether a process belongs to sbd. Any user can choose that name, so it must also run as root. */
const isSbd = (pid: number): boolean =>
  readProcFile(pid, 'comm') === 'sbd\n' && /^Uid:\s+0\s/m.test(readProcFile(pid, 'status'));

/** Pacemaker's tools are rejected too: they would mistake sbd's CIB for the cluster's. */
export const isSbdWatcher = ({ uid, pid }: Credentials): boolean => uid === 0 && isSbd(pid);

/** Whether a process has a watchdog device open. */
export function holdsWatchdog(pid: number): boolean {
  const directory = `/proc/${pid}/fd`;
  try {
    return readdirSync(directory).some((fd) => readlinkSync(`${directory}/${fd}`).startsWith('/dev/watchdog'));
  } catch {
    return false;
  }
}

/** One of the processes of the sbd daemon. The inquisitor feeds the watchdog. */
export function findSbd(
  env: Environment,
  role: 'inquisitor' | 'watcher: Pacemaker' = 'inquisitor',
): number | undefined {
  if (isLab(env)) return undefined;
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .find((pid) => isSbd(pid) && readProcFile(pid, 'cmdline').startsWith(`sbd: ${role}`));
}

/** The initial PID namespace (`PROC_PID_INIT_INO`). Comparing with PID 1 would also match in a container. */
const INITIAL_PID_NAMESPACE = 'pid:[4026531836]';

/** Whether this process is in the host's PID and network namespaces. Otherwise it must not reset the host. */
function isHostItself(): boolean {
  try {
    if (readlinkSync('/proc/self/ns/pid') !== INITIAL_PID_NAMESPACE) return false;
    return readlinkSync('/proc/self/ns/net') === readlinkSync('/proc/1/ns/net');
  } catch {
    // A process without access to these links must not reset the host.
    return false;
  }
}

/** Resets this host without a clean shutdown. It returns if sbd does the reset, or if none is possible. */
export function panic(env: Environment, log: Log, { viaSbd = true } = {}): void {
  const copy = labCopyDirectory(env);
  if (copy !== undefined) powerOffSelf(copy, env['METRONOME_NODE'] ?? '');
  // A lab node must never reset its host.
  if (env['METRONOME_DIR'] !== undefined) return;
  const sbd = viaSbd ? findSbd(env) : undefined;
  if (sbd !== undefined) {
    log('error', `Signaling sbd[${sbd}] to panic the system`);
    try {
      process.kill(sbd, 'SIGKILL');
      return;
    } catch (error) {
      log('error', `Could not signal sbd: ${(error as Error).message}`);
    }
  }
  if (!isHostItself()) return;
  resetHost(env['PCMK_panic_action'] || 'reboot', hostKernel, log);
}

/** Only root can reset the host: an orphan that runs as hacluster leaves this file for the next launcher. */
export const panicRequest = (pid: number): string => `/run/metronome/panic-${pid}`;

/** Only a parent gets an exit status, so a daemon that has outlived its launcher handles `PANIC` itself. */
export function panicIfOrphaned(env: Environment, log: Log): void {
  if (env['METRONOME_RUN'] === undefined) return;
  const launcher = process.ppid;
  const start = startTimeOf(launcher);
  // Run before the exit handler that flushes the logs, because flushing can block.
  process.prependOnceListener('exit', (status) => {
    if (status !== PANIC || (launcher !== 1 && startTimeOf(launcher) === start)) return;
    if (process.getuid?.() === 0 || isLab(env)) panic(env, log);
    else writeFileSync(panicRequest(process.pid), '');
  });
}
