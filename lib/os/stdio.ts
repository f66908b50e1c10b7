/**
 * The standard descriptors, without the runtime's streams. Merely reading `process.stdout` or `process.stderr` sets
 * `O_NONBLOCK` on a pipe or file, which the caller shares: its next program would then lose output.
 */
import { fstatSync, writeSync } from 'node:fs';
import { replaceControlCharacters } from './logging/printable.js';

/** The major number of /dev/null, /dev/zero and /dev/full. */
const MEMORY_DEVICES = 1;

/**
 * Writes all data synchronously, since the process may exit right after. A full or closed pipe is not an error. Control
 * sequences, which names in a CIB may contain, are replaced only on a terminal.
 */
export function writeAll(fd: number, data: string | Uint8Array): void {
  const bytes =
    typeof data === 'string' ? Buffer.from(mayBeTerminal(fd) ? replaceControlCharacters(data) : data) : data;
  for (let at = 0; at < bytes.length; ) {
    try {
      at += writeSync(fd, bytes, at);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // The reader has gone: the other end of a pipe, or the terminal.
      if (code === 'EPIPE' || code === 'EIO') return;
      if (code !== 'EAGAIN') throw error;
    }
  }
}

/** The runtime's stream for a descriptor may be used only if it is a terminal. */
export function isTerminal(fd: 0 | 1 | 2): boolean {
  if (!mayBeTerminal(fd)) return false;
  return (fd === 0 ? process.stdin : fd === 1 ? process.stdout : process.stderr).isTTY === true;
}

/** An approximation, because `node:tty` is slow to load. */
function mayBeTerminal(fd: number): boolean {
  try {
    const status = fstatSync(fd);
    return status.isCharacterDevice() && status.rdev >> 8 !== MEMORY_DEVICES;
  } catch {
    return false;
  }
}
