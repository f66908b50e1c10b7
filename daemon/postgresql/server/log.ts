/** The file that gets the server's standard error, and the keeper's messages. */
import { appendFileSync, closeSync, existsSync, fstatSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { systemClock } from '../../../lib/os/time/clock.js';
import { homeOf, type Layout } from '../layout.js';

/** Debian rotates the logs here. Elsewhere, the server's logging collector takes over after the start. */
const DEBIAN_LOGS = '/var/log/postgresql';
const TAIL_BYTES = 8192;

export class ServerLog {
  readonly path: string;

  constructor(layout: Layout) {
    const [, version, name] = /^\/etc\/postgresql\/(\d+)\/([^/]+)\//.exec(layout.config) ?? [];
    this.path =
      version && existsSync(DEBIAN_LOGS)
        ? join(DEBIAN_LOGS, `postgresql-${version}-${name}.log`)
        : join(homeOf(layout), 'server.log');
  }

  write(text: string): void {
    try {
      appendFileSync(this.path, `${new Date(systemClock.now()).toISOString()} metronome: ${text}\n`);
    } catch {
      // The disk may be full.
    }
  }

  /** The last fatal error since the keeper launched the server, apart from refused sessions. */
  lastError(): string | undefined {
    if (!existsSync(this.path)) return undefined;
    const fd = openSync(this.path, 'r');
    const buffer = Buffer.alloc(TAIL_BYTES);
    const length = readSync(fd, buffer, 0, TAIL_BYTES, Math.max(0, fstatSync(fd).size - TAIL_BYTES));
    closeSync(fd);
    const text =
      buffer
        .toString('utf8', 0, length)
        .split(/metronome: (?:launch|resume)\b/)
        .at(-1) ?? '';
    const errors = [...text.matchAll(/(?:FATAL|PANIC): +(?!the database system is|terminating)(.*)/g)];
    return (errors.find(([line]) => line.startsWith('PANIC')) ?? errors.at(-1))?.[1];
  }
}
