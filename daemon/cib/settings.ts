import type { ClientEnvironment } from '../../lib/clients/cib/client.js';
import { SYSTEM_RUN_DIRECTORY, socketIn } from '../../lib/ipc/location.js';
import { readDaemonOptions, type UsageOutput } from '../../lib/os/arguments/daemon.js';
import { flag, value } from '../../lib/os/arguments/option.js';
import { nodeDirectories } from '../../lib/os/fs/directories.js';
import { LOG_LEVELS, type LogLevel } from '../../lib/os/logging/log.js';
import type { Settings } from './effects.js';
import type { Limits } from './session.js';

export interface CibOptions {
  /** Holds the CIB and its journal. */
  readonly directory: string;
  /** Path of the socket. */
  readonly socket: string;
  /** Standard error if absent. */
  readonly logFile: string | undefined;
  readonly logLevel: LogLevel;
  readonly settings: Settings & { readonly historyBytes: number };
}

export const LIMITS: Limits = {
  greetingBytes: 16 * 1024,
  messageBytes: 256 * 1024 * 1024,
  userMessageBytes: 16 * 1024 * 1024,
  userMessageTags: 200_000,
  backlogBytes: 64 * 1024 * 1024,
  outstanding: 4096,
  // Patchsets cannot carry text nodes, so child positions would differ in the journal and on other nodes.
  xml: { maxLength: 256 * 1024 * 1024, maxDepth: 256, withoutText: true },
  userXml: { maxLength: 16 * 1024 * 1024, maxDepth: 256, maxChildren: 20_000, maxAttributes: 1000, withoutText: true },
};

const MEBIBYTE = 1024 * 1024;

export const NAME = 'pacemaker-based';

/** Command-line options for manual starts. Neither `pacemakerd` nor a lab passes any. */
const OPTIONS = {
  directory: value('DIR', 'directory of the CIB, its backups and its journal'),
  'run-directory': value('DIR', 'directory of the socket; give clients its path in PCMK_cib_socket'),
  foreground: flag('run in the foreground (always the case)'),
  log: value('FILE', 'write the log to FILE instead of standard error'),
  'log-level': value('LEVEL', `${LOG_LEVELS.join(', ')} (default: info)`),
  'checkpoint-bytes': value('N', 'write cib.xml after this many bytes of journal'),
  'checkpoint-delay': value('MS', 'delay between a configuration change and writing cib.xml'),
  'history-bytes': value('N', 'bytes of journal to keep as history'),
} as const;

const NUMBERS = [
  ['checkpoint-bytes', 'checkpointBytes'],
  ['checkpoint-delay', 'checkpointDelay'],
  ['history-bytes', 'historyBytes'],
] as const;

const usageError = (problem: string): UsageOutput => ({ text: `${NAME}: ${problem}\n`, status: 64 });

export function readOptions(
  args: readonly string[],
  env: ClientEnvironment,
  isSystemDaemon: boolean,
): CibOptions | UsageOutput {
  const parsed = readDaemonOptions(NAME, OPTIONS, args);
  if ('text' in parsed) return parsed;
  const level = parsed.value('log-level') ?? 'info';
  if (!(LOG_LEVELS as readonly string[]).includes(level)) return usageError(`unknown log level ${level}`);
  const numbers = { checkpointBytes: 16 * MEBIBYTE, checkpointDelay: 5000, historyBytes: 64 * MEBIBYTE };
  for (const [option, name] of NUMBERS) {
    const text = parsed.value(option);
    if (text === undefined) continue;
    if (!/^\d{1,15}$/.test(text)) return usageError(`option --${option} requires a number`);
    numbers[name] = Number(text);
  }
  const baseDirectory = env.METRONOME_DIR ?? (isSystemDaemon ? undefined : userDirectory(env));
  const directory = parsed.value('directory') ?? nodeDirectories({ METRONOME_DIR: baseDirectory }).cib;
  const runDirectory = parsed.value('run-directory') ?? defaultRunDirectory(env, baseDirectory);
  const socketOverride = parsed.has('run-directory') ? undefined : env.PCMK_cib_socket;
  return {
    directory,
    socket: socketOverride || socketIn(runDirectory, 'cib'),
    logFile: parsed.value('log'),
    logLevel: level as LogLevel,
    settings: numbers,
  };
}

/** The default directory of a daemon that an unprivileged user starts. */
const userDirectory = (env: ClientEnvironment): string =>
  env.XDG_RUNTIME_DIR ? `${env.XDG_RUNTIME_DIR}/metronome` : `${env.HOME ?? '.'}/.metronome`;

function defaultRunDirectory(env: ClientEnvironment, baseDirectory: string | undefined): string {
  if (baseDirectory === undefined) return SYSTEM_RUN_DIRECTORY;
  return env.METRONOME_DIR || !env.XDG_RUNTIME_DIR ? `${baseDirectory}/run` : baseDirectory;
}

export const ROLLBACK_PROGRAM = 'metronome-rollback';

/** Whether `pacemakerd` started this daemon, and so the other daemons too. */
export const isLaunched = (env: NodeJS.ProcessEnv): boolean => env['METRONOME_RUN'] !== undefined;
