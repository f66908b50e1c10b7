import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isTrue } from '../../cib/options/boolean.js';
import { daemonAccount } from './accounts.js';
import { readDaemonOptions, type UsageOutput } from './arguments/daemon.js';
import { count, flag, value } from './arguments/option.js';
import type { Environment } from './environment.js';
import { logFile as defaultLog, isDetailLogDisabled } from './fs/directories.js';
import { isLab } from './lab.js';
import { EVENTS_FILE } from './logging/events.js';
import { type Log, type LogLevel, openLog, tee, withSyslog } from './logging/log.js';
import { rotate } from './logging/log-file.js';
import { openSyslog } from './logging/syslog.js';
import { handOver } from './processes/privileges.js';
import type { Clock } from './time/clock.js';

/** A daemon's logs. */
export interface NodeLog {
  readonly log: Log;
  readonly logFile: string;
  /** The path of the event log. */
  readonly events: string;
}

/** The settings of every daemon, from its command line and environment (`/etc/default/pacemaker`). */
export interface DaemonSettings extends NodeLog {
  /** Run without a cluster. */
  readonly standAlone: boolean;
  /** The TCP port, for daemons that listen on one. */
  readonly port: number | undefined;
}

const ROTATION_INTERVAL_MS = 600_000;
/** The sizes at which logs are rotated. If logrotate manages the detail log, it rotates earlier. */
const MAX_EVENT_LOG_BYTES = 32 * 1024 * 1024;
const MAX_DETAIL_LOG_BYTES = 256 * 1024 * 1024;

export const OPTIONS = {
  'stand-alone': flag('run in standalone mode, without a cluster', { short: 's' }),
  logfile: value('FILE', 'write the log to FILE', { short: 'l' }),
  port: value('PORT', 'TCP port to listen on, for daemons that accept remote connections', { short: 'p' }),
  verbose: count('increase log verbosity; may be repeated', { short: 'V' }),
} as const;

/** @returns the text to print for `--help` or a usage error */
export function readDaemonSettings(
  name: string,
  args: readonly string[],
  env: Environment,
  now: () => number,
): DaemonSettings | UsageOutput {
  const options = readDaemonOptions(name, OPTIONS, args);
  if ('text' in options) return options;
  const port = options.value('port');
  if (port !== undefined && (!/^\d+$/.test(port) || Number(port) > 0xffff))
    return { text: `${name}: invalid port ${port}\n`, status: 64 };
  return {
    ...openNodeLog(name, env, now, { file: options.value('logfile'), isVerbose: options.has('verbose') }),
    standAlone: options.has('stand-alone'),
    port: port === undefined ? undefined : Number(port),
  };
}

/** Opens the detail log, event log and syslog. The command line overrides `PCMK_log…` and `PCMK_debug`. */
export function openNodeLog(
  name: string,
  env: Environment,
  now: () => number,
  { file, isVerbose }: { readonly file?: string | undefined; readonly isVerbose?: boolean } = {},
): NodeLog {
  const directory = dirname(file ?? defaultLog(env));
  try {
    // On a frozen file system, mkdir blocks even if the directory exists.
    const isNew = !existsSync(directory) && mkdirSync(directory, { recursive: true, mode: 0o750 }) !== undefined;
    const account = isNew && !isLab(env) ? daemonAccount() : undefined;
    if (account) handOver(directory, account);
  } catch {
    // The daemon also runs without a log.
  }
  const logFile = file ?? (isDetailLogDisabled(env) ? '/dev/null' : defaultLog(env));
  const events = join(directory, EVENTS_FILE);
  const level: LogLevel = isVerbose || isEnabled(env['PCMK_debug'], name) ? 'debug' : 'info';
  const toFile = openLog(name, level, now, logFile, events);
  const detail = isEnabled(env['PCMK_stderr'], name) ? tee(toFile, openLog(name, level, now)) : toFile;
  const facility = logFacility(env);
  const log = facility ? withSyslog(detail, openSyslog(name, facility), env['PCMK_logpriority']) : detail;
  return { log, logFile, events };
}

/** The syslog facility; undefined if syslog is disabled, which is the default in a lab. */
export function logFacility(env: Environment): string | undefined {
  const facility = env['PCMK_logfacility'] || (isLab(env) || env['METRONOME_LAB'] ? 'none' : 'daemon');
  return facility === 'none' ? undefined : facility;
}

/** Rotates the node's logs periodically. Only one daemon per node calls this. */
export function rotateLogs(logs: NodeLog, clock: Clock): void {
  rotate(logs.events, MAX_EVENT_LOG_BYTES);
  rotate(logs.logFile, MAX_DETAIL_LOG_BYTES);
  clock.after(ROTATION_INTERVAL_MS, () => rotateLogs(logs, clock));
}

/** The value is a boolean, or a list of daemon names. */
const isEnabled = (value: string | undefined, name: string): boolean =>
  value !== undefined && (isTrue(value) || value.split(',').includes(name));
