/** Finds a running Pacemaker, and runs its commands. */

import { basename, join } from 'node:path';
import { EXIT } from '../../../cib/result/codes.js';
import { CibError, type ErrorCode } from '../../../cib/result/error.js';
import { clusterNode, type NodeProgramOptions } from '../../os/cluster-node.js';
import { nodeHas, nodeText } from '../../os/node-files.js';
import type { ClientEnvironment } from '../cib/client.js';
import { awaitReply } from '../reply.js';
import { executeHere } from './execute.js';

export interface Commands {
  /** The user whom Pacemaker is asked to act as, if not the caller. */
  readonly user: string | undefined;
  /**
   * @returns the standard output
   * @throws CibError with the command's message
   */
  run(name: string, args: readonly string[], options?: RunOptions): Promise<string>;
}

interface RunOptions extends Pick<NodeProgramOptions, 'inputFile' | 'outputFile' | 'isQuery'> {
  readonly input?: string;
  readonly timeoutMs?: number;
  /** An exit status that is part of the answer, not a failure. */
  readonly answerStatus?: number;
  readonly env?: Readonly<Record<string, string | undefined>>;
}

export const SOCKET_LIST = '/proc/net/unix';
export const PACEMAKER_DIRECTORIES = ['/usr/sbin', '/usr/local/sbin'];
const TIMEOUT_MS = 120_000;

/**
 * Whether /proc/net/unix lists Pacemaker's CIB manager and executor. The socket `cib_rw` alone proves nothing, because
 * our launcher also opens it for sbd. With /etc/libqb/force-filesystem-sockets, they are files.
 */
export const listsPacemaker = (sockets: string): boolean =>
  ['cib_rw', 'lrmd'].every((name) => new RegExp(` (?:@|(?:/var)?/run/)${name}@*$`, 'm').test(sockets));

/** Our commands, and those that a migration has redirected, are links to a file of another name. */
const isUpstreamBinary = (file: string): boolean =>
  nodeHas(file) && basename(clusterNode.realPath(file)) === basename(file);

/** Undefined unless Pacemaker runs on the cluster's node, and the environment selects no lab or socket. */
export function findPacemaker(env: ClientEnvironment): Commands | undefined {
  if (env.METRONOME_DIR || env.PCMK_cib_socket) return undefined;
  const commands = installedPacemaker(PACEMAKER_DIRECTORIES, env.CIB_user || undefined);
  return commands && listsPacemaker(nodeText(SOCKET_LIST) ?? '') ? commands : undefined;
}

/** Pacemaker's commands in the first of the directories that has them, whether it runs or not. */
export function installedPacemaker(directories = PACEMAKER_DIRECTORIES, user?: string): Commands | undefined {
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

async function run(
  file: string,
  args: readonly string[],
  user: string | undefined,
  options: RunOptions,
): Promise<string> {
  if (!isUpstreamBinary(file)) throw new CibError('ENOENT', `Pacemaker's ${file} is not installed`);
  const { input, inputFile, outputFile, isQuery, timeoutMs: timeout = TIMEOUT_MS, answerStatus = 0 } = options;
  // Not the caller's environment, whose CIB_file or CIB_shadow would redirect the command.
  const env = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LC_ALL: 'C', CIB_user: user, ...options.env };
  const settings = { env, timeout, input, inputFile, outputFile, isQuery };
  const program = clusterNode.remote?.start(file, args, settings) ?? executeHere(file, args, settings);
  const name = `Pacemaker's ${basename(file)}`;
  const end = await awaitReply(program.ended, name, program.kill);
  const status = end.kind === 'exited' ? end.status : undefined;
  if (status === 0 || status === answerStatus) return end.stdout;
  const code = end.kind === 'timeout' ? 'ETIME' : (CODES.get(status) ?? 'EIO');
  const cause = status ?? (end.kind === 'signalled' ? end.signal : end.kind === 'refused' ? end.code : end.kind);
  const defaultReason = code === 'EIO' ? `exit status ${cause}` : new CibError(code).message;
  const [reason = defaultReason, ...details] = end.stderr.split('\n').filter(Boolean);
  throw new CibError(code, `${name} failed: ${reason}`, {}, details);
}
