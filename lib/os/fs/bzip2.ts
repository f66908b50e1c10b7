import { spawn } from 'node:child_process';
import { open, rm } from 'node:fs/promises';
import { setPriority } from 'node:os';
import { CibError } from '../../../cib/result/error.js';

/** Compression runs at low priority, so that it does not delay the transition that starts at the same time. */
const NICENESS = 10;

function deprioritise(pid: number): void {
  try {
    setPriority(pid, NICENESS);
  } catch {
    // The process has exited, or already has a lower priority.
  }
}

/** Compresses a text into a file, asynchronously. @throws CibError `compression`, and system errors */
export async function bzip2To(path: string, text: string): Promise<void> {
  // The existing file may be a link to another user's.
  await rm(path, { force: true });
  const file = await open(path, 'wx', 0o640);
  await compress(text, file.fd, path).finally(() => file.close());
}

function compress(text: string, fd: number, path: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const fail = (message: string) => reject(new CibError('compression', message, { file: path }));
    const child = spawn('bzip2', ['-c'], { stdio: ['pipe', fd, 'ignore'] });
    if (child.pid !== undefined) deprioritise(child.pid);
    child.on('error', ({ message }) => fail(`cannot run bzip2: ${message}`));
    child.on('close', (status) => (status === 0 ? resolve() : fail(`bzip2 exited with status ${status}`)));
    child.stdin?.on('error', () => {});
    child.stdin?.end(text);
  });
}
