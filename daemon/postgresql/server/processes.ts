/** Finds and stops the processes of a server. */

import { closeSync, constants, openSync, readlinkSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { realSleep } from '../../../lib/clients/cib/changes.js';
import { listDirectory, readIfReadable } from '../../../lib/os/fs/read.js';
import { unlessGone } from '../../../lib/os/processes/login-sessions.js';
import type { ProcessId } from '../../../lib/os/processes/process.js';
import { startTimeOf, statOf } from '../../../lib/os/processes/process.js';
import { sinceBoot } from '../run-files.js';
import { ROLE } from './names.js';

const POLL_MS = 25;
/** For an immediate shutdown, and again after SIGKILL. */
const EXIT_TIMEOUT_MS = 5000;
/** From the moment that a shutdown waits for nothing else. */
const ARCHIVER_GRACE_MS = 3000;
/** For other consumers of the WAL than the standbys, from the request for a shutdown. */
const CONSUMER_GRACE_MS = 1000;

export const identify = (pid: number): ProcessId => ({ pid, start: startTimeOf(pid) });

export const isAlive = (id: ProcessId | undefined): id is ProcessId =>
  id?.start !== undefined && startTimeOf(id.pid) === id.start;

export function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // It has exited.
  }
}

/** @returns whether the condition came to hold in time */
export async function waitUntil(holds: () => boolean, timeoutMs: number): Promise<boolean> {
  for (const deadline = sinceBoot() + timeoutMs; !holds(); await realSleep(POLL_MS))
    if (sinceBoot() > deadline) return false;
  return true;
}

const parentOf = (pid: number): number => Number(statOf(pid)[1]);

/** The same path means another directory there. */
const isInContainer = (pid: number): boolean => /^NSpid:\t\d+\t/m.test(readIfReadable(`/proc/${pid}/status`) ?? '');

const isPostgres = (pid: number): boolean =>
  /^post(?:gres|master)$/m.test(readIfReadable(`/proc/${pid}/comm`) ?? '') &&
  startTimeOf(pid) !== undefined &&
  !isInContainer(pid);

/** The pid file is not trusted: it outlives a boot, and the database's user can write it. */
const servesFrom = (pid: number, datadir: string): boolean =>
  unlessGone(() => readlinkSync(`/proc/${pid}/cwd`)) === datadir ||
  (readIfReadable(`/proc/${pid}/cmdline`) ?? '').includes(`\0-D\0${datadir}\0`);

/** Includes the children that a killed postmaster has left. */
export function serverProcesses(datadir: string): number[] {
  const all = listDirectory('/proc').map(Number).filter(Number.isInteger).filter(isPostgres);
  const own = all.filter((pid) => servesFrom(pid, datadir));
  return all.filter((pid) => own.includes(pid) || own.includes(parentOf(pid)));
}

export interface Postmaster {
  readonly pid: number;
  readonly port: number;
  /** Empty until the server listens. */
  readonly socketDirectory: string;
  readonly isStopping: boolean;
  readonly launchId: string;
}

/** The process id and the start time in a pid file. */
export function launchIdIn(pidFile: string): string {
  const [pid, , start] = pidFile.split('\n');
  return `${pid} ${start}`;
}

export function findPostmaster(datadir: string): Postmaster | undefined {
  const text = readIfReadable(join(datadir, 'postmaster.pid')) ?? '';
  const lines = text.split('\n');
  const pid = Number(lines[0]);
  if (!isPostgres(pid) || !servesFrom(pid, datadir)) return undefined;
  const isStopping = lines[7]?.trim() === 'stopping';
  return { pid, port: Number(lines[3]), socketDirectory: lines[4] ?? '', isStopping, launchId: launchIdIn(text) };
}

/** The postmaster's children, each with its title, such as `startup recovering SEGMENT`. */
export function childrenOf({ pid: parent }: Pick<Postmaster, 'pid'>): { pid: number; title: string }[] {
  const listed = readIfReadable(`/proc/${parent}/task/${parent}/children`)?.split(' ') ?? listDirectory('/proc');
  return listed
    .map(Number)
    .filter((pid) => pid > 0 && parentOf(pid) === parent)
    .map((pid) => {
      const line = (readIfReadable(`/proc/${pid}/cmdline`) ?? '').replaceAll('\0', ' ').trim();
      // cluster_name follows the program's name.
      return { pid, title: line.replace(/^postgres: (?:.*?: )?/, '') };
    });
}

/** The control file's state: its offset, and its values after the shutdown of a primary and of a standby. */
const STATE = { offset: 16, shutDown: [1, 2] };

/** Root calls this, so it runs no program and follows no link. */
function hasShutdownCheckpoint(datadir: string): boolean {
  const state = new Int32Array(1);
  let fd: number | undefined;
  try {
    fd = openSync(join(datadir, 'global', 'pg_control'), constants.O_NOFOLLOW | constants.O_NONBLOCK);
    readSync(fd, state, 0, state.byteLength, STATE.offset);
  } catch {
    // The shutdown then gets all its time.
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
  return STATE.shutDown.includes(state[0] as number);
}

/** From version 18, the checkpointer and the I/O workers end after the archiver. */
const LAST_TO_END = /^(?:archiver|logger|stats collector|checkpointer|io worker)\b/;

/** Whether a shutdown has written its checkpoint, and has sent all WAL to the standbys. */
export function awaitsOnlyArchiver(datadir: string, pid: number): boolean {
  const titles = childrenOf({ pid }).map(({ title }) => title);
  return titles.length > 0 && titles.every((title) => LAST_TO_END.test(title)) && hasShutdownCheckpoint(datadir);
}

export const isSuspended = (pid: number): boolean => /^[Tt]$/.test(statOf(pid)[0] ?? '');

/** The CPU time of the server's processes, in ticks of 10 ms. */
export const cpuTicks = (datadir: string): number =>
  serverProcesses(datadir)
    .flatMap((pid) => statOf(pid).slice(11, 15))
    .reduce((sum, ticks) => sum + Number(ticks), 0);

/** A shutdown waits until each WAL sender's client has confirmed all WAL. */
function endConsumers(postmaster: ProcessId): void {
  for (const { pid, title } of childrenOf(postmaster))
    if (title.startsWith('walsender ') && !title.startsWith(`walsender ${ROLE} `)) signal(pid, 'SIGTERM');
}

/**
 * Asks for a fast shutdown, after `graceMs` for an immediate one, and then kills. Without a grace, it only kills.
 * @returns whether all processes have ended
 */
export async function stopServer(datadir: string, graceMs: number): Promise<boolean> {
  const postmaster = findPostmaster(datadir);
  if (postmaster && graceMs > 0 && !isSuspended(postmaster.pid)) {
    const id = identify(postmaster.pid);
    signal(id.pid, 'SIGINT');
    const isDone = (): boolean => !isAlive(id) || awaitsOnlyArchiver(datadir, id.pid);
    if (!(await waitUntil(isDone, CONSUMER_GRACE_MS))) endConsumers(id);
    const isWritten = await waitUntil(isDone, graceMs - CONSUMER_GRACE_MS);
    if (!(await waitUntil(() => !isAlive(id), isWritten ? ARCHIVER_GRACE_MS : 0))) signal(id.pid, 'SIGQUIT');
    await waitUntil(() => !isAlive(id), EXIT_TIMEOUT_MS);
  }
  return waitUntil(() => {
    const left = serverProcesses(datadir);
    for (const pid of left) signal(pid, 'SIGKILL');
    return left.length === 0;
  }, EXIT_TIMEOUT_MS);
}
