import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { setPriority } from 'node:os';
import { CibError } from '../../../cib/result/error.js';

/** Compression runs at low priority, so that it does not delay the transition that starts at the same time. */
const NICENESS = 10;
/** A text of this length takes about 0.1 s. */
const LARGE_TEXT = 256 * 1024;

/** With autogroups (sched(7)), a process's niceness counts only within its session, and each agent has its own. */
function deprioritise(pid: number, hasOwnSession: boolean): void {
  try {
    setPriority(pid, NICENESS);
    if (hasOwnSession) writeFileSync(`/proc/${pid}/autogroup`, String(NICENESS));
  } catch {
    // The process has exited or already has a lower priority, or the kernel has no autogroups.
  }
}

/**
 * Compresses a text into a file, asynchronously.
 * @throws CibError `compression`, and system errors
 */
export async function bzip2To(path: string, text: string | Uint8Array): Promise<void> {
  // The existing file may be a link to another user's.
  await rm(path, { force: true });
  const file = await open(path, 'wx', 0o600);
  await compress(text, file.fd, path).finally(() => file.close());
}

function compress(text: string | Uint8Array, fd: number, path: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const fail = (message: string) => reject(new CibError('compression', message, { file: path }));
    const detached = text.length >= LARGE_TEXT;
    const child = spawn('bzip2', ['-c'], { stdio: ['pipe', fd, 'ignore'], detached });
    if (child.pid !== undefined) deprioritise(child.pid, detached);
    child.on('error', ({ message }) => fail(`cannot run bzip2: ${message}`));
    child.on('close', (status) => (status === 0 ? resolve() : fail(`bzip2 exited with status ${status}`)));
    child.stdin?.on('error', () => {});
    child.stdin?.end(text);
  });
}
