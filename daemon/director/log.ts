import { appendFileSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import { harmless } from '../../lib/os/logging/printable.js';
import { startProgram } from '../../lib/os/processes/program.js';
import { writeAll } from '../../lib/os/stdio.js';

export type Write = (text: string) => void;

const COMMAND_TIMEOUT_MS = 10_000;

/** A moment as C's `ctime` writes it, in local time. */
export function writeMoment(now: number): string {
  const date = new Date(now);
  const [weekday, month] = date.toString().split(' ');
  const time = [date.getHours(), date.getMinutes(), date.getSeconds()].map((part) => String(part).padStart(2, '0'));
  return `${weekday} ${month} ${String(date.getDate()).padStart(2)} ${time.join(':')} ${date.getFullYear()}`;
}

/**
 * Lines as `ldirectord` has always written them.
 * @param target a file, a facility of syslog, or undefined for standard output
 * @param name of the configuration
 * @throws CibError if the file can't be written
 */
export function openDirectorLog(target: string | undefined, name: string, now: () => number): Write {
  try {
    if (target?.startsWith('/')) appendFileSync(target, '', { mode: 0o640 });
  } catch (error) {
    throw new CibError('EIO', `logfile: ${(error as Error).message}`);
  }
  return (text) => {
    const told = harmless(text).replaceAll('\n', ' ');
    try {
      if (target === undefined) writeAll(1, `[${writeMoment(now())}] ${told}\n`);
      // Opened for each line, so that it can be rotated at any time
      else if (target.startsWith('/'))
        appendFileSync(target, `[${writeMoment(now())}|${name}|${process.pid}] ${told}\n`, { mode: 0o640 });
      else {
        const words = ['-t', `ldirectord[${process.pid}]`, '-p', `${target}.info`, '--', told];
        startProgram('logger', words, { env: process.env, timeout: COMMAND_TIMEOUT_MS });
      }
    } catch {
      // Losing a line is no reason to stop.
    }
  };
}
