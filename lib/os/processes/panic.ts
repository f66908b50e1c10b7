import { readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import type { Environment } from '../environment.js';
import { copyOf, isLab } from '../lab.js';
import type { Log } from '../logging/log.js';
import type { Credentials } from '../net/credentials.js';
import { powerOffSelf } from './lab-power.js';
import { startOf } from './process.js';
import { hostKernel, resetHost } from './reset.js';

/** A daemon asks with this exit status that nothing be started again. */
export const FATAL = 100;
/** The same, and that the host be ended at once: what runs here may run elsewhere already. */
export const PANIC = 101;

/** A file of proc(5) about a process; empty if that has ended. */
function aboutProcess(pid: number, file: 'cmdline' | 'comm' | 'status'): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

/** Whether a process is one of sbd's. Anybody can take that name: only root's count. */
const isSbd = (pid: number): boolean =>
  aboutProcess(pid, 'comm') === 'sbd\n' && /^Uid:\s+0\s/m.test(aboutProcess(pid, 'status'));

/** Pacemaker's tools are kept out, too: they would take sbd's CIB for the cluster's. */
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
    .find((pid) => isSbd(pid) && aboutProcess(pid, 'cmdline').startsWith(`sbd: ${role}`));
}

/** The processes of the host itself, on any Linux (`PROC_PID_INIT_INO`). Among others the first one is a guest, too. */
const HOST_PROCESSES = 'pid:[4026531836]';

/** Whether this process is among the host's own, and on its network: a node in a namespace is a guest here. */
function isHostItself(): boolean {
  try {
    if (readlinkSync('/proc/self/ns/pid') !== HOST_PROCESSES) return false;
    return readlinkSync('/proc/self/ns/net') === readlinkSync('/proc/1/ns/net');
  } catch {
    // Who may not even look at it has no business to end it.
    return false;
  }
}

/** End this host, without a word to anybody. @returns only if nothing could */
export function panic(env: Environment, log: Log, { viaSbd = true } = {}): void {
  const copy = copyOf(env);
  if (copy !== undefined) powerOffSelf(copy, env['METRONOME_NODE'] ?? '');
  // A cluster in a directory of its own is a guest here: it ends itself, and nothing else.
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

/** Only a parent learns an exit status: a daemon that has outlived its launcher sees to its `PANIC` itself. */
export function panicIfOrphaned(env: Environment, log: Log): void {
  if (env['METRONOME_RUN'] === undefined) return;
  const launcher = process.ppid;
  const start = startOf(launcher);
  // Before the logs are flushed, which can block.
  process.prependOnceListener('exit', (status) => {
    if (status !== PANIC || (launcher !== 1 && startOf(launcher) === start)) return;
    if (process.getuid?.() === 0 || isLab(env)) panic(env, log);
    else writeFileSync(panicRequest(process.pid), '');
  });
}
