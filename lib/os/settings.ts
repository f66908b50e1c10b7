import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isTrue } from '../../cib/options/boolean.js';
import { daemonAccount } from './accounts.js';
import { readDaemonOptions, type Shown } from './arguments/daemon.js';
import { count, flag, value } from './arguments/option.js';
import type { Environment } from './environment.js';
import { logFile as defaultLog, isLogUnwanted } from './fs/directories.js';
import { isLab } from './lab.js';
import { EVENTS_FILE } from './logging/events.js';
import { type Log, type LogLevel, openLog, tee, withSyslog } from './logging/log.js';
import { rotate } from './logging/log-file.js';
import { openSyslog } from './logging/syslog.js';
import { handOver } from './processes/privileges.js';
import type { Clock } from './time/clock.js';

/** Where a daemon of a node tells what it does. */
export interface NodeLog {
  readonly log: Log;
  readonly logFile: string;
  /** Where events are written. */
  readonly events: string;
}

/** What every daemon is told by its command line, and by the environment (`/etc/default/pacemaker`). */
export interface DaemonSettings extends NodeLog {
  /** No cluster is there: it works by itself. */
  readonly standAlone: boolean;
  /** TCP port to listen on, of daemons that do. */
  readonly port: number | undefined;
}

/** Milliseconds between two looks at the sizes of the logs. */
const ROTATION = 600_000;
/** Bytes at which a new file begins. Where logrotate looks after the detail log, it comes first. */
const LARGE_EVENTS = 32 * 1024 * 1024;
const LARGE_LOG = 256 * 1024 * 1024;

export const OPTIONS = {
  'stand-alone': flag('run in standalone mode, without a cluster', { short: 's' }),
  logfile: value('FILE', 'write the log to FILE', { short: 'l' }),
  port: value('PORT', 'TCP port to listen on, for daemons that accept remote connections', { short: 'p' }),
  verbose: count('increase log verbosity; may be repeated', { short: 'V' }),
} as const;

/** @returns a text to be shown if the command line asks for help, or makes no sense */
export function readDaemonSettings(
  name: string,
  args: readonly string[],
  env: Environment,
  now: () => number,
): DaemonSettings | Shown {
  const given = readDaemonOptions(name, OPTIONS, args);
  if ('text' in given) return given;
  const port = given.value('port');
  if (port !== undefined && !/^\d{1,5}$/.test(port)) return { text: `${name}: invalid port ${port}\n`, status: 64 };
  return {
    ...openNodeLog(name, env, now, { file: given.value('logfile'), isVerbose: given.has('verbose') }),
    standAlone: given.has('stand-alone'),
    port: port === undefined ? undefined : Number(port),
  };
}

/** The detail log, the events and the system's log, as `PCMK_log…` and `PCMK_debug` say, unless the command line does. */
export function openNodeLog(
  name: string,
  env: Environment,
  now: () => number,
  { file, isVerbose }: { readonly file?: string | undefined; readonly isVerbose?: boolean } = {},
): NodeLog {
  const folder = dirname(file ?? defaultLog(env));
  try {
    // On a frozen file system, mkdir blocks even if the directory exists.
    const isNew = !existsSync(folder) && mkdirSync(folder, { recursive: true, mode: 0o750 }) !== undefined;
    const account = isNew && !isLab(env) ? daemonAccount() : undefined;
    if (account) handOver(folder, account);
  } catch {
    // No log is no reason not to serve.
  }
  const logFile = file ?? (isLogUnwanted(env) ? '/dev/null' : defaultLog(env));
  const events = join(folder, EVENTS_FILE);
  const level: LogLevel = isVerbose || isEnabled(env['PCMK_debug'], name) ? 'debug' : 'info';
  const toFile = openLog(name, level, now, logFile, events);
  const detail = isEnabled(env['PCMK_stderr'], name) ? tee(toFile, openLog(name, level, now)) : toFile;
  const facility = logFacility(env);
  const log = facility ? withSyslog(detail, openSyslog(name, facility), env['PCMK_logpriority']) : detail;
  return { log, logFile, events };
}

/** Of the system's log; undefined if nothing is to go there. That of a lab's host is not its nodes'. */
export function logFacility(env: Environment): string | undefined {
  const facility = env['PCMK_logfacility'] || (isLab(env) || env['METRONOME_LAB'] ? 'none' : 'daemon');
  return facility === 'none' ? undefined : facility;
}

/** Keep the logs of a node from filling its disk, from now on. One of its daemons does that. */
export function rotateLogs(logs: NodeLog, clock: Clock): void {
  rotate(logs.events, LARGE_EVENTS);
  rotate(logs.logFile, LARGE_LOG);
  clock.after(ROTATION, () => rotateLogs(logs, clock));
}

/** For all daemons, or for those that are listed. */
const isEnabled = (value: string | undefined, name: string): boolean =>
  value !== undefined && (isTrue(value) || value.split(',').includes(name));
