import { appendFileSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import { ctime } from '../../cib/time/ctime.js';
import { replaceControlCharacters } from '../../lib/os/logging/printable.js';
import { startProgram } from '../../lib/os/processes/program.js';
import { writeAll } from '../../lib/os/stdio.js';

export type Write = (text: string) => void;

const COMMAND_TIMEOUT_MS = 10_000;

/** Local time in the format of C's `ctime`. */
export const formatTime = (now: number): string => ctime(Math.floor(now / 1000));

/**
 * Open a log in the Perl program's format.
 * @param target a file, a syslog facility, or undefined for standard output
 * @param name the instance name
 * @throws CibError if the file cannot be written
 */
export function openDirectorLog(target: string | undefined, name: string, now: () => number): Write {
  try {
    if (target?.startsWith('/')) appendFileSync(target, '', { mode: 0o640 });
  } catch (error) {
    throw new CibError('EIO', `logfile: ${(error as Error).message}`);
  }
  return (text) => {
    const line = replaceControlCharacters(text).replaceAll('\n', ' ');
    try {
      if (target === undefined) writeAll(1, `[${formatTime(now())}] ${line}\n`);
      // Opened for each line, so that it can be rotated at any time
      else if (target.startsWith('/'))
        appendFileSync(target, `[${formatTime(now())}|${name}|${process.pid}] ${line}\n`, { mode: 0o640 });
      else {
        const words = ['-t', `ldirectord[${process.pid}]`, '-p', `${target}.info`, '--', line];
        startProgram('logger', words, { env: process.env, timeout: COMMAND_TIMEOUT_MS, stdout: 'diagnostics' });
      }
    } catch {
      // A logging failure must not stop the director.
    }
  };
}
