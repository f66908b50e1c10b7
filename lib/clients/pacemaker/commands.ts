/** Finds a running Pacemaker, and runs its commands. */
import { type ChildProcess, execFile } from 'node:child_process';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, join } from 'node:path';
import { EXIT } from '../../../cib/result/codes.js';
import { CibError, type ErrorCode } from '../../../cib/result/error.js';
import type { ClientEnvironment } from '../cib/client.js';
import { awaitReply } from '../reply.js';

export interface Commands {
  /** The user whom Pacemaker is asked to act as, if not the caller. */
  readonly user: string | undefined;
  /**
   * @returns the standard output
   * @throws CibError with the command's message
   */
  run(name: string, args: readonly string[], options?: RunOptions): Promise<string>;
}

interface RunOptions {
  readonly input?: string;
  readonly timeoutMs?: number;
  /** An exit status that is part of the answer, not a failure. */
  readonly answerStatus?: number;
  readonly env?: Readonly<Record<string, string | undefined>>;
}

const DIRECTORIES = ['/usr/sbin', '/usr/local/sbin'];
const TIMEOUT_MS = 120_000;
const MAX_OUTPUT_BYTES = 512 * 1024 * 1024;

/**
 * Whether /proc/net/unix lists Pacemaker's CIB manager and executor. The socket `cib_rw` alone proves nothing, because
 * our launcher also opens it for sbd. With /etc/libqb/force-filesystem-sockets, they are files.
 */
export const listsPacemaker = (sockets: string): boolean =>
  ['cib_rw', 'lrmd'].every((name) => new RegExp(` (?:@|(?:/var)?/run/)${name}@*$`, 'm').test(sockets));

/** Our commands, and those that a migration has redirected, are links to a file of another name. */
const isUpstreamBinary = (file: string): boolean => existsSync(file) && basename(realpathSync(file)) === basename(file);

/** Undefined unless Pacemaker runs on this host, and the environment selects no lab or socket. */
export function findPacemaker(env: ClientEnvironment): Commands | undefined {
  if (env.METRONOME_DIR || env.PCMK_cib_socket) return undefined;
  const commands = installedPacemaker(DIRECTORIES, env.CIB_user || undefined);
  if (!commands || !existsSync('/proc/net/unix')) return undefined;
  return listsPacemaker(readFileSync('/proc/net/unix', 'utf8')) ? commands : undefined;
}

/** Pacemaker's commands in the first of the directories that has them, whether it runs or not. */
export function installedPacemaker(directories = DIRECTORIES, user?: string): Commands | undefined {
  const directory = directories.find((each) => isUpstreamBinary(join(each, 'cibadmin')));
  if (!directory) return undefined;
  return { user, run: (name, args, options = {}) => run(join(directory, name), args, user, options) };
}

const CODES: ReadonlyMap<unknown, ErrorCode> = new Map([
  [EXIT.INVALID_PARAM.number, 'EINVAL'],
  [EXIT.INSUFFICIENT_PRIV.number, 'EACCES'],
  [EXIT.USAGE.number, 'EINVAL'],
  [EXIT.CONFIG.number, 'schema_validation'],
  [EXIT.DISCONNECT.number, 'ENOTCONN'],
  [EXIT.OLD.number, 'old_data'],
  [EXIT.NOSUCH.number, 'ENXIO'],
  [EXIT.TIMEOUT.number, 'ETIME'],
] as const);

function run(file: string, args: readonly string[], user: string | undefined, options: RunOptions): Promise<string> {
  if (!isUpstreamBinary(file)) return Promise.reject(new CibError('ENOENT', `Pacemaker's ${file} is not installed`));
  // Not the caller's environment, whose CIB_file or CIB_shadow would redirect the command.
  const env = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LC_ALL: 'C', CIB_user: user, ...options.env };
  const settings = { env, timeout: options.timeoutMs ?? TIMEOUT_MS, maxBuffer: MAX_OUTPUT_BYTES };
  let child: ChildProcess | undefined;
  const output = new Promise<string>((resolve, reject) => {
    child = execFile(file, args, settings, (error, stdout, stderr) => {
      if (!error || error.code === (options.answerStatus ?? 0)) return resolve(stdout);
      const code = error.killed ? 'ETIME' : (CODES.get(error.code) ?? 'EIO');
      const defaultReason = code === 'EIO' ? `exit status ${error.code ?? error.signal}` : new CibError(code).message;
      const [reason = defaultReason, ...details] = stderr.split('\n').filter(Boolean);
      reject(new CibError(code, `Pacemaker's ${basename(file)} failed: ${reason}`, {}, details));
    });
    child.stdin?.on('error', () => {}).end(options.input ?? '');
  });
  return awaitReply(output, `Pacemaker's ${basename(file)}`, () => child?.kill());
}
