/** The file that gets the server's standard error, and the keeper's messages. */
import { appendFileSync, closeSync, existsSync, fstatSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { systemClock } from '../../../lib/os/time/clock.js';
import { homeOf, type Layout } from '../layout.js';

/** Debian rotates the logs here. Elsewhere, the server's logging collector takes over after the start. */
const DEBIAN_LOGS = '/var/log/postgresql';
const TAIL_BYTES = 8192;
const EXIT_CAUSES = [/PANIC: +(.*)/, /LOG: +(.* was terminated by signal .*)/, /LOG: +(received \w+ shutdown request)/];
/** The fatal error names only pg_hba.conf. Its line is in an earlier message. */
const ACCESS_MISTAKE = /LOG: +(.*)\n(?:.*(?:DETAIL|HINT): .*\n)*.*CONTEXT: +(line \d+ of configuration file .*)/;

export class ServerLog {
  readonly path: string;

  constructor(private readonly layout: Layout) {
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

  /** @param launch passes the descriptor on to a child */
  withDescriptor<Child>(launch: (descriptor: number) => Child): Child {
    const descriptor = openSync(this.path, 'a', 0o640);
    try {
      return launch(descriptor);
    } finally {
      closeSync(descriptor);
    }
  }

  private sinceLaunch(): string {
    if (!existsSync(this.path)) return '';
    const fd = openSync(this.path, 'r');
    const buffer = Buffer.alloc(TAIL_BYTES);
    const length = readSync(fd, buffer, 0, TAIL_BYTES, Math.max(0, fstatSync(fd).size - TAIL_BYTES));
    closeSync(fd);
    const text = buffer.toString('utf8', 0, length);
    return text.split(/metronome: (?:launch|resume)\b/).at(-1) ?? '';
  }

  /** The last fatal error since the keeper launched the server, apart from refused sessions. */
  lastError(): string | undefined {
    const text = this.sinceLaunch();
    const errors = [...text.matchAll(/(?:FATAL|PANIC): +(?!the database system is|terminating)(.*)/g)];
    const error = (errors.find(([line]) => line.startsWith('PANIC')) ?? errors.at(-1))?.[1];
    const [, mistake, place] = (error?.startsWith('could not load') && ACCESS_MISTAKE.exec(text)) || [];
    return place ? `${error}: ${mistake} in ${place}` : error;
  }

  /** Why the server has exited. A fatal error comes last, since it may be only a session's. */
  exitCause(): string | undefined {
    const text = this.sinceLaunch();
    const logged = EXIT_CAUSES.map((pattern) => pattern.exec(text)?.[1]).find(Boolean);
    // A postmaster removes this file whenever it ends by itself.
    const isKilled = existsSync(join(this.layout.datadir, 'postmaster.pid'));
    return isKilled ? 'its postmaster has crashed, or was killed' : (logged ?? this.lastError());
  }
}
