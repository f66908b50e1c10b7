import { ctime } from '../../../cib/time/ctime.js';
import { hostNameOf } from '../lab.js';
import { type ClusterEvent, openEvents } from './events.js';
import { LogFile } from './log-file.js';
import { LogOutput, STDERR } from './output.js';
import { replaceControlCharacters } from './printable.js';
import { SEVERITIES, type Syslog } from './syslog.js';

export const LOG_LEVELS = ['crit', 'error', 'warning', 'notice', 'info', 'debug'] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** @param event the message as data, which goes to the event log at any level */
export type Log = (level: LogLevel, text: string, event?: ClusterEvent | undefined) => void;

/** A state machine's log message, which its driver passes to a `Log`. */
export interface LogEffect {
  readonly kind: 'log';
  readonly level: LogLevel;
  readonly text: string;
  readonly event?: ClusterEvent | undefined;
}

/** Messages at these levels always go to the event log too. */
const PROBLEMS: ReadonlySet<LogLevel> = new Set(['crit', 'error', 'warning']);

/**
 * Writes `TIME NODE NAME [PID] (main) LEVEL: TEXT`, as in Pacemaker's detail log, to a file or to standard error.
 * Logging never blocks or fails: a line that cannot be written is dropped.
 * @param lowest the least severe level to write
 * @param events the path of the event log, if any
 */
export function openLog(name: string, lowest: LogLevel, now: () => number, file?: string, events?: string): Log {
  const depth = LOG_LEVELS.indexOf(lowest);
  const target = file === undefined ? undefined : new LogFile(file);
  const node = hostNameOf(process.env);
  const record = events === undefined ? undefined : openEvents(events, node, name, now);
  const lineOf = (level: LogLevel, text: string): string =>
    `${stamp(now())} ${node} ${name.padEnd(20)}[${process.pid}] (main) \t${level}: ${loggable(text, '\n    ')}\n`;
  const output = new LogOutput({ file: target, fallback: STDERR, now, lossLine: (text) => lineOf('warning', text) });
  return (level, text, event) => {
    if (event) record?.(event);
    else if (PROBLEMS.has(level)) record?.({ kind: 'problem', level, text });
    if (LOG_LEVELS.indexOf(level) <= depth) output.append(lineOf(level, text));
  };
}

export const tee =
  (...logs: readonly Log[]): Log =>
  (level, text, event) => {
    for (const log of logs) log(level, text, event);
  };

/**
 * Also sends a log's messages to syslog.
 * @param lowest the least severe level to send; `notice` if it is invalid
 */
export function withSyslog(log: Log, syslog: Syslog, lowest = ''): Log {
  const depth = SEVERITIES.indexOf(SEVERITIES.includes(lowest) ? lowest : 'notice');
  return (level, text, event) => {
    log(level, text, event);
    if (SEVERITIES.indexOf(level) <= depth) syslog(level, ` ${level}: ${loggable(text, ' ')}`);
  };
}

/** Messages contain text from clients, which must not forge a log line or control a terminal. */
const loggable = (text: string, lineBreak: string): string =>
  replaceControlCharacters(text.replaceAll('\x1b', '?')).replaceAll('\n', lineBreak);

let lastStamp = { seconds: Number.NaN, text: '' };

/** `Dec 07 09:05:03.042`, local time. `Date` would load ICU into every daemon, and ignores a POSIX `TZ`. */
function stamp(now: number): string {
  const seconds = Math.floor(now / 1000);
  if (seconds !== lastStamp.seconds) {
    const [, month, day = '', time] = ctime(seconds).split(/ +/);
    lastStamp = { seconds, text: `${month} ${day.padStart(2, '0')} ${time}` };
  }
  return `${lastStamp.text}.${String(Math.floor(now - 1000 * seconds)).padStart(3, '0')}`;
}
