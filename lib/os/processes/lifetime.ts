import { CibError } from '../../../cib/result/error.js';
import { cleanUpBeforeExit } from '../before-signal.js';
import type { Log } from '../logging/log.js';
import { type DaemonSettings, readDaemonSettings } from '../settings.js';
import { writeAll } from '../stdio.js';
import { systemClock } from '../time/clock.js';
import { panicIfOrphaned } from './panic.js';
import { onStopSignal } from './process.js';

/** The exit status after the loss of an essential connection. The launcher respawns the daemon. */
const DISCONNECTED = 102;

/** A daemon runs until it gets a stop signal, or loses an essential connection. */
export class Lifetime {
  /** Resolves with the exit status when the process should exit. */
  readonly ended: Promise<number>;
  /** Resolves `ended`. */
  end = (_status: number): void => {};
  /** Handles a stop signal. A daemon that needs time to shut down replaces this, and calls `end` afterwards. */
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

  /** Shuts down after the loss of an essential connection. */
  lose(what: string, status = DISCONNECTED): void {
    if (this.isOver) return;
    this.log('error', `Lost connection to ${what}, shutting down`);
    this.end(status);
  }
}

/**
 * Starts the daemon.
 * @returns its cleanup function
 */
export type Start = (settings: DaemonSettings, lifetime: Lifetime) => Promise<() => void | Promise<void>>;

/**
 * Runs a daemon with the common command line, logging and shutdown.
 * @returns the exit status. The caller must exit, because open connections would keep the process alive.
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
  await cleanUpBeforeExit();
  await close();
  return status;
}
