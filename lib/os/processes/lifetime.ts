import { CibError } from '../../../cib/result/error.js';
import type { Log } from '../logging/log.js';
import { type DaemonSettings, readDaemonSettings } from '../settings.js';
import { writeAll } from '../stdio.js';
import { systemClock } from '../time/clock.js';
import { panicIfOrphaned } from './panic.js';
import { onStopSignal } from './process.js';

/** Exit status of a daemon that has lost what it can't do without: the launcher starts it again. */
const DISCONNECTED = 102;

/** How long a daemon goes on: until it is told to stop, or loses what it can't do without. */
export class Lifetime {
  /** Settles when the process is to end, with its exit status. */
  readonly ended: Promise<number>;
  /** There is nothing left to do. */
  end = (_status: number): void => {};
  /** Does what is to be done when the daemon is told to stop; who needs time for that calls `end` afterwards. */
  stop = (): void => this.end(0);
  private isOver = false;

  constructor(private readonly log: Log) {
    this.ended = new Promise((resolve) => {
      this.end = (status) => {
        this.isOver = true;
        resolve(status);
      };
    });
    void onStopSignal().then(() => this.stop());
  }

  /** Something has been lost that the daemon can't do without. */
  lose(what: string, status = DISCONNECTED): void {
    if (this.isOver) return;
    this.log('error', `Lost connection to ${what}, shutting down`);
    this.end(status);
  }
}

/** Begins to serve. @returns what is to be done at the end */
export type Start = (settings: DaemonSettings, lifetime: Lifetime) => Promise<() => void | Promise<void>>;

/**
 * Run a daemon: command line, log and end are the same for all.
 * @returns the exit status; the process is to end then, as connections that are still open would keep it alive
 */
export async function runDaemon(name: string, args: readonly string[], start: Start): Promise<number> {
  const settings = readDaemonSettings(name, args, process.env, systemClock.now);
  if ('text' in settings) {
    writeAll(1, settings.text);
    return settings.status;
  }
  const { log } = settings;
  panicIfOrphaned(process.env, log);
  const lifetime = new Lifetime(log);
  let close: Awaited<ReturnType<Start>> = () => {};
  start(settings, lifetime).then(
    (started) => {
      close = started;
    },
    (error: Error) => {
      log('error', `Fatal error: ${error instanceof CibError ? error.message : error.stack}`);
      lifetime.end(1);
    },
  );
  const status = await lifetime.ended;
  await close();
  return status;
}
