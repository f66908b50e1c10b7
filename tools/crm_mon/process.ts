import { spawn } from 'node:child_process';
import { CibError, fromSystemError } from '../../cib/result/error.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import type { Context } from '../../lib/command/context.js';
import { outputFileMode } from '../../lib/command/output-mode.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { writeDurably } from '../../lib/os/fs/write.js';
import { systemClock } from '../../lib/os/time/clock.js';
import type { Mode } from './mode.js';
import type { Name } from './options.js';
import { processTerminal } from './screen.js';
import type { WatchIo } from './watch.js';

/** An environment variable that marks the daemonized child. */
export const IN_BACKGROUND = 'METRONOME_MONITOR_DAEMON';

/** The real I/O of a `Watch`. */
export function processWatchIo({ format, to }: Mode, args: Args<Name>, { env, program }: Context): WatchIo {
  const agent = args.value('external-agent');
  return {
    async connect() {
      const { openCib } = await import('../../lib/clients/cib/open.js');
      const client = await openCib({ ...env }, program);
      if (client.backend !== 'live') throw new CibError('ENOTCONN');
      return client as LiveClient;
    },
    ...(format === 'console' && { terminal: processTerminal() }),
    write: (text) => (to === undefined ? undefined : writePage(to, text, format)),
    notify(environment) {
      if (agent === undefined) return;
      const child = spawn(agent, { env: { ...process.env, ...environment }, stdio: 'ignore' });
      child.on('error', () => {});
      // A slow script must not delay this process's exit.
      child.unref();
    },
    after: systemClock.after,
    onEnd(callback) {
      for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, callback);
    },
  };
}

/**
 * Replace a file atomically, because it may have readers.
 * @throws CibError
 */
export function writePage(file: string, text: string, format: Mode['format']): void {
  try {
    writeDurably(file, text, outputFileMode(format));
  } catch (error) {
    throw fromSystemError(error);
  }
}

/**
 * Start this command again in the background.
 * @param pidFile the ClusterMon agent uses it to monitor and stop the process
 * @returns the process id
 * @throws CibError if the PID file cannot be written, after killing the child
 */
export function daemonize({ env, program, argv }: Context, pidFile?: string): number | undefined {
  // Node.js needs the script as an argument; the compiled executable does not.
  const script = process.argv[1] !== undefined && /\.[cm]?[jt]s$/.test(process.argv[1]) ? [process.argv[1]] : [];
  const compiled = process.argv[1]?.startsWith('/$bunfs/') === true;
  const words = [...(compiled ? [] : script), program, ...argv];
  const child = spawn(process.execPath, words, {
    argv0: 'metronome',
    detached: true,
    stdio: 'ignore',
    env: { ...env, [IN_BACKGROUND]: '1' },
  });
  child.unref();
  try {
    if (pidFile !== undefined && child.pid !== undefined) writeDurably(pidFile, `${child.pid}\n`, 0o644);
  } catch (error) {
    child.kill('SIGKILL');
    throw fromSystemError(error);
  }
  return child.pid;
}
