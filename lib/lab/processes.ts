import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { NODE_MARK } from '../os/lab.js';
import { startTimeOf } from '../os/processes/process.js';

const KILL_TIMEOUT_MS = 30_000;
const EXEC_TIMEOUT_MS = 1000;
const PID = /^\d+$/;

/** Undefined if the process has exited, or belongs to another user. */
function fromProc<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

const pidNamespaceOf = (pid: number | 'self'): string | undefined =>
  fromProc(() => readlinkSync(`/proc/${pid}/ns/pid`));

const sleepOneMs = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);

/** Whether /proc/PID/environ was empty only because the process was in execve(2), as during a daemon's respawn. */
function wasInExec(pid: number): boolean {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  const { 20: size, 23: codeStart, 47: start, 48: end } = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return size !== '0' && (codeStart === '0' || start !== end);
}

function readEnvironment(pid: number): readonly string[] {
  for (let waitedMs = 0; ; waitedMs++) {
    const text = readFileSync(`/proc/${pid}/environ`, 'utf8');
    if (text !== '' || waitedMs === EXEC_TIMEOUT_MS || !wasInExec(pid)) return text.split('\0');
    sleepOneMs();
  }
}

const environmentOf = (pid: number): readonly string[] => fromProc(() => readEnvironment(pid)) ?? [];

/** Any user can set a node's mark, and root must not enter that user's namespaces. */
const isOwn = (pid: number): boolean => statusField(pid, 'Uid') === process.getuid?.();

/** NaN if the process has exited. */
function statusField(pid: number, name: 'Uid' | 'PPid'): number {
  const status = fromProc(() => readFileSync(`/proc/${pid}/status`, 'latin1')) ?? '';
  return Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(status)?.[1]);
}

const allProcesses = (): number[] =>
  readdirSync('/proc')
    .filter((name) => PID.test(name))
    .map(Number);

/** Directories of this user's labs that run here. */
export function runningLabs(): readonly string[] {
  const start = `${NODE_MARK}=`;
  const marks = allProcesses()
    .filter(isOwn)
    .flatMap((pid) => environmentOf(pid).filter((one) => one.startsWith(start)));
  return [...new Set(marks.map((mark) => dirname(mark.slice(start.length))))];
}

/** The process that started first. After process ids have wrapped, the lowest id can belong to a short-lived one. */
export function oldestOf(processes: readonly number[]): number | undefined {
  const started = processes.map((pid) => ({ pid, time: Number(startTimeOf(pid)) }));
  return started.filter(({ time }) => !Number.isNaN(time)).sort((a, b) => a.time - b.time)[0]?.pid;
}

/** The processes in a node's own PID namespace, if it has one. */
export function namespacedProcessesOf(directory: string): number[] {
  return membersOf(directory).namespaced;
}

/** Processes that belong to a node of a lab: its daemons, and the processes that their agents started. */
export function processesOf(directory: string): number[] {
  const { marked, namespaced } = membersOf(directory);
  return [...new Set([...marked, ...namespaced])];
}

function membersOf(directory: string): { readonly marked: number[]; readonly namespaced: number[] } {
  const mark = `${NODE_MARK}=${directory}`;
  const all = allProcesses();
  const marked = all.filter((pid) => environmentOf(pid).includes(mark));
  const namespaces = new Set(marked.filter(isOwn).map(pidNamespaceOf));
  for (const known of [pidNamespaceOf('self'), undefined]) namespaces.delete(known);
  // Some programs, such as PostgreSQL, overwrite their environment.
  return { marked, namespaced: namespaces.size === 0 ? [] : all.filter((pid) => namespaces.has(pidNamespaceOf(pid))) };
}

/** Whether one of the first three words of a process's command line names one of these programs. */
function isProgram(pid: number, programs: readonly string[]): boolean {
  const words = fromProc(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8'))?.split('\0', 3) ?? [];
  return words.some((word) => programs.includes(basename(word)));
}

export const runsProgram = (directory: string, program: string): boolean =>
  processesOf(directory).some((pid) => isProgram(pid, [program]));

/** Kills programs of a node, but not their children. */
export function killPrograms(directory: string, programs: readonly string[]): void {
  killAll(() => processesOf(directory).filter((pid) => isProgram(pid, programs)));
}

/**
 * Send a signal to all processes of a node.
 * @returns how many there were
 */
export function signalNode(directory: string, signal: NodeJS.Signals): number {
  const processes = processesOf(directory);
  send(processes, signal);
  if (signal === 'SIGCONT') send(nsenterParentsOf(processes), signal);
  return processes.length;
}

/** The parent nsenter processes. nsenter stops when its child stops, and needs SIGCONT before it can reap the child. */
const nsenterParentsOf = (processes: readonly number[]): number[] =>
  processes.map((pid) => statusField(pid, 'PPid')).filter((pid) => isProgram(pid, ['nsenter']));

function send(processes: readonly number[], signal: NodeJS.Signals): void {
  for (const pid of processes) {
    try {
      process.kill(pid, signal);
    } catch {
      // The process has already exited.
    }
  }
}

/** Kill all processes of a node. When this returns, its ports are free. */
export function killNode(directory: string): void {
  killAll(() => processesOf(directory));
}

/** Kills several loopback nodes at once, so that none of them observes another's failure. */
export function killNodes(directories: readonly string[]): void {
  const marks = new Set(directories.map((directory) => `${NODE_MARK}=${directory}`));
  killAll(() => allProcesses().filter((pid) => environmentOf(pid).some((variable) => marks.has(variable))));
}

function killAll(find: () => readonly number[]): void {
  // Repeat, because the launcher may have spawned new processes during the previous pass.
  for (let found = find(); found.length > 0; found = find()) {
    const waiting = nsenterParentsOf(found);
    send(found, 'SIGKILL');
    send(waiting, 'SIGCONT');
    // An exiting process has no environment, but still holds its sockets.
    for (let waitedMs = 0; found.some(startTimeOf); waitedMs++) {
      if (waitedMs === KILL_TIMEOUT_MS)
        throw new CibError('ETIME', `Timed out killing processes ${found.filter(startTimeOf).join(', ')}`);
      sleepOneMs();
    }
  }
}
