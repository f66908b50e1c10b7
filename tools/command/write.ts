import { fstatSync, writeSync } from 'node:fs';
import { harmless } from '../../daemon/host/logging/printable.js';

/**
 * Write it all, now: the process may exit right after, and a pipe may be full or closed. A terminal
 * gets nothing that it would obey, whatever is in the names of a CIB; a program gets what there is.
 */
export function writeAll(fd: number, text: string): void {
  const bytes = Buffer.from(isTerminal(fd) ? harmless(text) : text);
  for (let at = 0; at < bytes.length; ) {
    try {
      at += writeSync(fd, bytes, at);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Whoever read it has gone: the other end of a pipe, or the terminal.
      if (code === 'EPIPE' || code === 'EIO') return;
      if (code !== 'EAGAIN') throw error;
    }
  }
}

/** Of a file that holds what a command has found: a page is for a web server, all else for who may read the CIB. */
export const modeOfOutput = (format: string): number => (format === 'html' ? 0o644 : 0o640);

/** Or another device: `node:tty`, which could tell them apart, is costly to load. */
function isTerminal(fd: number): boolean {
  try {
    return fstatSync(fd).isCharacterDevice();
  } catch {
    return false;
  }
}
